/** Implements `kafka-platform import`, which writes a stack file that matches an existing Kafka cluster. */

import { existsSync, writeFileSync } from "node:fs";
import { Command } from "commander";
import { parseBrokerList } from "../../kafka/client/clientConfig.ts";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { readClusterFromBrokers } from "../import/brokers.ts";
import { generateImportedStackFile } from "../import/stackFile.ts";
import { readClusterFromStrimzi } from "../import/strimzi.ts";

interface Flags {
  readonly brokers?: string;
  readonly clientConfig?: string;
  readonly strimzi?: string;
  readonly cluster?: string;
  readonly stack: string;
  readonly force: boolean;
}

const program = new Command("import")
  .description(
    "Write a stack file with the topics, users, ACLs, quotas and sizes of another Kafka. Nothing is written to that.",
  )
  .option("--brokers <list>", "host:port each, separated by commas; any Kafka from 2.8 on")
  .option("--client-config <file>", "client properties by which to log in there, as Kafka's own tools take them")
  .option("--strimzi <path>", "file or folder with Strimzi's custom resources, in place of --brokers")
  .option("--cluster <name>", "with --strimzi: the Kafka resource to read, where there are several")
  .option("--stack <name>", "writes Pulumi.<name>.yaml", "imported")
  .option("--force", "replace a file that is there", false)
  .showHelpAfterError()
  .parse();

const { brokers, clientConfig, strimzi, cluster, stack, force } = program.opts<Flags>();
const file = `Pulumi.${stack}.yaml`;
if ((brokers === undefined) === (strimzi === undefined)) program.error("error: name --brokers or --strimzi");
if (cluster !== undefined && strimzi === undefined) program.error("error: --cluster belongs to --strimzi");
if (existsSync(file) && !force)
  program.error(`error: ${file} is there already: choose another --stack, or replace it by --force`);

try {
  const source =
    strimzi === undefined
      ? await readClusterFromBrokers(parseBrokerList(brokers ?? ""), clientConfig)
      : readClusterFromStrimzi(strimzi, cluster);
  const { text, notes, changes, errors } = generateImportedStackFile(source);
  writeFileSync(file, text);
  const { topics, users } = source;
  console.log(`wrote ${file}: ${source.brokers} brokers, ${topics.length} topics, ${users.length} users`);
  for (const note of notes) console.log(`  not imported: ${note}`);
  for (const change of changes) console.log(`  differs from the source: ${change}`);
  for (const error of errors) console.log(`  to fix: ${error}`);
  console.log(`\nnpm run config -- check ${stack}    # what the file says, checked`);
  process.exitCode = errors.length === 0 ? 0 : 1;
} catch (error) {
  console.error(getErrorMessage(error));
  process.exitCode = 1;
}
