/** Finds the backend that the Pulumi CLI will use, if possible without the delay of running `pulumi whoami`. */
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { basename, join } from "node:path";
import { parse } from "yaml";
import { PROJECT_ROOT } from "../stacks/projectFolder.ts";

function readField(file: string, select: (content: never) => unknown): string | undefined {
  try {
    const value = select(parse(readFileSync(file, "utf8")) as never);
    return typeof value === "string" && value !== "" ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the backend of the last `pulumi login`. Only the CLI can read a credentials file that it has encrypted. */
function readLogin(file: string, env: NodeJS.ProcessEnv): string | undefined {
  if (!existsSync(file) || !readFileSync(file, "utf8").includes('"$pulumiSecureStore"'))
    return readField(file, ({ current }: { current?: string }) => current);
  const { status, stdout } = spawnSync("pulumi", ["whoami", "--json"], { env, encoding: "utf8", timeout: 20_000 });
  const { url } = status === 0 ? (JSON.parse(stdout) as { url?: string }) : {};
  return url;
}

/** Returns the backend's URL, in the CLI's order of precedence, or undefined if the user is not logged in. */
export function findStateBackend(env: NodeJS.ProcessEnv = process.env, project = PROJECT_ROOT): string | undefined {
  const home = env["PULUMI_CREDENTIALS_PATH"] || env["PULUMI_HOME"] || join(homedir(), ".pulumi");
  return (
    env["PULUMI_BACKEND_URL"] ||
    readField(join(project, "Pulumi.yaml"), ({ backend }: { backend?: { url?: string } }) => backend?.url) ||
    readLogin(join(home, "credentials.json"), env) ||
    (env["PULUMI_ACCESS_TOKEN"] ? env["PULUMI_API"] || "https://api.pulumi.com" : undefined)
  );
}

/** Omits the URL's credentials and its query, which can also contain secrets. */
export const describeStateBackend = (url: string | undefined): string =>
  url?.replace(/\?.*/s, "").replace(/\/\/[^/]*:.*@/s, "//") ?? "none (not logged in to Pulumi)";

/** Returns whether the file backend in a folder of `start --kubeconfig` contains a stack. */
export function folderHoldsStack(folder: string, stack: string): boolean {
  const stacks = join(folder, "backend", ".pulumi", "stacks");
  const names = ["json", "json.gz", "json.zst"].map((extension) => `${basename(stack)}.${extension}`);
  return (
    existsSync(stacks) &&
    readdirSync(stacks, { recursive: true, encoding: "utf8" }).some((file) => names.includes(basename(file)))
  );
}
