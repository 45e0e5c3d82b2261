/**
 * Keeps a Job within the plan that the user confirmed. The Job that plans reports its effects, and the command line
 * passes them to the Job that makes the change.
 *
 * An effect describes one thing that a plan overwrites, blocks or gives up, in words that can follow "the plan would".
 * It must not contain a value that changes with normal traffic, such as a current offset or a number of records.
 */
import { createHash } from "node:crypto";
import { Option } from "commander";
import { printable } from "../../../kafka/values/messageText.ts";

export interface ConfirmedEffectsOption {
  /** The digests of the confirmed effects. It is undefined if the user accepted any plan in advance with `--yes`. */
  readonly confirmed?: readonly string[] | undefined;
}

const FLAG_PREFIX = "--confirmed=";
/** Linux limits a single argument to 128 KiB. */
const DIGESTS_PER_ARGUMENT = 10_000;
const MAX_EFFECTS_SHOWN = 20;

export const PLAN_CHANGED_MESSAGE =
  "the plan has changed since you confirmed it, so nothing was changed. To review the new plan, run the same command again";

/** Digests keep the Job small, and contain no `$`, which Kubernetes would expand. */
const digestEffect = (effect: string): string => createHash("sha256").update(effect).digest("base64url").slice(0, 10);

export const confirmedEffectsFlag = (): Option =>
  new Option("--confirmed <digests>", "refuse a plan that has any other effects than these; repeatable").argParser(
    (text: string, previous: string[] | undefined) => [...(previous ?? []), ...text.split(",")],
  );

/** Returns at least one argument, because a Job without the flag accepts any plan. */
export function confirmedEffectsArgs(effects: readonly string[]): string[] {
  const digests = effects.map(digestEffect);
  const args: string[] = [];
  do args.push(`${FLAG_PREFIX}${digests.splice(0, DIGESTS_PER_ARGUMENT).join(",")}`);
  while (digests.length > 0);
  return args;
}

export const isConfirmedEffectsArg = (arg: string): boolean => arg.startsWith(FLAG_PREFIX);

/** Returns the reasons to refuse a plan, or an empty list if the user has confirmed all its effects. */
export function describeUnconfirmedEffects(
  effects: readonly string[],
  confirmed: ConfirmedEffectsOption["confirmed"],
): string[] {
  if (confirmed === undefined) return [];
  const known = new Set(confirmed);
  const added = effects.filter((effect) => !known.has(digestEffect(effect)));
  if (added.length === 0) return [];
  return [
    ...added.slice(0, MAX_EFFECTS_SHOWN).map((effect) => `the plan would now also ${printable(effect)}`),
    ...(added.length > MAX_EFFECTS_SHOWN ? [`and ${added.length - MAX_EFFECTS_SHOWN} more`] : []),
    PLAN_CHANGED_MESSAGE,
  ];
}
