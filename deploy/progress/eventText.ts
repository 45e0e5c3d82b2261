/** Formats Pulumi's steps and events under Pulumi's own names, for logs and for `--verbose`. */
import type { OpMap } from "@pulumi/pulumi/automation/stack.js";
import type { DeployEvent, OperationResult, Step } from "../engine/results.ts";

/** The verbs for each step type, while the step runs and after it has finished. */
export const STEP_VERBS: Readonly<Record<string, readonly [during: string, after: string]>> = {
  create: ["creating", "created"],
  update: ["updating", "updated"],
  delete: ["deleting", "deleted"],
  replace: ["replacing", "replaced"],
  "create-replacement": ["creating", "created"],
  "delete-replaced": ["deleting", "deleted"],
  refresh: ["reading", "read"],
  // The resource is only removed from the state, and the object stays in the cluster.
  discard: ["keeping", "kept"],
};

/**
 * Returns a short label, such as `StatefulSet kafka` for the type `kubernetes:apps/v1:StatefulSet` and the name
 * `kafka`.
 */
export function formatStepLabel({ type, name }: Pick<Step, "type" | "name">): string {
  return `${type.slice(type.lastIndexOf(":") + 1)} ${name}`;
}

/** Checks whether a resource only groups other resources. Such steps are hidden, because their children are shown. */
export function isComponentStep({ type }: Pick<Step, "type">): boolean {
  return type.startsWith("kafka:") || type.startsWith("pulumi:");
}

/**
 * Formats a finished step, failure or warning as one line. Returns undefined for events that belong only in the live
 * status.
 */
export function formatDeployEvent(event: DeployEvent): string | undefined {
  switch (event.kind) {
    case "done":
      if (isComponentStep(event.step)) return undefined;
      return `${STEP_VERBS[event.step.op]?.[1] ?? event.step.op} ${formatStepLabel(event.step)} (${event.seconds.toFixed(1)} s)`;
    case "failed":
      return `FAILED ${formatStepLabel(event.step)} (${event.seconds.toFixed(1)} s)`;
    case "message":
      return event.message.severity === "warning" ? `warning: ${event.message.text}` : undefined;
    default:
      return undefined;
  }
}

/** Returns a summary such as `2 created, 1 updated, 40 unchanged`. */
export function formatChangeCounts(changes: OpMap, planned: boolean): string {
  const words: Readonly<Record<string, string>> = {
    same: "unchanged",
    replace: planned ? "to replace" : "replaced",
  };
  const verb = (op: string): string => words[op] ?? (planned ? `to ${op}` : (STEP_VERBS[op]?.[1] ?? op));
  // A discarded resource was only read. It is not counted as kept, because it may be deleted with its namespace.
  const parts = Object.entries(changes)
    .filter(([op]) => op !== "discard")
    .map(([op, count]) => `${count} ${verb(op)}`);
  return parts.length > 0 ? parts.join(", ") : "nothing to do";
}

/** Returns the closing summary of an operation. The live progress has already shown the details. */
export function formatOperationSummary({ stack, operation, changes, seconds }: OperationResult): string {
  return `${operation} of stack "${stack}": ${formatChangeCounts(changes, false)} (${seconds} s)`;
}
