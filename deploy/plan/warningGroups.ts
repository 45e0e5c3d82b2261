/**
 * Sorts a plan's warnings for an approver. A stack repeats its warnings about settings in every plan, and they would
 * otherwise bury a warning about the change itself.
 */
import { groupBy } from "../../kafka/values/lists.ts";
import { CONTEXT_RULE_ID } from "../../stacks/ownership/fixedContext.ts";
import { SETTINGS_RULES } from "../../stacks/settings/rules/index.ts";
import { isLossNotice } from "../../stacks/state/noticeText.ts";
import type { OperationResult } from "../engine/results.ts";

export interface WarningGroups {
  /** The lines of the warnings about the change, the cluster or a changed setting. */
  readonly aboutChange: readonly string[];
  readonly aboutUnchangedSettings: readonly string[];
}

/** Matches the second line of `formatProblemBlock`. A quoted key may contain spaces. */
const RULE_AND_PATH = /^.*\n\s*\[([a-z][a-z\d.-]*)\] ((?:[^\s"]|"(?:[^"\\]|\\.)*")+)/;
const CHANGED_PATH = /^(?:[^\s"]|"(?:[^"\\]|\\.)*")+(?=: )/;

/** Returns a path and the paths of the settings that contain it. */
const withParents = (path: string): string[] => [...path.matchAll(/[.[]|$/g)].map(({ index }) => path.slice(0, index));

/** Prints a sentence that several warnings share only once, followed by the details of each warning. */
function toLines(warnings: readonly string[]): string[] {
  const bySentence = groupBy(
    warnings.map((warning) => warning.split(/\n\s*/)),
    ([sentence = ""]) => sentence,
  );
  return [...bySentence].flatMap(([sentence, group]) => [
    sentence,
    ...group.flatMap(([, ...details]) => details.map((line) => `  ${line}`)),
  ]);
}

export function groupWarnings({ warnings, settingsPlan = [], steps }: OperationResult): WarningGroups {
  const isNewStack = steps.some(({ op, type }) => op === "create" && type === "pulumi:pulumi:Stack");
  const changed = new Set(settingsPlan.flatMap((line) => CHANGED_PATH.exec(line)?.[0] ?? []));
  const changedOrAbove = new Set([...changed].flatMap(withParents));
  const isAboutUnchangedSetting = (warning: string): boolean => {
    const [, rule, path = ""] = RULE_AND_PATH.exec(warning) ?? [];
    if (isNewStack || !(rule === CONTEXT_RULE_ID || SETTINGS_RULES.some(({ id }) => id === rule))) return false;
    return !changedOrAbove.has(path) && !withParents(path).some((parent) => changed.has(parent));
  };
  const texts = [...new Set(warnings.map(({ text }) => text))].filter((text) => !isLossNotice(text));
  return {
    aboutChange: toLines(texts.filter((text) => !isAboutUnchangedSetting(text))),
    aboutUnchangedSettings: toLines(texts.filter(isAboutUnchangedSetting)),
  };
}
