/** Asks the API server what the Job or workload of a running step is doing. */

import type { V1Pod } from "@kubernetes/client-node";
import { formatLabelSelector, platformPodSelector } from "../../components/shared/labels.ts";
import { toTextLog } from "../../components/shared/logs/textLog.ts";
import type { KubernetesClient } from "../../stacks/apiServer/client.ts";
import { findAgentContainer } from "../cluster/logs/agentContainer.ts";
import type { Activity } from "../engine/results.ts";
import { describeDeploymentRollout, describeStatefulSetRollout, parseJobActivity } from "./activity.ts";
import type { WatchedWorkload } from "./activityWatch.ts";
import { describeRestartJob, readRestartJobSets } from "./restartActivity.ts";

/** @param clean removes secrets from a Job's log */
export async function readWorkloadActivity(
  { core, apps }: Pick<KubernetesClient, "core" | "apps">,
  { kind, namespace, name, restarting }: WatchedWorkload,
  clean: (text: string) => string,
): Promise<Activity> {
  const query = (labels: Readonly<Record<string, string>>) => ({
    namespace,
    labelSelector: formatLabelSelector(platformPodSelector(labels)),
  });
  const listPods = async (labels: Readonly<Record<string, string>>): Promise<V1Pod[]> =>
    (await core.listNamespacedPod(query(labels))).items;
  if (kind === "Deployment") return describeDeploymentRollout(await apps.readNamespacedDeployment({ namespace, name }));
  if (kind === "StatefulSet") {
    const set = await apps.readNamespacedStatefulSet({ namespace, name });
    const pods = await listPods(set.spec?.selector.matchLabels ?? {});
    const owned = pods.filter(({ metadata }) =>
      metadata?.ownerReferences?.some(({ uid }) => uid === set.metadata?.uid),
    );
    return describeStatefulSetRollout(set, owned, restarting);
  }
  const pod = (await listPods({ "job-name": name })).find(({ status }) => status?.phase === "Running");
  const [podName, container] = [pod?.metadata?.name, pod && findAgentContainer(pod)];
  if (podName === undefined || container === undefined) return {};
  const readLog = async (range: { readonly tailLines?: number } = {}): Promise<string> =>
    clean(toTextLog(await core.readNamespacedPodLog({ namespace, name: podName, container, ...range })));
  const sets = readRestartJobSets(pod?.spec);
  if (sets.length === 0) return parseJobActivity(await readLog({ tailLines: 1 }));
  const [log, { items: statefulSets }, pods] = await Promise.all([
    readLog().catch(() => undefined),
    apps.listNamespacedStatefulSet(query({})),
    listPods({}),
  ]);
  return describeRestartJob({ sets, statefulSets, pods, log });
}
