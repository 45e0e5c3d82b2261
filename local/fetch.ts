/**
 * Downloads the official CLI and plugins from Pulumi's download site, if it is reachable. That takes seconds, whereas
 * building them takes minutes.
 */
import type { ProgressCallback } from "./cache.ts";
import { messageFromThrownValue } from "./errors.ts";
import { runHostCommand } from "./run.ts";
import { EMBEDDED_VERSIONS, pulumiSdkVersion } from "./versions.ts";

/** The providers that the program uses. */
export type PulumiProviderName = "kubernetes" | "random";

/** The paths of the binaries that the user has installed. A path is undefined if the binary is missing. */
export interface InstalledEngine {
  pulumi: string | undefined;
  languageHost: string | undefined;
  providers: Record<PulumiProviderName, string | undefined>;
}

/** An unresponsive download site must not block the fallback of building from source. */
const DOWNLOAD_TIMEOUT_MS = 300_000;

/** Returns whether downloads are allowed. `KAFKA_PLATFORM_FETCH=false` disables them. */
export const isDownloadAllowed = (env: NodeJS.ProcessEnv): boolean => env["KAFKA_PLATFORM_FETCH"] !== "false";

/** Returns the command line that runs npx. On Windows npx is a batch file, which only the command interpreter can start. */
const npxCommand = (
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  platform: NodeJS.Platform,
): [command: string, args: readonly string[]] =>
  platform === "win32" ? [env["ComSpec"] ?? "cmd.exe", ["/d", "/c", "npx", ...args]] : ["npx", args];

/**
 * Downloads the missing binaries into `$PULUMI_HOME`, where other projects can use them too. If that fails, it reports
 * the reason.
 * @param find returns the binaries that are currently installed
 */
export async function downloadPulumiEngine(
  env: NodeJS.ProcessEnv,
  find: () => InstalledEngine,
  progress: ProgressCallback,
  { platform = process.platform, signal }: { platform?: NodeJS.Platform; signal?: AbortSignal | undefined } = {},
): Promise<void> {
  try {
    if (find().pulumi === undefined) {
      progress(
        `downloading Pulumi ${EMBEDDED_VERSIONS.pulumi} with the npm package pulumi ${EMBEDDED_VERSIONS.pulumiPackage}`,
      );
      // The npm package downloads the requested release when it runs. It is not a dependency, because it would then be
      // on PATH and look like the user's CLI.
      await runHostCommand(
        ...npxCommand(["--yes", `pulumi@${EMBEDDED_VERSIONS.pulumiPackage}`, "version"], env, platform),
        {
          env: { ...env, PULUMI_VERSION: EMBEDDED_VERSIONS.pulumi },
          timeoutMs: DOWNLOAD_TIMEOUT_MS,
          signal,
        },
      );
    }
    const { pulumi, providers } = find();
    if (pulumi === undefined) return;
    for (const [name, path] of Object.entries(providers)) {
      if (path !== undefined) continue;
      progress(`downloading the provider ${name} ${pulumiSdkVersion(name)}`);
      await runHostCommand(pulumi, ["plugin", "install", "resource", name, pulumiSdkVersion(name)], {
        env,
        timeoutMs: DOWNLOAD_TIMEOUT_MS,
        signal,
      });
    }
  } catch (error) {
    signal?.throwIfAborted();
    progress(
      `the download failed, so the engine is built from source: ${messageFromThrownValue(error).split("\n")[0] ?? ""}`,
    );
  }
}
