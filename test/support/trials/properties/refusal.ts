/** Checks that a refused deployment, a preview and an edit of the stack file change nothing. */
import { isDeepStrictEqual } from "node:util";
import { hasEnded, keyOf, listChanges, listKind } from "../observations/snapshot.ts";
import type { PropertyCheck } from "./property.ts";

const CRASH = /^.*\b(?:TypeError|ReferenceError|RangeError|ObjectGenerationError)\b.*$/m;
/** The repair's runs write this ConfigMap at any time. */
const REPAIR_REPORT = /^ConfigMap .*\/kafka-restore-objects/;

export const checkRefusal: PropertyCheck = ({ step, deployment, before, after }, trial) => {
  const crash = CRASH.exec(deployment?.result.output ?? "");
  if (crash) return [`The command crashed instead of explaining a refusal: ${crash[0].trim()}`];
  if (deployment?.end !== "refused" && !["approve", "edit", "revert", "window"].includes(step.kind)) return [];
  const changes = [...listChanges(before.snapshot, after.snapshot)].filter(
    ([key]) => !trial.mayBeRepaired(key) && !REPAIR_REPORT.test(key),
  );
  const [old, current] = [before.kafka.state, after.kafka.state];
  // A scheduled run of the drift check may undo a manual change in Kafka.
  const hasDriftRun = listKind(after.snapshot, "Job").some(
    (job) =>
      job.metadata.name.includes("-drift-") && !hasEnded(before.snapshot.get(keyOf(job)) ?? { ...job, status: {} }),
  );
  return [
    ...changes.map(([, change]) => `Nothing was deployed, but ${change}.`),
    ...(old && current && !hasDriftRun && !isDeepStrictEqual(old, current)
      ? ["Nothing was deployed, but Kafka's topics or users changed."]
      : []),
    // A step is written into the file once it is confirmed, and another deployment can still come in between.
    ...(deployment?.hasEditedFile && !deployment.hadFault
      ? ["The deployment was refused, but it has edited the stack file."]
      : []),
  ];
};
