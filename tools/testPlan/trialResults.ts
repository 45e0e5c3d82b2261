/**
 * Reads and writes test/trials.yaml, the results of the long run of the generated trials. The run takes hours, so each
 * sequence is recorded by itself, and several shorter runs add up.
 */
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { z } from "zod";
import { LEVEL_NAMES, type LevelName } from "../../test/support/trials/steps.ts";
import { readCheckoutState, TRIAL_RESULTS_FILE } from "./checkoutState.ts";
import { gitOutput, isCommit, OUTSIDE_PRODUCT } from "./git.ts";

const sequenceSchema = z.strictObject({
  level: z.enum(LEVEL_NAMES),
  seed: z.int(),
  steps: z.int(),
  commit: z.string(),
  failed: z.literal(true).optional(),
});

const resultsSchema = z.strictObject({
  requiredSteps: z.partialRecord(z.enum(LEVEL_NAMES), z.int()),
  sequences: z
    .array(sequenceSchema)
    .nullable()
    .transform((sequences) => sequences ?? []),
});

export type RecordedSequence = z.infer<typeof sequenceSchema>;

export const readTrialResults = (root: string): z.infer<typeof resultsSchema> =>
  resultsSchema.parse(parse(readFileSync(join(root, TRIAL_RESULTS_FILE), "utf8")));

export const countPassedSteps = (sequences: readonly RecordedSequence[]): number =>
  sequences.reduce((sum, { steps, failed }) => sum + (failed ? 0 : steps), 0);

function selectSameProduct(root: string, sequences: readonly RecordedSequence[], revision: string): RecordedSequence[] {
  const commits = [...new Set(sequences.map(({ commit }) => commit))].filter(
    (commit) =>
      isCommit(root, commit) &&
      gitOutput(root, "diff", "--name-only", commit, revision, "--", ...OUTSIDE_PRODUCT) === "",
  );
  return sequences.filter(({ commit }) => commits.includes(commit));
}

const formatLine = (sequence: RecordedSequence): string =>
  `  - ${stringify(sequence, { collectionStyle: "flow", flowCollectionPadding: false })}`;

function readCleanCommit(root: string): string {
  const { commit, changes } = readCheckoutState(root);
  if (changes !== "")
    throw new Error(`Found uncommitted changes, expected none for --record. Commit or restore them:\n${changes}`);
  return commit;
}

/**
 * Removes the sequences that ran on an older product, and returns a function that records a sequence. That function only
 * appends, so two runs can share a checkout.
 * @throws Error if the checkout differs from its commit, now or when a sequence is recorded
 */
export function startRecording(root: string): (sequence: Omit<RecordedSequence, "commit">) => void {
  const [commit, file] = [readCleanCommit(root), join(root, TRIAL_RESULTS_FILE)];
  const { sequences } = readTrialResults(root);
  const current = selectSameProduct(root, sequences, commit);
  if (current.length < sequences.length) {
    const header = readFileSync(file, "utf8").replace(/^sequences:.*/ms, "sequences:\n");
    writeFileSync(file, header + current.map(formatLine).join(""));
  }
  return (sequence) => {
    const now = readCleanCommit(root);
    if (now !== commit) throw new Error(`The checkout has moved from ${commit} to ${now}. Start the run again.`);
    appendFileSync(file, formatLine({ ...sequence, commit }));
  };
}

/** Returns the commands that take the missing steps or repeat the failed sequences, or undefined if the run is complete. */
export function describeMissingTrials(root: string, revision: string): string | undefined {
  const { requiredSteps, sequences } = readTrialResults(root);
  const current = selectSameProduct(root, sequences, revision);
  const command = (level: LevelName, flags: string): string => `  npm run test:trials -- --level ${level} ${flags}`;
  const repeats = current
    .filter(({ failed }) => failed)
    .map(({ level, seed, steps }) => command(level, `--seed ${seed} --steps ${steps}`));
  if (repeats.length > 0)
    return `${TRIAL_RESULTS_FILE}: found failed sequences, expected none. Repeat them, and fix their cause:\n${repeats.join("\n")}`;
  const runs = LEVEL_NAMES.flatMap((level) => {
    const missing = (requiredSteps[level] ?? 0) - countPassedSteps(current.filter((run) => run.level === level));
    return missing > 0 ? [command(level, `--steps ${missing} --record`)] : [];
  });
  if (runs.length === 0) return undefined;
  return (
    `${TRIAL_RESULTS_FILE}: found too few steps since the last change of the product. ` +
    `Take the missing steps, and commit ${TRIAL_RESULTS_FILE}:\n${runs.join("\n")}`
  );
}
