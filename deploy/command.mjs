#!/usr/bin/env node
/** The `kafka-platform` executable of the installed package. Its subcommands match the npm scripts of a checkout. */
import { readFileSync } from "node:fs";
import { load } from "./load.mjs";

const COMMANDS = {
  init: ["deploy/commands/init", "write a stack file, and a Pulumi project around it, into this folder"],
  start: [
    "deploy/commands/start",
    "bring up a Kubernetes, a Pulumi engine and a stack on this machine, and prove that Kafka works",
  ],
  import: ["deploy/commands/import", "write a stack file for what another Kafka has"],
  config: ["deploy/commands/config", "check a stack file, or explain every value of it"],
  request: ["deploy/commands/request", "check what a team asks for, without a cluster"],
  render: ["deploy/commands/render", "write a stack as plain YAML"],
  deploy: ["deploy/commands/deploy", "preview, deploy, verify or destroy a stack, or run Kafka's tools on it"],
  backup: ["deploy/commands/backup", "list, compare and restore backups"],
  dr: ["deploy/commands/dr", "switchover, failover and failback between another cluster and a stack"],
  benchmark: ["deploy/commands/benchmark", "measure a running platform against its target"],
  local: ["local/cli", "this machine's own cluster: status, down, logs"],
};

const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
const [name = "", ...rest] = process.argv.slice(2);
const [module] = COMMANDS[name] ?? [];
if (name === "--version") {
  console.log(JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8")).version);
} else if (major < 22 || (major === 22 && minor < 13)) {
  console.error(`Node ${process.versions.node} is too old: kafka-platform needs 22.13 or later.`);
  process.exitCode = 1;
} else if (module === undefined) {
  const width = Math.max(...Object.keys(COMMANDS).map(({ length }) => length));
  const lines = Object.entries(COMMANDS).map(([command, [, text]]) => `  ${command.padEnd(width)}  ${text}`);
  const wantsHelp = name === "" || name === "help" || name.startsWith("-");
  const text = `Usage: kafka-platform <command> [options]\n\n${lines.join("\n")}\n\n\`kafka-platform <command> --help\` says more; \`kafka-platform --version\` prints the version.`;
  if (wantsHelp) console.log(text);
  else console.error(`There is no command ${JSON.stringify(name)}.\n\n${text}`);
  process.exitCode = wantsHelp ? 0 : 1;
} else {
  process.argv = [process.execPath, `kafka-platform ${name}`, ...rest];
  await load(module);
}
