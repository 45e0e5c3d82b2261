/** Implements `import`, which writes a stack file that matches an existing Kafka cluster. */
import { existsSync, writeFileSync } from "node:fs";
import { UsageError } from "../../deploy/usageError.ts";
import { parseBrokerList } from "../../kafka/client/clientConfig.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { pluralize } from "../../kafka/values/messageText.ts";
import { readClusterFromBitnami } from "../import/bitnami/index.ts";
import { readClusterFromBrokers } from "../import/brokers.ts";
import type { SourceCluster } from "../import/source.ts";
import { generateImportedStackFile } from "../import/stackFile.ts";
import { readClusterFromStrimzi } from "../import/strimzi/index.ts";
import type { ExitCodeBehavior } from "../parser/behavior.ts";
import { EXIT_CODES } from "../parser/exitCodes.ts";
import { type OutputFlags, printResult } from "./output.ts";

interface ImportInput extends ExitCodeBehavior, OutputFlags {
  readonly stack: string;
  readonly brokers?: string;
  readonly clientConfig?: string;
  readonly strimzi?: readonly string[];
  readonly cluster?: string;
  readonly bitnami?: readonly string[];
  readonly chartVersion?: string;
  readonly force?: boolean;
}

export async function runImport(input: ImportInput): Promise<void> {
  const { brokers, clientConfig, strimzi, bitnami, cluster, chartVersion, stack, force } = input;
  const file = `Pulumi.${stack}.yaml`;
  if ([brokers, strimzi, bitnami].filter((source) => source !== undefined).length !== 1)
    throw new UsageError("use one of --brokers, --strimzi and --bitnami.");
  if (chartVersion !== undefined && bitnami === undefined) throw new UsageError("--chart-version needs --bitnami.");
  if (cluster !== undefined && strimzi === undefined) throw new UsageError("--cluster needs --strimzi.");
  if (clientConfig !== undefined && brokers === undefined) throw new UsageError("--client-config needs --brokers.");
  if (existsSync(file) && !force)
    throw new UsageError(
      `${file} already exists. Choose another name for the stack, or replace the file with --force.`,
    );
  const source = await readSource(input);
  const { text, notes, changes, errors } = generateImportedStackFile(source);
  writeFileSync(file, text);
  const { preparations = [] } = source;
  const counts = { brokers: source.brokers, topics: source.topics.length, users: source.users.length };
  const lines = [
    `Wrote ${file} with ${pluralize(counts.brokers, "broker")}, ${pluralize(counts.topics, "topic")} and ${pluralize(counts.users, "user")}.`,
    ...notes.map((note) => `  not imported: ${note}`),
    ...changes.map((change) => `  differs from the source: ${change}`),
    ...preparations.map((preparation) => `  before you migrate: ${preparation}`),
    ...errors.map((error) => `  to fix: ${error}`),
    `\nTo validate the file, run: ${commandLine(`check ${stack}`)}`,
  ];
  const result = { file, ...counts, notImported: notes, differences: changes, preparations, errors };
  printResult(result, lines.join("\n"), input);
  if (errors.length > 0) process.exitCode = input.problemsExitCode ?? EXIT_CODES.refused;
}

async function readSource({
  brokers,
  clientConfig,
  strimzi,
  cluster,
  bitnami,
  chartVersion,
}: ImportInput): Promise<SourceCluster> {
  if (strimzi !== undefined) return readClusterFromStrimzi(strimzi, cluster);
  if (bitnami !== undefined) return readClusterFromBitnami(bitnami, chartVersion);
  return readClusterFromBrokers(parseBrokerList(brokers ?? ""), clientConfig);
}
