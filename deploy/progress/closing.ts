/** Formats the last lines of a deployment and of a deletion. */

import { isJsonObject } from "../../components/shared/settings/path.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { formatElapsed } from "../../kafka/values/elapsedTime.ts";
import { type Colors, NO_COLORS } from "../colors.ts";
import type { OperationResult, UpResult } from "../engine/results.ts";
import { findUndoneChanges } from "../plan/manualChanges.ts";
import { formatStepObject, kindOfStep } from "./stepWords.ts";

function formatOutdatedPods(result: UpResult, flags: string): string[] {
  const sets = result.steps.filter((step) => findUndoneChanges(result, step).some(({ keepsPods }) => keepsPods));
  if (sets.length === 0) return [];
  const command = commandLine(`restart ${result.stack} --outdated ${flags}`.trimEnd());
  const subject = sets.map(formatStepObject).join(", ");
  return [
    `The manual changes to ${subject} are undone, so pods that have them are now outdated. To restart them, run: ${command}`,
  ];
}

/**
 * Returns a line such as `Done in 9 min. Brokers: kafka.shop.svc:9092`, and a line for each further listener.
 * @param flags the flags that select the stack's cluster, such as `--local`
 */
export function formatDeployClosing(result: UpResult, colors: Colors = NO_COLORS, flags = ""): string {
  const { isUpToDate, seconds, outputs } = result;
  const outcome = isUpToDate ? "Nothing to do." : `Done in ${formatElapsed(seconds)}.`;
  const { bootstrap, externalBrokers: external, listenerBrokers } = outputs;
  return [
    ...formatOutdatedPods(result, flags).map((line) => colors.warning(line)),
    ...(result.pending ?? []).slice(0, 1).map((line) => colors.warning(`A change is ${line}. Run \`up\` again then.`)),
    colors.success(outcome) + (typeof bootstrap === "string" ? ` Brokers: ${bootstrap}` : ""),
    ...(typeof external === "string" ? [`External brokers: ${external}`] : []),
    ...Object.entries(isJsonObject(listenerBrokers) ? listenerBrokers : {}).flatMap(([name, brokers]) =>
      typeof brokers === "string" ? [`Brokers of listener ${name}: ${brokers}`] : [],
    ),
  ].join("\n");
}

/** Reports the deletion, and lists the objects that remain in the cluster. */
export function formatDestroyClosing({ stack, steps, seconds }: OperationResult, colors: Colors = NO_COLORS): string {
  const objects = steps.filter(({ type }) => type.startsWith("kubernetes:"));
  const isKept = ({ op, retained }: (typeof steps)[number]): boolean => op === "discard" || retained === true;
  const deletedNamespaces = objects
    .filter((step) => kindOfStep(step) === "Namespace" && !isKept(step))
    .map(({ namespace }) => namespace);
  // Pulumi also counts an object as kept if Kubernetes deletes it with its namespace.
  const kept = objects.filter(
    (step) => isKept(step) && step.objectName !== undefined && !deletedNamespaces.includes(step.namespace),
  );
  return [
    `${colors.success(`Done in ${formatElapsed(seconds)}.`)} Stack "${stack}" is destroyed.`,
    ...(kept.length > 0 ? [`Kept in the cluster: ${[...new Set(kept.map(formatStepObject))].join(", ")}`] : []),
  ].join("\n");
}
