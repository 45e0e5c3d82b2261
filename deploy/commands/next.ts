/**
 * `npm run deploy -- next`: what takes several `up`s, and its next step written into the stack file. The file is as it was before
 * where nothing of the step was applied.
 */
import { readFileSync, writeFileSync } from "node:fs";
import type { Settings } from "../../components/settings.ts";
import type { SecurityMode } from "../../kafka/security/modes.ts";
import { settingsBefore } from "../../stacks/lastUp/appliedSettings.ts";
import { keepKind } from "../../stacks/lastUp/kept.ts";
import { readApplied } from "../../stacks/lastUp/read.ts";
import { editStackFile, saysOnly } from "../../stacks/next/edit.ts";
import { type Change, type Procedure, procedures, type Step } from "../../stacks/next/steps.ts";
import { decodeYaml } from "../../stacks/settings/files/engineYaml.ts";
import { settingsFile } from "../engine/engine.ts";
import { projectName, stackSettings } from "../stackSettings.ts";

export interface StepChoice {
  /** Such as `security` or `user/billing`. */
  readonly name: string;
  /** The way back in place of the way forward. */
  readonly back?: boolean | undefined;
  readonly towards?: SecurityMode | undefined;
}

/** Where a stack stands in one of these changes. */
export interface Standing extends Procedure {
  /** The stack file says more than was applied: its last `up` has failed, or is still to come. */
  readonly isAhead?: true;
}

/**
 * Where a stack stands in each change that takes several `up`s.
 * @param applied output `appliedShape` of the stack
 * @throws Error where the stack was never brought up
 */
export function standing(
  stack: string,
  applied: unknown,
  towards?: SecurityMode,
  file = settingsFile(stack),
): readonly Standing[] {
  const values = readApplied(applied);
  if (values === undefined)
    throw new Error(`Stack "${stack}" was never brought up: its first \`up\` may take any value, without steps.`);
  const settings = keepKind(stackSettings(stack, { file }).settings, values);
  const previous = settingsBefore(values, settings);
  if (previous instanceof Error) throw previous;
  const former = { ...previous, kubernetes: settings.kubernetes };
  const before = procedures(former, towards);
  return procedures(settings, towards).map((procedure) => {
    const last = before.find(({ name }) => name === procedure.name)?.now;
    return last === undefined || last === procedure.now ? procedure : ahead(procedure, last, former);
  });
}

/** What an `up` has begun goes on by the same command. Of an upgrade the former values always do: what is raised by then stays so. */
const ahead = ({ name, now }: Procedure, last: string, { kafka }: Settings): Standing => ({
  name,
  now: `the stack file says "${now}", applied is "${last}"`,
  isUnderWay: true,
  isAhead: true,
  forward: { does: "applies what the stack file says", changes: [] },
  back:
    name !== "upgrade"
      ? undefined
      : {
          does: `keeps ${last}`,
          changes: [
            [["kafka", "version"], kafka.version],
            [["kafka", "metadataVersion"], kafka.metadataVersion],
          ],
        },
});

/** The list for people: what is under way comes first. */
export function standingText(stack: string, all: readonly Standing[]): string {
  const open = [...all].sort((one, other) => Number(other.isUnderWay) - Number(one.isUnderWay));
  const width = Math.max(...open.map(({ name }) => name.length));
  const lines = open.flatMap(({ name, now, isUnderWay, forward, back }) => [
    `${name.padEnd(width)}  ${isUnderWay ? "under way: " : ""}${now}`,
    ...(forward ? [`${" ".repeat(width)}    next: ${stepText(forward)}`] : []),
    ...(back ? [`${" ".repeat(width)}    back: ${stepText(back)}`] : []),
  ]);
  return [...lines, "", `Take a step: npm run deploy -- next ${stack} <name>, or with --back`].join("\n");
}

const stepText = ({ does, forGood }: Step): string => `${does}${forGood ? "; there is no way back from it" : ""}`;

/** @throws Error that names what there is */
export function chosenStep(all: readonly Standing[], { name, back }: StepChoice): Step {
  const found = all.find((one) => one.name === name);
  if (found === undefined) {
    const names = all.map((one) => one.name).join(", ");
    throw new Error(`found ${JSON.stringify(name)}, expected one of ${names}`);
  }
  const step = back ? found.back : found.forward;
  const open = found.isAhead && step !== undefined ? undefined : all.find(({ isAhead }) => isAhead);
  if (open) throw new Error(`${open.name}: ${open.now}. Apply it first: npm run deploy -- next <stack> ${open.name}`);
  if (step === undefined) throw new Error(`${name}: ${found.now}; there is no step ${back ? "back" : "to take"}`);
  return step;
}

/** As lines of a stack file that somebody would type. */
export const changesText = (changes: readonly Change[]): string =>
  changes
    .map(([path, value]) => `  ${path.join(".")}: ${value === undefined ? "taken out" : JSON.stringify(value)}`)
    .join("\n");

/**
 * Writes a step into the stack file and applies it.
 * @param apply brings the stack up; calls what it is given as soon as something may have changed
 */
export async function takeStep(
  stack: string,
  { changes }: Step,
  apply: (begun: () => void) => Promise<void>,
  file = settingsFile(stack),
): Promise<void> {
  const bytes = readFileSync(file);
  const { text } = decodeYaml(bytes);
  const original = bytes.includes("\r\n") ? text.replaceAll("\n", "\r\n") : text;
  const project = projectName();
  const edited = editStackFile(original, project, changes);
  if (!saysOnly(original, edited, project, changes)) {
    throw new Error(`${file} can't be edited; write this into it, and run \`up\`:\n${changesText(changes)}`);
  }
  writeFileSync(file, edited);
  const progress = { hasBegun: false };
  try {
    // What the file says then may be refused: by a rule of the settings, at once.
    stackSettings(stack, { file });
    await apply(() => {
      progress.hasBegun = true;
    });
  } catch (error) {
    // Whoever has edited the file meanwhile keeps it.
    if (!progress.hasBegun && readFileSync(file, "utf8") === edited) writeFileSync(file, bytes);
    throw error;
  }
}
