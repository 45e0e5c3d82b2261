/** Warns about pods of brokers, controllers and ZooKeeper that are down, or that stay outdated after the deployment. */
import type { V1Pod } from "@kubernetes/client-node";
import { describePodSets } from "../../../components/podTemplates.ts";
import { type PodJson, readPodStatus } from "../../../components/rollout/job/restart/nodePod.ts";
import { isPodOutdated } from "../../../components/rollout/job/restart/revision.ts";
import { RESTART_RUNBOOK } from "../../../components/rollout/job/restart/runbook.ts";
import type { Settings } from "../../../components/settings.ts";
import type { SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { printable, summarizeList } from "../../../kafka/values/messageText.ts";
import { redactLikelySecrets } from "../../../kafka/values/redaction.ts";
import { MANUAL_CHANGE_RULES } from "../../settings/rules/inCluster.ts";
import { planPodChangesIfKnown } from "../interruptedPods.ts";
import type { LiveKubernetesObject } from "../manualEdits/objects.ts";
import { RESTART_OUTDATED_COMMAND } from "../manualEdits/warnings.ts";
import { listStoppedNodeSets } from "../podWork.ts";
import type { PreviousUpdate } from "../read.ts";
import { type LiveStatefulSet, listLiveStatefulSets } from "./sets.ts";

const [, , PODS_OUTDATED] = MANUAL_CHANGE_RULES;
/** A pod without a visible fault may only be restarting. */
const DOWN_AFTER_MS = 60_000;
const STOPPED_BY_HAND = "was stopped by a manual scale-down, and this deployment starts it again";

const findPod = ({ pods }: LiveStatefulSet, name: string): V1Pod | undefined =>
  pods.find(({ metadata }) => metadata?.name === name);

const podNames = (set: string, replicas = 0): string[] =>
  Array.from({ length: replicas }, (_, ordinal) => `${set}-${ordinal}`);

/**
 * Returns a warning for each StatefulSet with outdated pods that the deployment neither restarts nor removes.
 * @param waitingSets the StatefulSets whose pods restart in the next maintenance window anyway
 */
export function findOutdatedPodWarnings(
  previous: PreviousUpdate,
  settings: Settings,
  live: readonly LiveKubernetesObject[],
  waitingSets: readonly string[] = [],
): SettingsProblem[] {
  const outdated = listLiveStatefulSets(live).flatMap((set) => {
    const replicas = describePodSets(settings).find(({ name }) => name === set.name)?.replicas;
    const pods = podNames(set.name, replicas).filter((name) => {
      const pod = findPod(set, name);
      return pod !== undefined && !pod.metadata?.deletionTimestamp && isPodOutdated(pod, set.status?.updateRevision);
    });
    return set.isObserved && pods.length > 0 && !waitingSets.includes(set.name) ? [{ name: set.name, pods }] : [];
  });
  // This ignores what the pods run, because they also stop being outdated if the StatefulSet gets their template back.
  const changes = outdated.length > 0 ? planPodChangesIfKnown(previous, settings) : undefined;
  return outdated
    .filter(({ name }) => changes?.find((change) => change.name === name)?.restart === false)
    .map(({ name, pods }): SettingsProblem => {
      const [verb, object] = pods.length === 1 ? ["has", "it"] : ["have", "them"];
      return {
        rule: PODS_OUTDATED.id,
        severity: "warning",
        message: `${summarizeList(pods)} ${verb} another pod template than StatefulSet ${name}, and this deployment does not restart ${object}.`,
        path: `StatefulSet ${name}`,
        found: `outdated pods (${pods.join(", ")})`,
        expected: "pods with the template of their StatefulSet",
        remedy: `to restart ${object}, run ${RESTART_OUTDATED_COMMAND} after the deployment`,
      };
    });
}

/** Returns the end of a sentence about the pod, or undefined if the pod is not down. */
function describeDownPod(set: LiveStatefulSet, name: string): string | undefined {
  const pod = findPod(set, name);
  // The counts differ if the account may not list pods.
  if (pod === undefined) return set.pods.length === set.status?.replicas ? "does not exist" : undefined;
  // The Jobs read pods as JSON, whereas the Kubernetes client turns times into dates.
  const { isReady, fault, condition, unreadySince } = readPodStatus(JSON.parse(JSON.stringify(pod)) as PodJson);
  const isDown = !isReady && (fault !== undefined || Date.now() - (unreadySince ?? Date.now()) >= DOWN_AFTER_MS);
  return isDown ? printable(redactLikelySecrets(condition)).replace(/\.$/, "") : undefined;
}

/** Returns one warning that lists the pods that are down, or none. */
export function formatDownPodWarnings(
  previous: PreviousUpdate,
  settings: Settings,
  live: readonly LiveKubernetesObject[],
): string[] {
  const stopped = listStoppedNodeSets(previous, settings, live);
  const lines = listLiveStatefulSets(live)
    .filter(({ name, isObserved }) => isObserved && describePodSets(settings).some((set) => set.name === name))
    .flatMap((set) => {
      const { replicas: size = 0 } = set.spec ?? {};
      const { expected = size } = stopped.find(({ name }) => name === set.name) ?? {};
      return podNames(set.name, expected).flatMap((name, ordinal) => {
        const condition = ordinal < size ? describeDownPod(set, name) : STOPPED_BY_HAND;
        return condition === undefined ? [] : [`  ${name} ${condition}.`];
      });
    });
  if (lines.length === 0) return [];
  const subject = lines.length === 1 ? "A pod is" : `${lines.length} pods are`;
  const title = `${subject} down, which can make a restart or the removal of brokers fail.`;
  return [[title, ...lines, `  See ${RESTART_RUNBOOK}`].join("\n")];
}
