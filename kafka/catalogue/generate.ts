/**
 * Generates the catalogue of configuration keys from Kafka's jars (`npm run catalogue`). It needs Maven and a JDK, and
 * access to Maven Central on the first run. The output is committed, so deployments do not need this script.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { finalisedFeatureLevels, metadataVersionLevel } from "../features.ts";
import {
  KAFKA_VERSION_LINES,
  type KafkaVersionInfo,
  type KafkaVersionLine,
  requireKafkaVersionInfo,
} from "../versions.ts";
import { findWrongLoggerMoves } from "./checkLoggerMoves.ts";

/** The level of metadata version 3.9-IV0. */
const LOWEST_METADATA_LEVEL = 21;
const here = import.meta.dirname;
const workDir = mkdtempSync(join(tmpdir(), "kafka-catalogue-"));

/**
 * Maps a key and a version line to an entry. The entry is the update mode for broker keys, "topic" for topic keys, and
 * the type and limits for values and client keys.
 */
type KeyTable = Map<string, Map<KafkaVersionLine, string>>;

function downloadJars(version: string): string {
  const pom = join(workDir, `${version}.xml`);
  const libs = join(workDir, version);
  writeFileSync(
    pom,
    `<project xmlns="http://maven.apache.org/POM/4.0.0"><modelVersion>4.0.0</modelVersion><groupId>catalogue</groupId>
<artifactId>kafka</artifactId><version>1</version><dependencies><dependency><groupId>org.apache.kafka</groupId>
<artifactId>kafka_2.13</artifactId><version>${version}</version></dependency></dependencies></project>`,
  );
  const goal = ["dependency:copy-dependencies", "-DincludeScope=runtime", `-DoutputDirectory=${libs}`];
  execFileSync("mvn", ["-q", "-B", "-f", pom, ...goal], { stdio: ["ignore", "ignore", "inherit"] });
  return join(libs, "*");
}

function readJarFacts(version: string): string[][] {
  const java = ["-cp", downloadJars(version), join(here, "KafkaFacts.java")];
  const text = execFileSync("java", java, { encoding: "utf8", stdio: ["ignore", "pipe", "ignore"] });
  return text
    .trim()
    .split("\n")
    .map((line) => line.split(" "));
}

/** Lists the classes in the jars that {@link downloadJars} has downloaded. */
function listClasses(version: string): string[] {
  const libs = join(workDir, version);
  return readdirSync(libs)
    .flatMap((jar) =>
      execFileSync("jar", ["tf", join(libs, jar)], { encoding: "utf8", maxBuffer: 2 ** 26 }).split("\n"),
    )
    .filter((entry) => entry.endsWith(".class"))
    .map((entry) => entry.replace(/\.class$/, "").replaceAll("/", "."));
}

function checkLoggerMoves(): void {
  const wrong = findWrongLoggerMoves(
    new Map(KAFKA_VERSION_LINES.map((line) => [line, listClasses(requireKafkaVersionInfo(`${line}.0`).newest)])),
  );
  if (wrong.length > 0) throw new Error(`kafka/loggerMoves.ts: ${wrong.join("; ")}`);
}

function recordEntry(table: KeyTable, key: string, line: KafkaVersionLine, mode: string): void {
  const lines = table.get(key) ?? new Map<KafkaVersionLine, string>();
  table.set(key, lines.set(line, mode));
}

/** Merges consecutive version lines with the same mode, as in `3.9-4.1 read-only, 4.2-4.3 per-broker`. */
function formatVersionRanges(lines: ReadonlyMap<KafkaVersionLine, string>): string {
  const runs: { first: KafkaVersionLine; last: KafkaVersionLine; at: number; mode: string }[] = [];
  KAFKA_VERSION_LINES.forEach((line, at) => {
    const mode = lines.get(line);
    const run = runs.at(-1);
    if (mode === undefined) return;
    if (run?.at === at - 1 && run.mode === mode) Object.assign(run, { last: line, at });
    else runs.push({ first: line, last: line, at, mode });
  });
  return runs.map((run) => `${run.first}-${run.last} ${run.mode}`).join(", ");
}

const formatTable = (table: KeyTable): Map<string, string> =>
  new Map([...table].map(([key, lines]) => [key, formatVersionRanges(lines)]));

/**
 * Records a value type such as `int [1,...]`. A broker key and a topic key with the same name share a row, so their
 * types must match.
 */
function recordValueType(table: KeyTable, key: string, line: KafkaVersionLine, value: string): void {
  const other = table.get(key)?.get(line) ?? value;
  if (other !== value) throw new Error(`${key} on ${line}: brokers take ${other}, topics ${value}`);
  recordEntry(table, key, line, value);
}

/** Drops strings, lists and classes that have no limits, because they accept any text. */
const onlyLimited = (values: ReadonlyMap<string, string>): Map<string, string> =>
  new Map([...values].filter(([, text]) => /\b(?:boolean|short|int|long|double)\b|\[/.test(text)));

/** Writes one table to `<file>.ts`, which exports it as the constant `name`. */
function writeCatalogueFile(file: string, name: string, description: string, table: ReadonlyMap<string, string>): void {
  const rows = [...table].sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, value]) => `  "${key}": "${value}",`);
  const text = `// Generated by generate.ts from the jars of ${KAFKA_VERSION_LINES.join(", ")}; do not edit.
/** ${description} */
export const ${name}: Readonly<Record<string, string>> = {\n${rows.join("\n")}\n};\n`;
  writeFileSync(join(here, `${file}.ts`), text);
}

function checkMetadataVersion(known: KafkaVersionInfo, metadata: string | undefined): void {
  if (metadata !== known.metadataVersion)
    throw new Error(
      `kafka/versions.ts ${known.line}: metadataVersion is ${known.metadataVersion}, the jars say ${String(metadata)}`,
    );
}

/** Checks that our table of metadata levels, which starts at 3.9, has the same number as the jars. */
function checkLevel(version: string, level: number): void {
  const expected = metadataVersionLevel(version);
  if (level >= LOWEST_METADATA_LEVEL && expected !== level)
    throw new Error(`kafka/features.ts: ${version} is ${String(expected)}, the jars say ${level}`);
}

/** Checks that the feature level that we derive for a metadata version equals the default in the jars. */
function checkFeature(feature: string, level: number, version: string): void {
  if (feature === "kraft.version" || metadataVersionLevel(version) === undefined) return;
  const expected = finalisedFeatureLevels(version)[feature] ?? 0;
  if (expected !== level)
    throw new Error(`kafka/features.ts: ${feature} at ${version} is ${expected}, the jars say ${level}`);
}

try {
  const broker: KeyTable = new Map();
  const topic: KeyTable = new Map();
  const values: KeyTable = new Map();
  const clients = { producer: new Map() as KeyTable, consumer: new Map() as KeyTable };
  for (const line of KAFKA_VERSION_LINES) {
    const known = requireKafkaVersionInfo(`${line}.0`);
    for (const [kind = "", key = "", mode = "topic", at] of readJarFacts(known.newest)) {
      if (kind === "metadata") checkMetadataVersion(known, key);
      else if (kind === "level") checkLevel(key, Number(mode));
      else if (kind === "feature") checkFeature(key, Number(mode), at ?? "");
      else if (kind === "value") recordValueType(values, key, line, at === undefined ? mode : `${mode} ${at}`);
      else if (kind === "producer" || kind === "consumer")
        recordEntry(clients[kind], key, line, at === undefined ? mode : `${mode} ${at}`);
      else recordEntry(kind === "broker" ? broker : topic, key, line, mode);
    }
  }
  checkLoggerMoves();
  writeCatalogueFile(
    "brokerKeys",
    "BROKER_CONFIG_CATALOGUE",
    "For each broker property, the Kafka release lines that support it and its update mode in each.",
    formatTable(broker),
  );
  writeCatalogueFile(
    "topicKeys",
    "TOPIC_CONFIG_CATALOGUE",
    "For each topic property, the Kafka release lines that support it.",
    formatTable(topic),
  );
  writeCatalogueFile(
    "producerKeys",
    "PRODUCER_CONFIG_CATALOGUE",
    "For each Java producer property, the Kafka release lines that support it and its valid values.",
    formatTable(clients.producer),
  );
  writeCatalogueFile(
    "consumerKeys",
    "CONSUMER_CONFIG_CATALOGUE",
    "For each Java consumer property, the Kafka release lines that support it and its valid values.",
    formatTable(clients.consumer),
  );
  writeCatalogueFile(
    "valueTypes",
    "KAFKA_CONFIG_VALUE_TYPES",
    "The valid values of each broker or topic property by release line, unless it accepts any text.",
    onlyLimited(formatTable(values)),
  );
  // The committed files are formatted, so this leaves only real changes in the diff.
  execFileSync("npx", ["biome", "format", "--write", here], { stdio: "inherit" });
} finally {
  rmSync(workDir, { recursive: true });
}
