/** Downloads Connect and broker plugins from Maven Central, and serves them to pods like an internal repository. */
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import {
  createReadStream,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
} from "node:fs";
import { createServer } from "node:http";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import type { PluginArchive } from "../../../components/connect/config/plugins.ts";
import { downloadMavenJars, type MavenArtifact } from "../../../local/build/maven.ts";
import { cacheFolder } from "../../../local/cache.ts";
import { IMAGE_BUILD_PACKAGES } from "../../../local/host.ts";
import { EMBEDDED_NETWORK } from "../../../local/layout.ts";
import { ensureDebianPackages } from "./programs.ts";

const run = promisify(execFile);
const folder = join(cacheFolder(), "connect-plugins");
const log = join(cacheFolder(), "test-packages.log");

/** Each of Debezium's connectors is one archive. */
const debezium = (connector: string, version: string) => async (): Promise<string> => {
  const name = `debezium-connector-${connector}`;
  const file = join(folder, `${name}-${version}-plugin.tar.gz`);
  if (existsSync(file)) return file;
  const artifact = `-Dartifact=io.debezium:${name}:${version}:tar.gz:plugin`;
  await run("mvn", ["-q", "-B", "dependency:copy", artifact, `-DoutputDirectory=${folder}`]);
  return file;
};

const ICEBERG = "1.12.0";
const ICEBERG_JARS: readonly MavenArtifact[] = [
  ...["kafka-connect", "aws", "aws-bundle", "parquet"].map(
    (name): MavenArtifact => ["org.apache.iceberg", `iceberg-${name}`, ICEBERG],
  ),
  ["org.apache.hadoop", "hadoop-client-runtime", "3.4.1"],
  // The JDBC driver of the database that stores the Iceberg catalogue.
  ["org.postgresql", "postgresql", "42.7.7"],
];
/** The jars that the workers already have. A worker would treat the plugin's copies as different classes. */
const OF_WORKERS = /^(?:kafka-clients|connect-|slf4j-api)/;

/** Builds an archive of Iceberg's sink connector, which is published only as separate jars. */
async function iceberg(): Promise<string> {
  const file = join(folder, `iceberg-${ICEBERG}.tar.gz`);
  if (existsSync(file)) return file;
  const work = mkdtempSync(join(folder, "iceberg-"));
  await downloadMavenJars(ICEBERG_JARS, work, log);
  for (const jar of readdirSync(work).filter((name) => OF_WORKERS.test(name))) rmSync(join(work, jar));
  await run("tar", ["-C", work, "-czf", `${file}.half`, "."]);
  renameSync(`${file}.half`, file);
  rmSync(work, { recursive: true });
  return file;
}

const CONNECT_FILE = "4.3.1";

/** Builds an archive of Kafka's file connectors, which workers do not load by default. */
async function files(): Promise<string> {
  const file = join(folder, `connect-file-${CONNECT_FILE}.tar.gz`);
  if (existsSync(file)) return file;
  const work = mkdtempSync(join(folder, "file-"));
  await downloadMavenJars([["org.apache.kafka", "connect-file", CONNECT_FILE]], work, log);
  await run("tar", ["-C", work, "-czf", `${file}.half`, `connect-file-${CONNECT_FILE}.jar`]);
  renameSync(`${file}.half`, file);
  rmSync(work, { recursive: true });
  return file;
}

const TIERED = "1.0.0";

/**
 * Builds an archive of Aiven's tiered storage plugin with its file system backend. Like Aiven's own archives, it has
 * one top-level folder. The S3 backend is not included.
 */
async function tiered(): Promise<string> {
  const name = `tiered-storage-${TIERED}`;
  const file = join(folder, `${name}.tgz`);
  if (existsSync(file)) return file;
  const work = mkdtempSync(join(folder, "tiered-"));
  const jars = ["core", "storage-filesystem"].map(
    (part): MavenArtifact => ["io.aiven", `tiered-storage-for-apache-kafka-${part}`, TIERED],
  );
  await downloadMavenJars(jars, join(work, name), log);
  await run("tar", ["-C", work, "-czf", `${file}.half`, name]);
  renameSync(`${file}.half`, file);
  rmSync(work, { recursive: true });
  return file;
}

const PLUGINS = {
  postgres: debezium("postgres", "3.7.1.Final"),
  jdbc: debezium("jdbc", "3.6.0.Final"),
  iceberg,
  file: files,
  tiered,
} as const;
export type PluginName = keyof typeof PLUGINS;

/** Returns the path of a plugin's archive, for brokers or workers that run on this machine. */
export function pluginFile(plugin: PluginName): Promise<string> {
  mkdirSync(folder, { recursive: true });
  return PLUGINS[plugin]();
}

export interface PluginServer {
  readonly archive: (plugin: PluginName) => PluginArchive;
  stop(): void;
}

export async function startPluginServer(...plugins: readonly PluginName[]): Promise<PluginServer> {
  mkdirSync(folder, { recursive: true });
  await ensureDebianPackages(IMAGE_BUILD_PACKAGES);
  const files = new Map<PluginName, string>();
  for (const plugin of plugins) files.set(plugin, await PLUGINS[plugin]());
  const server = createServer(({ url = "" }, answer) => {
    const file = [...files.values()].find((one) => url === `/${basename(one)}`);
    if (file === undefined) answer.writeHead(404).end();
    else createReadStream(file).pipe(answer);
  });
  await new Promise<void>((resolve) => server.listen(0, EMBEDDED_NETWORK.node, resolve));
  const address = server.address();
  const port = typeof address === "object" ? address?.port : undefined;
  return {
    archive: (plugin) => {
      const file = files.get(plugin) ?? "";
      return {
        url: `http://${EMBEDDED_NETWORK.node}:${port}/${basename(file)}`,
        sha256: createHash("sha256").update(readFileSync(file)).digest("hex"),
      };
    },
    stop: () => {
      server.close();
      server.closeAllConnections();
    },
  };
}
