/**
 * Sorts a plan's warnings for an approver. A stack repeats its warnings about settings in every plan, and they would
 * otherwise bury a warning about the change itself.
 */
import { formatProblemBlock, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import { CONTEXT_RULE_ID } from "../../stacks/ownership/fixedContext.ts";
import { SETTINGS_RULES } from "../../stacks/settings/rules/index.ts";
import type { OperationResult } from "../engine/results.ts";
import { listOtherWarnings } from "./notices.ts";

export interface WarningGroups {
  /** The lines of the warnings about the change, the cluster or a changed setting. */
  readonly aboutChange: readonly string[];
  readonly aboutUnchangedSettings: readonly string[];
}

/** Returns a path and the paths of the settings that contain it. */
const withParents = (path: string): string[] => [...path.matchAll(/[.[]|$/g)].map(({ index }) => path.slice(0, index));

/** Prints a sentence that several warnings share only once, followed by the details of each warning. */
function toLines(warnings: readonly string[]): string[] {
  const bySentence = Map.groupBy(
    warnings.map((warning) => warning.split(/\n\s*/)),
    ([sentence = ""]) => sentence,
  );
  return [...bySentence].flatMap(([sentence, group]) => [
    sentence,
    ...group.flatMap(([, ...details]) => details.map((line) => `  ${line}`)),
  ]);
}

export function groupWarnings(result: OperationResult): WarningGroups {
  const { platformPlans = [], steps } = result;
  const isNewStack = steps.some(({ op, type }) => op === "create" && type === "pulumi:pulumi:Stack");
  const standing = platformPlans.flatMap(({ settings, warnings }) => {
    const changed = new Set(settings.map(({ path }) => path));
    const changedOrAbove = new Set([...changed].flatMap(withParents));
    const isAboutUnchangedSetting = ({ rule, path }: SettingsProblem): boolean =>
      (rule === CONTEXT_RULE_ID || SETTINGS_RULES.some(({ id }) => id === rule)) &&
      !changedOrAbove.has(path) &&
      !withParents(path).some((parent) => changed.has(parent));
    return isNewStack ? [] : warnings.filter(isAboutUnchangedSetting);
  });
  const standingTexts = new Set(standing.map(formatProblemBlock));
  const texts = listOtherWarnings(result);
  return {
    aboutChange: toLines(texts.filter((text) => !standingTexts.has(text))),
    aboutUnchangedSettings: toLines(texts.filter((text) => standingTexts.has(text))),
  };
}
