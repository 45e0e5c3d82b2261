import { createHash } from "node:crypto";
import { existsSync, readdirSync, realpathSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, dirname, join, sep } from "node:path";
import type { GoBuildName } from "./build/goRecipes.ts";
import { buildFolderOnce, cacheFolder, type ProgressCallback } from "./cache.ts";
import { finishAll } from "./concurrency.ts";
import { loadEmbeddedModule } from "./embeddedPackage.ts";
import { downloadPulumiEngine, type InstalledEngine, isDownloadAllowed, type PulumiProviderName } from "./fetch.ts";
import { EXECUTABLE_SUFFIX, findExecutable, isExecutable } from "./host.ts";
import { EMBEDDED_VERSIONS, pluginInstallCommand, pulumiSdkVersion } from "./versions.ts";

/**
 * Where a binary comes from. `found` means that the user installed it, and `built` that it was built from its Go
 * module.
 */
export type BinaryOrigin = "found" | "built";

/** A Pulumi engine that is ready to run the program. */
export interface PulumiEngine {
  /** The path of the `pulumi` binary. */
  pulumi: string;
  pulumiOrigin: BinaryOrigin;
  languageHost: { origin: BinaryOrigin; path: string };
  /** The random provider has no Go module, so this project includes a small stand-in for it. */
  providers: {
    kubernetes: { origin: BinaryOrigin; path: string };
    random: { origin: "found" | "stand-in"; path: string };
  };
  /**
   * The variables to add to the process's environment for each run. They never override the user's values, except for
   * PATH.
   */
  env: Record<string, string>;
  /** Returns one line for each binary, with its origin and its path. */
  describe(): string[];
}

/** The options of {@link ensurePulumiEngine}. */
export interface EnsureEngineOptions {
  progress?: ProgressCallback;
  /** The environment to search. Defaults to that of this process. */
  env?: NodeJS.ProcessEnv;
  /** Whether to try downloading the official releases before building anything. Defaults to false. */
  fetch?: boolean;
  /** The folder of the stand-in provider. Defaults to the folder in this project. */
  standIns?: string;
  /** A signal that stops the downloads and builds. */
  signal?: AbortSignal | undefined;
}

/** Returns `$PULUMI_HOME`, or `~/.pulumi` if that is not set. */
export function pulumiHome(env: NodeJS.ProcessEnv): string {
  const configured = env["PULUMI_HOME"];
  return configured !== undefined && configured !== "" ? configured : join(env["HOME"] ?? homedir(), ".pulumi");
}

/**
 * Finds the Pulumi binaries that the user has installed. It looks for the CLI on PATH, in `$PULUMI_HOME/bin` and where
 * the Automation API installs it. It looks for the language host and the providers in the same folders, next to the CLI
 * and among the plugins. A provider plugin must have the version that the SDK requests, because the engine accepts no
 * other.
 */
export function findInstalledEngine(env: NodeJS.ProcessEnv): InstalledEngine {
  const home = pulumiHome(env);
  const path = (env["PATH"] ?? "").split(delimiter).filter((folder) => !isManagedFolder(folder, env));
  const folders = [...path, join(home, "bin"), join(home, "versions", EMBEDDED_VERSIONS.pulumi, "bin")].join(delimiter);
  const pulumi = findExecutable("pulumi", folders);
  const searchPath = pulumi === undefined ? folders : [folders, dirname(realpathSync(pulumi))].join(delimiter);
  const provider = (name: PulumiProviderName): string | undefined =>
    findExecutable(`pulumi-resource-${name}`, searchPath) ?? findPlugin(home, "resource", name, pulumiSdkVersion(name));
  return {
    pulumi,
    languageHost: findExecutable("pulumi-language-nodejs", searchPath) ?? findPlugin(home, "language", "nodejs"),
    providers: { kubernetes: provider("kubernetes"), random: provider("random") },
  };
}

/**
 * Returns whether `local env` added this folder to PATH. Built binaries and stand-ins do not count as
 * installed by the user.
 */
function isManagedFolder(folder: string, env: NodeJS.ProcessEnv): boolean {
  const ours = [cacheFolder(env), join(import.meta.dirname, "providers")];
  return ours.some((root) => folder.startsWith(root + sep));
}

/**
 * Returns the path of a plugin's binary in `<home>/plugins/<kind>-<name>-v<version>`. If `version` is empty, any
 * version matches.
 */
function findPlugin(home: string, kind: "resource" | "language", name: string, version = ""): string | undefined {
  const plugins = join(home, "plugins");
  if (!existsSync(plugins)) return undefined;
  const folderPrefix = `${kind}-${name}-v`;
  return readdirSync(plugins)
    .filter((folder) => (version === "" ? folder.startsWith(folderPrefix) : folder === folderPrefix + version))
    .map((folder) => join(plugins, folder, `pulumi-${kind}-${name}${EXECUTABLE_SUFFIX}`))
    .find(isExecutable);
}

/**
 * Returns an engine that can run the program. The user's binaries take precedence. Missing binaries are downloaded or
 * built with Go, and a missing random provider is replaced by a stand-in.
 * @throws LocalSetupError if something must be built and no suitable Go is installed
 */
export async function ensurePulumiEngine(options: EnsureEngineOptions = {}): Promise<PulumiEngine> {
  const { progress = () => undefined, env = process.env } = options;
  const cache = cacheFolder(env);
  // Stand-ins exist if an earlier run did not download the releases. In that case keep using what was built, so that
  // later commands do not retry the download.
  const hasStandIns = existsSync(join(cache, STAND_INS_CACHE_FOLDER));
  if (options.fetch === true && isDownloadAllowed(env) && !hasStandIns)
    await downloadPulumiEngine(env, () => findInstalledEngine(env), progress, { signal: options.signal });
  const found = findInstalledEngine(env);
  const [pulumi, languageHost, kubernetes] = await finishAll([
    found.pulumi ?? ensureBuilt(cache, "pulumi", options),
    found.languageHost ?? ensureBuilt(cache, "pulumi-language-nodejs", options),
    found.providers.kubernetes ?? ensureBuilt(cache, "pulumi-resource-kubernetes", options),
  ]);
  const { random } = found.providers;
  const randomProvider =
    random ?? join(options.standIns ?? (await loadEmbeddedModule()).STAND_IN_PROVIDERS_FOLDER, RANDOM_PLUGIN);
  const standIn = random === undefined ? await exposeStandIn(cache, randomProvider) : undefined;
  const toOrigin = (path: string | undefined): BinaryOrigin => (path === undefined ? "built" : "found");
  const engine: Omit<PulumiEngine, "describe"> = {
    pulumi,
    pulumiOrigin: toOrigin(found.pulumi),
    languageHost: { origin: toOrigin(found.languageHost), path: languageHost },
    providers: {
      kubernetes: { origin: toOrigin(found.providers.kubernetes), path: kubernetes },
      random: { origin: random === undefined ? "stand-in" : "found", path: randomProvider },
    },
    env: engineEnvironment(env, found, { cache, pulumi, languageHost, kubernetes, standIn }),
  };
  return { ...engine, describe: () => describeEngine(engine) };
}

async function ensureBuilt(
  cache: string,
  name: GoBuildName & `pulumi${string}`,
  { progress = () => undefined, signal }: EnsureEngineOptions,
): Promise<string> {
  const { buildGoBinaries } = await loadEmbeddedModule();
  return join(await buildGoBinaries(cache, name, progress, signal), name);
}

const RANDOM_PLUGIN = "pulumi-resource-random";
/** The name of the cache's subfolder for stand-ins. */
const STAND_INS_CACHE_FOLDER = "stand-ins";

/**
 * Creates a folder for PATH that contains only the stand-in. The stand-in always runs with this process's Node binary,
 * whichever Node runs the program.
 */
async function exposeStandIn(cache: string, program: string): Promise<string> {
  const quote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
  const script = `#!/bin/sh\nKAFKA_PLATFORM_NODE=${quote(process.execPath)} exec ${quote(program)} "$@"\n`;
  const key = createHash("sha256").update(script).digest("hex").slice(0, 8);
  return await buildFolderOnce(join(cache, STAND_INS_CACHE_FOLDER, key), (folder) => {
    writeFileSync(join(folder, RANDOM_PLUGIN), script, { mode: 0o755 });
    return Promise.resolve();
  });
}

/**
 * The engine prefers a plugin on PATH to an installed plugin, so only the plugins that the user lacks are added to
 * PATH.
 */
function engineEnvironment(
  env: NodeJS.ProcessEnv,
  found: InstalledEngine,
  used: { cache: string; pulumi: string; languageHost: string; kubernetes: string; standIn: string | undefined },
): Record<string, string> {
  const path = (env["PATH"] ?? "").split(delimiter);
  const preferredFolders = [
    used.standIn,
    dirname(used.pulumi),
    found.languageHost === undefined ? dirname(used.languageHost) : undefined,
    found.providers.kubernetes === undefined ? dirname(used.kubernetes) : undefined,
  ];
  const added = preferredFolders.filter((folder): folder is string => folder !== undefined && !path.includes(folder));
  // An engine built from source keeps its files out of ~/.pulumi, unless it needs plugins that the user has installed
  // there.
  const usePrivateHome =
    found.pulumi === undefined && Object.values(found.providers).every((provider) => provider === undefined);
  const wanted: Record<string, string> = {
    PULUMI_SKIP_UPDATE_CHECK: "true",
    ...(used.standIn === undefined ? {} : { PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION: "true" }),
    ...(usePrivateHome ? { PULUMI_HOME: join(used.cache, "pulumi-home") } : {}),
  };
  const unset = Object.entries(wanted).filter(([name]) => (env[name] ?? "") === "");
  return { PATH: [...added, ...path].join(delimiter), ...Object.fromEntries(unset) };
}

function describeEngine(engine: Omit<PulumiEngine, "describe">): string[] {
  const formatLine = (what: string, origin: string, path: string, how: string): string =>
    `${what}: ${origin === "found" ? "yours" : how} (${path})`;
  return [
    formatLine("pulumi", engine.pulumiOrigin, engine.pulumi, `built from its Go module v${EMBEDDED_VERSIONS.pulumi}`),
    formatLine(
      "language host nodejs",
      engine.languageHost.origin,
      engine.languageHost.path,
      `built from its Go module v${EMBEDDED_VERSIONS.pulumiLanguageHost}`,
    ),
    formatLine(
      "provider kubernetes",
      engine.providers.kubernetes.origin,
      engine.providers.kubernetes.path,
      `built from its Go module v${EMBEDDED_VERSIONS.pulumiKubernetes}`,
    ),
    formatLine(
      "provider random",
      engine.providers.random.origin,
      engine.providers.random.path,
      `a built-in substitute; \`${pluginInstallCommand("random")}\` installs the real provider`,
    ),
  ];
}
