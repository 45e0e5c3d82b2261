/** Describes manual changes and missing objects, for the plan and as warnings. */
import type { SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import { type FieldConflict, isInPodTemplate } from "../../apiServer/fieldConflicts.ts";
import { MANUAL_CHANGE_RULES } from "../../settings/rules/inCluster.ts";
import type { ManualChange, ObjectReference } from "./types.ts";

const [CHANGED_BY_HAND, NOT_CHECKED, , OBJECTS_MISSING] = MANUAL_CHANGE_RULES;
const MAX_VALUE_LENGTH = 60;
const ON_ALL_PODS = " and deploy with --now, or first give it to a pod of every StatefulSet that uses the setting";
export const RESTART_OUTDATED_COMMAND = `\`${commandLine("restart <stack> --outdated")}\``;

/**
 * What the deployment does to a manual change.
 * - `drained`: it removes the nodes that were added by hand.
 * - `started`: it starts the nodes that were stopped by hand.
 * - `restarted`: it updates the nodes' StatefulSet and restarts the pods.
 * - `deferred`: it may update the nodes' StatefulSet, but restarts no pod.
 * - `waiting`: like `deferred`, but the stack file has another pod template, which waits for a maintenance window.
 * - `unknown`: that depends on whether Pulumi updates the object.
 */
export type ManualChangeOutcome = "drained" | "started" | "restarted" | "deferred" | "waiting" | "unknown";

const undoVerb = ({ found, wanted }: FieldConflict): ManualChange["effect"] =>
  wanted === undefined ? "removes" : found === undefined ? "restores" : "overwrites";

function describeEffect(conflict: FieldConflict, outcome: ManualChangeOutcome): string {
  if (outcome === "drained") return "this deployment drains the extra nodes and then removes them";
  if (outcome === "started") return "this deployment starts the stopped nodes again and waits for them";
  const restart =
    outcome === "waiting" ? "they restart in the maintenance window" : `you run ${RESTART_OUTDATED_COMMAND}`;
  const pods =
    outcome === "deferred" || outcome === "waiting"
      ? `, but pods that have the change keep it until ${restart}`
      : ", which restarts its pods";
  const isResumed = conflict.path === "spec.suspend" && conflict.wanted === false;
  const effect = isResumed
    ? "resumes the CronJob"
    : `${undoVerb(conflict)} the field${isInPodTemplate(conflict) ? pods : ""}`;
  if (outcome === "restarted" && isInPodTemplate(conflict)) return `this deployment ${undoVerb(conflict)} the field`;
  // A refresh compares only the fields that the program specifies.
  return conflict.wanted === undefined
    ? `any update of this object ${effect}`
    : `\`up --refresh\`, or any update of this object, ${effect}`;
}

/** Describes a manual change twice: as data for the plan, and as a warning for users of plain `pulumi`. */
export function describeManualChange(
  object: ObjectReference & Pick<ManualChange, "title">,
  conflict: FieldConflict,
  outcome: ManualChangeOutcome,
): { readonly change: ManualChange; readonly warning: SettingsProblem } {
  const warning = manualChangeWarning(object.title, conflict, outcome);
  const change = {
    ...object,
    path: conflict.path,
    effect: undoVerb(conflict),
    description: warning.message,
    keepsPods: outcome === "deferred" && isInPodTemplate(conflict),
  };
  return { change, warning };
}

/** @param title the kind and name of the object, and its namespace unless that is the platform's */
export function manualChangeWarning(
  title: string,
  conflict: FieldConflict,
  outcome: ManualChangeOutcome,
): SettingsProblem & { readonly message: string } {
  const { path, manager = "Somebody", found, wanted } = conflict;
  const [foundText, wantedText] = [found, wanted].map((value) =>
    title.startsWith("Secret ") ? undefined : displayValue(path, value),
  );
  const author = conflict.manager === undefined ? "" : ` (set by ${manager})`;
  // While a change waits, the object was compared with the deployed settings, and the stack file may have another value.
  const isWaiting = outcome === "waiting" && isInPodTemplate(conflict);
  const source = isWaiting ? "the last deployment" : "the stack file";
  const problem = {
    rule: CHANGED_BY_HAND.id,
    severity: "warning",
    path: `${title}, ${path}`,
    expected: wanted === undefined ? "no such field" : (wantedText ?? `the value from ${source}`),
    remedy: `to keep the change, make it in the stack file${isWaiting ? ON_ALL_PODS : ""}; otherwise ${describeEffect(conflict, outcome)}`,
  } as const;
  if (found === undefined)
    return { ...problem, message: `${manager} removed ${path} from ${title}.`, found: "no such field" };
  if (wanted === undefined)
    return { ...problem, message: `${manager} added ${path} to ${title}.`, found: (foundText ?? "a value") + author };
  const value = foundText ?? "another value";
  const difference = wantedText === undefined ? "" : `, but ${source} specifies ${wantedText}`;
  return { ...problem, message: `${manager} set ${path} of ${title} to ${value}${difference}.`, found: value + author };
}

/**
 * Formats a value for a warning. Returns undefined if the value is long or comes from a field that may contain a
 * password.
 */
function displayValue(path: string, value: unknown): string | undefined {
  if (value === undefined || typeof value === "object" || /^(binaryD|d)ata\b|\.env\[/.test(path)) return undefined;
  const text = JSON.stringify(value);
  return text.length <= MAX_VALUE_LENGTH ? text : undefined;
}

export const lookupFailedWarning = (reason: string): SettingsProblem => ({
  rule: NOT_CHECKED.id,
  severity: "warning",
  message: `The running objects could not be listed (${reason}), so changes that were made by hand are not shown.`,
  path: "kubernetes",
  found: `no list of the running objects (${reason})`,
  expected: "an answer from the API server",
  remedy:
    "check the kubeconfig and its context; until then, an update can undo a manual change without notice, or fail with a conflict",
});

export function missingObjectWarning(objects: readonly ObjectReference[]): SettingsProblem {
  const titles = objects.map(({ kind, name, namespace }) =>
    namespace === undefined ? `${kind} ${name}` : `${kind} ${name} in namespace ${namespace}`,
  );
  const pronoun = objects.length === 1 ? "it" : "them";
  return {
    rule: OBJECTS_MISSING.id,
    severity: "warning",
    message: `The cluster no longer has ${summarizeList(titles)}.`,
    path: "kubernetes",
    found: objects.length === 1 ? "a missing object" : `${objects.length} missing objects`,
    expected: "every object in Pulumi's state",
    remedy: `unless the plan recreates ${pronoun}, deploy with \`--refresh\`; otherwise an update of a missing object fails`,
  };
}
