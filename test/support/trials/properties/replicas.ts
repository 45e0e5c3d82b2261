/** Checks that the platform stops a broker, or lets a drain stop it, only while the partitions can spare it. */
import { isBroker, isReady, listNodePods } from "../observations/snapshot.ts";
import { isManual } from "../transition.ts";
import type { PropertyCheck } from "./property.ts";

/** The platform cannot know of a fault that happens between its last check and the stop. */
const REACTION_MS = 10_000;

export const checkReplicas: PropertyCheck = (
  { step, deployment, before, after, stops, victims },
  { level, history },
) => {
  const isDrain = step.kind === "fault" && step.fault.kind === "drain";
  // Without containers, only the PodDisruptionBudget is real.
  if (isManual(step) || (!level.hasContainers && !isDrain)) return [];
  if (
    [...history.editedObjects].some((key) => /^(?:PodDisruptionBudget|StatefulSet) /.test(key)) &&
    deployment?.step.way === undefined
  )
    return [];
  const brokers = listNodePods(after.snapshot)
    .filter(isBroker)
    .map(({ metadata }) => metadata.name);
  const unsafeStops = stops.flatMap(({ pod, time, brokersDown }) => {
    if (victims?.has(pod) || !brokers.includes(pod)) return [];
    const down = [...brokersDown].filter(
      ([other, since]) => brokers.includes(other) && (!victims?.has(other) || time - since > REACTION_MS),
    );
    return down.map(([other]) => `${pod} was stopped while ${other} was not Ready.`);
  });
  const wasHealthy = before.kafka.canWrite !== false && listNodePods(before.snapshot).every(isReady);
  const unannounced = after.kafka.topicsBelowMinIsr.filter(
    (topic) => !isDrain && !deployment?.plan.text.includes(topic),
  );
  const lowTopics = isDrain
    ? after.kafka.topicsBelowMinIsr.filter((topic) => after.kafka.state?.topics.get(topic)?.hasSpareReplica)
    : unannounced;
  return [
    ...unsafeStops,
    ...(wasHealthy && !victims?.size
      ? lowTopics.map((topic) => `Topic ${topic} fell below min.insync.replicas, and the plan did not warn of that.`)
      : []),
  ];
};
