/**
 * The agent as one file that a stock Node image runs: built when the program runs, carried in a ConfigMap.
 * The client library needs all three of: ESM (it reads import.meta.url as it loads), its WebAssembly inlined, and a
 * `require` for a CommonJS dependency.
 */
import { createHash } from "node:crypto";
import { existsSync, readdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { type Bundled, kept } from "./bundleCache.ts";
import { componentsWithJobs } from "./components.ts";
import { pack } from "./pack.ts";

/** One program as one file. */
export interface Bundle {
  /** ESM source for Node 22 or newer; the file has to be named `*.mjs`. */
  readonly code: string;
  /** SHA-256 in hex of `code`, before it was packed: equal sources and packages give equal digests. */
  readonly digest: string;
}

/** Everything that runs in the cluster beside Kafka itself. */
export interface Programs {
  /** The agent's roles that run as Jobs. */
  readonly agent: Bundle;
  /** What stands beside every Kafka node. */
  readonly sidecar: Bundle;
  /** What fetches plugins of Kafka Connect. */
  readonly fetcher: Bundle;
  /** Jar by which nodes tell their metrics, in base64. */
  readonly reporter: string;
}

const SELF = fileURLToPath(import.meta.url);
/** A release's archive has the programs ready in this file, and neither their sources nor the bundler. */
export const PREBUILT = "programs.json";
const PACKER = join(dirname(SELF), `pack${extname(SELF)}`);
const COMPONENTS = join(dirname(SELF), "..", "components");
const REPORTER = new URL("../components/monitoring/reporter/reporter.jar", import.meta.url);
/** Where tools keep what they can make anew; `npm ci` empties it. */
const CACHE = join(dirname(SELF), "..", "node_modules", ".cache", "kafka-platform");

/** Largest program in bytes: a ConfigMap holds 1 MiB, and has nothing else. */
const LIMIT = 1_000_000;

/** @throws Error when a bundle does not build or is larger than a ConfigMap should carry */
export async function bundlePrograms(): Promise<Programs> {
  const prebuilt = join(dirname(SELF), PREBUILT);
  if (existsSync(prebuilt)) return JSON.parse(await readFile(prebuilt, "utf8")) as Programs;
  const [agent, sidecar, fetcher, jar] = await Promise.all([
    kept(join(CACHE, "agent.json"), packedAgent),
    kept(join(CACHE, "sidecar.json"), () => bundle(SIDECAR)),
    kept(join(CACHE, "fetcher.json"), () => bundle(FETCHER)),
    readFile(REPORTER),
  ]);
  return { agent, sidecar, fetcher, reporter: jar.toString("base64") };
}

const AGENT = "main.ts";
/** Without the client library: see its protocol/wire.ts. */
const SIDECAR = "../components/brokers/sidecar/main.ts";
/** Apart from the agent, so that a new one restarts no worker. */
const FETCHER = "../components/connect/fetcher/main.ts";

async function packedAgent(): Promise<Bundled<Bundle>> {
  const { inputs, made } = await bundle(AGENT);
  // A job.ts that is new changes no file that was bundled, only its folder.
  const folders = readdirSync(COMPONENTS).map((name) => join(COMPONENTS, name));
  return {
    inputs: [PACKER, COMPONENTS, ...folders, ...inputs],
    made: { ...made, code: fitting(AGENT, pack(made.code)) },
  };
}

/** As text that can be read and run as it is. */
export const bundleAgent = async (): Promise<Bundle> => (await bundle(AGENT)).made;
export const bundleSidecar = async (): Promise<Bundle> => (await bundle(SIDECAR)).made;

async function bundle(entry: string): Promise<Bundled<Bundle>> {
  const folder = dirname(SELF);
  const unused = join(folder, "unused.ts");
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
    alias: { "@platformatic/wasm-utils": "@platformatic/wasm-utils/bundled" },
    plugins: [
      {
        name: "without the library's client of schema registries",
        setup: (build) => {
          build.onResolve({ filter: /\/confluent-schema-registry\.js$/ }, () => ({ path: unused }));
        },
      },
      {
        name: "with the list of components, whose folders a pod does not have",
        setup: (build) => {
          const contents = `export const componentsWithJobs = () => ${JSON.stringify(componentsWithJobs())};`;
          build.onLoad({ filter: /[\\/]agent[\\/]components\.ts$/ }, () => ({ contents }));
        },
      },
    ],
    // Loaded by the library where they are installed; it works without.
    external: ["@node-rs/crc32", "protobufjs", "supports-color"],
    // A short name would collide with what the minifier makes up.
    banner: {
      js: "import{createRequire as __agentBundleCreateRequire}from'node:module';const require=__agentBundleCreateRequire(import.meta.url);",
    },
  });
  const code = built.outputFiles[0]?.text ?? "";
  const inputs = Object.keys(built.metafile.inputs).map((input) => join(folder, input));
  const made = { code, digest: createHash("sha256").update(code).digest("hex") };
  const bundler = createRequire(import.meta.url).resolve("esbuild/package.json");
  return { inputs: [SELF, bundler, ...inputs], made };
}

function fitting(entry: string, code: string): string {
  const bytes = Buffer.byteLength(code);
  if (bytes <= LIMIT) return code;
  throw new Error(
    `the bundle of agent/${entry} has ${bytes} bytes, expected at most ${LIMIT}; take a dependency out of agent/`,
  );
}
