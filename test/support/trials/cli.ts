#!/usr/bin/env node
/** The command line of `npm run test:trials`. CONTRIBUTING.md describes the trials. */
import "../offline.ts";
import { randomInt } from "node:crypto";
import { Command, InvalidArgumentError, Option } from "commander";
import { TRIAL_RESULTS_FILE } from "../../../tools/testPlan/checkoutState.ts";
import { startRecording } from "../../../tools/testPlan/trialResults.ts";
import { projectPath } from "../paths.ts";
import { readCase } from "./failures.ts";
import { TrialRunner } from "./runner.ts";
import { LEVEL_NAMES, type LevelName, SEQUENCE_LENGTH } from "./steps.ts";

interface Flags {
  readonly seed: number;
  readonly steps: number;
  readonly level: LevelName;
  readonly shrinkMinutes: number;
  readonly replay?: string;
  readonly release?: string;
  readonly keepGoing?: boolean;
  readonly record?: boolean;
}

function parseCount(text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new InvalidArgumentError("Expected a whole number, such as 25.");
  return Number(text);
}

const flags = new Command("npm run test:trials --")
  .description("Take generated steps on a stack, and check the platform's properties after each step.")
  .option(
    "--seed <n>",
    `the seed of the first ${SEQUENCE_LENGTH} steps; each further sequence has the next seed`,
    parseCount,
    randomInt(1e8),
  )
  .option("--steps <n>", "the number of steps", parseCount, SEQUENCE_LENGTH)
  .addOption(
    new Option("--level <level>", "run without containers, or on pods under load").choices(LEVEL_NAMES).default("api"),
  )
  .option("--shrink-minutes <n>", "the time for shortening a failing sequence", parseCount, 15)
  .option("--replay <file>", "take the steps of a stored sequence instead")
  .option("--release <commit>", "test a released commit instead of the checkout")
  .option("--keep-going", "continue after a violation, without shortening the sequence")
  .addOption(
    new Option("--record", `use new seeds, and add each sequence's result to ${TRIAL_RESULTS_FILE}`).conflicts([
      "seed",
      "replay",
      "release",
    ]),
  )
  .parse()
  .opts<Flags>();

const { replay, level, seed, steps, keepGoing } = flags;
const record = flags.record ? startRecording(projectPath()) : undefined;
const runner = new TrialRunner(flags);
const failures: (string | undefined)[] = [];
try {
  if (replay !== undefined) failures.push(await runner.replay("replay", readCase(replay)));
  else {
    for (let done = 0; done < steps && (keepGoing || !failures.some(Boolean)); done += SEQUENCE_LENGTH) {
      const sequence = { level, seed: seed + failures.length, steps: Math.min(SEQUENCE_LENGTH, steps - done) };
      const failure = await runner.generate(level, sequence.seed, sequence.steps);
      failures.push(failure);
      record?.({ ...sequence, ...(failure !== undefined && { failed: true }) });
    }
    console.log(`\n${runner.coverage.format()}`);
  }
} finally {
  await runner.close();
}
const reports = failures.filter((failure) => failure !== undefined);
for (const report of reports) console.log(`\n${report}`);
console.log(`\n${failures.length - reports.length} passed, ${reports.length} failed`);
// The control plane for the comparison with a new stack ends with the process.
process.exit(reports.length === 0 ? 0 : 1);
