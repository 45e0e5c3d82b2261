#!/usr/bin/env node
/** The command line of `npm run test:endurance`. */
import { join } from "node:path";
import { Command } from "commander";
import { EnduranceUsageError, runEndurance } from "./run.ts";

const program = new Command("npm run test:endurance --")
  .description("Run endurance tests and record their results in test/endurance.md.")
  .argument("[files...]", "the files to run, for example `backup scale`, followed by any options for mocha")
  .option("--since <commit>", "skip the files that have passed on this commit or a later one")
  .option("--list", "print the files that would run, without running them")
  .allowUnknownOption()
  .parse();

const firstOption = program.args.findIndex((argument) => argument.startsWith("-"));
const split = firstOption === -1 ? program.args.length : firstOption;
try {
  process.exitCode = runEndurance({
    ...program.opts<{ since?: string; list?: boolean }>(),
    root: join(import.meta.dirname, "../.."),
    files: program.args.slice(0, split),
    mochaArguments: program.args.slice(split),
  });
} catch (error) {
  if (!(error instanceof EnduranceUsageError)) throw error;
  program.error(error.message, { exitCode: 2 });
}
