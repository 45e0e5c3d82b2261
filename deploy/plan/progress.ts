/** An operation's events and results as text for people. */
import type { OpMap } from "@pulumi/pulumi/automation/stack.js";
import { STORED_OUTPUTS } from "../../stacks/lastUp/read.ts";
import type { DeployEvent, OperationResult, Outputs, Step } from "../engine/results.ts";
import { lossLines, withoutLosses } from "./notices.ts";

/** What a step does, during and after it. */
export const DOING: Readonly<Record<string, readonly [during: string, after: string]>> = {
  create: ["creating", "created"],
  update: ["updating", "updated"],
  delete: ["deleting", "deleted"],
  replace: ["replacing", "replaced"],
  "create-replacement": ["creating", "created"],
  "delete-replaced": ["deleting", "deleted"],
  refresh: ["reading", "read"],
  // It only leaves the state: the object stays in the cluster.
  discard: ["keeping", "kept"],
};

/** `StatefulSet kafka` for `kubernetes:apps/v1:StatefulSet` `kafka`. */
export function label({ type, name }: Pick<Step, "type" | "name">): string {
  return `${type.slice(type.lastIndexOf(":") + 1)} ${name}`;
}

/** Whether it only groups others: they are shown, it need not be. */
export function isComponent({ type }: Pick<Step, "type">): boolean {
  return type.startsWith("kafka:") || type.startsWith("pulumi:");
}

/** One finished or noteworthy event as a line; undefined for what is only worth a live status. */
export function line(event: DeployEvent): string | undefined {
  switch (event.kind) {
    case "done":
      if (isComponent(event.step)) return undefined;
      return `${DOING[event.step.op]?.[1] ?? event.step.op} ${label(event.step)} (${event.seconds.toFixed(1)} s)`;
    case "failed":
      return `FAILED ${label(event.step)} (${event.seconds.toFixed(1)} s)`;
    case "message":
      return event.message.severity === "warning" ? `warning: ${event.message.text}` : undefined;
    default:
      return undefined;
  }
}

/** `2 created, 1 updated, 40 unchanged`. */
export function counts(changes: OpMap, planned: boolean): string {
  const words: Readonly<Record<string, string>> = {
    same: "unchanged",
    replace: planned ? "to replace" : "replaced",
    ...(planned ? { discard: "to keep" } : {}),
  };
  const part = (op: string): string => words[op] ?? (planned ? `to ${op}` : (DOING[op]?.[1] ?? op));
  const parts = Object.entries(changes).map(([op, count]) => `${count} ${part(op)}`);
  return parts.length > 0 ? parts.join(", ") : "nothing to do";
}

const SIGNS: Readonly<Record<string, string>> = { create: "+", update: "~", delete: "-", replace: "±", discard: "-" };

/** A plan: what is lost, warnings, a line a resource that would change, what becomes of topics and pods, the counts. */
export function planText(result: OperationResult): string {
  const lines = result.steps
    .filter((step) => step.op in SIGNS && !isComponent(step))
    .map((step) => {
      const why = step.replaceKeys.length > 0 ? ` (because of ${step.replaceKeys.join(", ")})` : "";
      const diff = step.op === "update" && step.diff.length > 0 ? `: ${step.diff.join(", ")}` : "";
      return `  ${SIGNS[step.op] ?? " "} ${label(step)}${diff}${why}`;
    });
  const rest = withoutLosses(result);
  const lost = lossLines(result);
  const warnings = rest.warnings.map((text) => `  ! ${text}`);
  const part = (title: string, plan: readonly string[]) =>
    plan.length > 0 ? [title, ...plan.map((line) => `  ${line}`)] : [];
  const plans = [
    ...part("Volumes:", result.volumePlan),
    ...part("Topics:", rest.topics),
    ...part("Users:", rest.users),
    ...part("Pods:", result.restartPlan),
  ];
  // Without the empty line, the warnings and resources would look like a part of the last section.
  const first = lost.length > 0 ? [...lost, ""] : [];
  return [...first, ...warnings, ...lines, ...plans, `${counts(result.changes, true)} (${result.seconds} s)`].join(
    "\n",
  );
}

/** What an operation did, after its live progress has said the rest. */
export function doneText({ stack, operation, changes, seconds }: OperationResult): string {
  return `${operation} of stack "${stack}": ${counts(changes, false)} (${seconds} s)`;
}

/** Outputs for people: addresses, without what only the program reads. */
export function outputsText(outputs: Outputs): string {
  const shown = Object.entries(outputs).filter(([name]) => !STORED_OUTPUTS.includes(name));
  return JSON.stringify(Object.fromEntries(shown), null, 2);
}
