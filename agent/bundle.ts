/**
 * Bundles the agent into one file that a stock Node.js image can run. The bundle is built when the Pulumi program runs
 * and is delivered in a ConfigMap. The Kafka client library needs ESM output (it reads import.meta.url on load),
 * inlined WebAssembly, and a `require` for one CommonJS dependency.
 */
import { createHash } from "node:crypto";
import { existsSync, readdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { type BuildResult, bundleCacheDir, cachedBuild } from "./bundleCache.ts";
import { componentsWithJobs } from "./components.ts";
import { adaptKafkaLibrary, KAFKA_LIBRARY_ALIASES } from "./kafkaLibrary.ts";
import { packSelfExtracting } from "./pack.ts";

/** A program bundled into a single file. */
export interface ProgramBundle {
  /** ESM source for Node.js 22 or newer. The file must have the extension `.mjs`. */
  readonly code: string;
  /** The hex SHA-256 of `code` before compression. The same sources and packages always give the same digest. */
  readonly digest: string;
}

/** The platform's own programs that run in the cluster. */
export interface BundledPrograms {
  /** The agent, whose commands run as Jobs. */
  readonly agent: ProgramBundle;
  /** The sidecar that runs next to every Kafka node. */
  readonly sidecar: ProgramBundle;
  /** The program that downloads Kafka Connect plugins. */
  readonly fetcher: ProgramBundle;
  /** The jar of the metrics reporter that Kafka nodes load, in base64. */
  readonly reporter: string;
}

const THIS_FILE = fileURLToPath(import.meta.url);
/** A release archive ships the finished bundles in this file, and contains neither their sources nor the bundler. */
export const PREBUILT_PROGRAMS_FILE = "programs.json";
const PACKER_FILE = join(dirname(THIS_FILE), `pack${extname(THIS_FILE)}`);
const ADAPTER_FILE = join(dirname(THIS_FILE), `kafkaLibrary${extname(THIS_FILE)}`);
const COMPONENTS_DIR = join(dirname(THIS_FILE), "..", "components");
const REPORTER_JAR = new URL("../components/monitoring/reporter/reporter.jar", import.meta.url);
const CACHE_DIR = bundleCacheDir(join(dirname(THIS_FILE), ".."));

/** The size limit of a bundle. A ConfigMap holds 1 MiB, and the bundle is its only content. */
const MAX_BUNDLE_BYTES = 1_000_000;

/**
 * Returns all programs, from the release archive or the cache if possible.
 * @throws Error if a bundle fails to build or is too large for a ConfigMap
 */
export async function bundlePrograms(): Promise<BundledPrograms> {
  const prebuilt = join(dirname(THIS_FILE), PREBUILT_PROGRAMS_FILE);
  if (existsSync(prebuilt)) return JSON.parse(await readFile(prebuilt, "utf8")) as BundledPrograms;
  const [agent, sidecar, fetcher, jar] = await Promise.all([
    cachedBuild(join(CACHE_DIR, "agent.json"), packedAgent),
    cachedBuild(join(CACHE_DIR, "sidecar.json"), () => bundle(SIDECAR_ENTRY)),
    cachedBuild(join(CACHE_DIR, "fetcher.json"), () => bundle(FETCHER_ENTRY)),
    readFile(REPORTER_JAR),
  ]);
  return { agent, sidecar, fetcher, reporter: jar.toString("base64") };
}

const AGENT_ENTRY = "podMain.ts";
/** The sidecar does not include the Kafka client library, because it implements the wire protocol itself. */
const SIDECAR_ENTRY = "../components/brokers/job/sidecar/main.ts";
/** The fetcher is separate from the agent, so that a new agent does not restart the Connect workers. */
const FETCHER_ENTRY = "../components/connect/job/fetcher/main.ts";

/**
 * Returns the folders in which a new job/index.ts can appear. Such a file changes none of the bundled files, so the
 * cache must watch these folders too.
 */
export function commandSearchFolders(componentsDir: string): string[] {
  const components = readdirSync(componentsDir, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => join(componentsDir, name));
  const jobs = components.map((component) => join(component, "job")).filter((job) => existsSync(job));
  return [componentsDir, ...components, ...jobs];
}

async function packedAgent(): Promise<BuildResult<ProgramBundle>> {
  const { inputs, made } = await bundle(AGENT_ENTRY);
  return {
    inputs: [PACKER_FILE, ...commandSearchFolders(COMPONENTS_DIR), ...inputs],
    made: { ...made, code: assertFitsConfigMap(AGENT_ENTRY, packSelfExtracting(made.code)) },
  };
}

/** Returns the agent's bundle without compression, so that it can be read and run directly. */
export const bundleAgent = async (): Promise<ProgramBundle> => (await bundle(AGENT_ENTRY)).made;
export const bundleSidecar = async (): Promise<ProgramBundle> => (await bundle(SIDECAR_ENTRY)).made;

async function bundle(entry: string): Promise<BuildResult<ProgramBundle>> {
  const folder = dirname(THIS_FILE);
  const { build } = await import("esbuild");
  const built = await build({
    absWorkingDir: folder,
    entryPoints: [entry],
    bundle: true,
    write: false,
    minify: true,
    platform: "node",
    format: "esm",
    target: "node22",
    legalComments: "none",
    logLevel: "silent",
    metafile: true,
    alias: KAFKA_LIBRARY_ALIASES,
    plugins: [
      adaptKafkaLibrary,
      {
        name: "with the list of components, whose folders a pod does not have",
        setup: (build) => {
          const contents = `export const componentsWithJobs = () => ${JSON.stringify(componentsWithJobs())};`;
          build.onLoad({ filter: /[\\/]agent[\\/]components\.ts$/ }, () => ({ contents }));
        },
      },
    ],
    // The client library loads these packages if they are installed, and works without them.
    external: ["@node-rs/crc32", "protobufjs", "supports-color"],
    // The name is long so that it cannot collide with the names that the minifier generates.
    banner: {
      js: "import{createRequire as __agentBundleCreateRequire}from'node:module';const require=__agentBundleCreateRequire(import.meta.url);",
    },
  });
  const code = built.outputFiles[0]?.text ?? "";
  const inputs = Object.keys(built.metafile.inputs).map((input) => join(folder, input));
  const made = { code, digest: createHash("sha256").update(code).digest("hex") };
  const bundler = createRequire(import.meta.url).resolve("esbuild/package.json");
  return { inputs: [THIS_FILE, ADAPTER_FILE, bundler, ...inputs], made };
}

function assertFitsConfigMap(entry: string, code: string): string {
  const bytes = Buffer.byteLength(code);
  if (bytes <= MAX_BUNDLE_BYTES) return code;
  throw new Error(
    `the bundle of agent/${entry} has ${bytes} bytes, expected at most ${MAX_BUNDLE_BYTES}; remove a dependency from agent/`,
  );
}
