/** Plays the restart Jobs, because Kubernetes replaces no pod of a StatefulSet with the strategy `OnDelete`. */
import type { V1StatefulSet } from "@kubernetes/client-node";
import { restartOutdatedCommand } from "../../../components/rollout/job/index.ts";
import type { RestartOutdatedInput } from "../../../components/rollout/job/inputs.ts";
import { readPodStatus } from "../../../components/rollout/job/restart/nodePod.ts";
import type { DeployedNodeSet } from "../../../components/rollout/job/restart/outdated.ts";
import { isPodOutdated } from "../../../components/rollout/job/restart/revision.ts";
import { listPodRefs } from "../../../components/rollout/job/restart/target.ts";
import type { KubernetesObjectJson } from "../../../components/shared/runtime/apiObjects.ts";
import { type ApiClient, ignoreStatus, waitUntil } from "./apiClient.ts";

type NodePodJson = NonNullable<Parameters<typeof readPodStatus>[0]>;

/** Returns the StatefulSets that a container restarts, or undefined if it runs another command. */
export function readRestartedSets(command: readonly string[] = []): readonly DeployedNodeSet[] | undefined {
  const [, , name, input = ""] = command;
  return name === restartOutdatedCommand.name ? (JSON.parse(input) as RestartOutdatedInput).sets : undefined;
}

async function readUpdateRevision(api: ApiClient, namespace: string, name: string): Promise<string | undefined> {
  const { metadata, status } = await api.get<KubernetesObjectJson<V1StatefulSet, "generation">>(
    `/apis/apps/v1/namespaces/${namespace}/statefulsets/${name}`,
  );
  return status?.observedGeneration === metadata.generation ? status.updateRevision : undefined;
}

/** Replaces the outdated pods one at a time, and waits until the replaced and the added pods are Ready. */
export async function restartOutdatedPods(
  api: ApiClient,
  namespace: string,
  sets: readonly DeployedNodeSet[],
  beforeEachAttempt?: () => Promise<void>,
): Promise<void> {
  for (const { name, set, ordinal } of listPodRefs(sets)) {
    if (set.restart === "none" && ordinal < set.existing) continue;
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
    await waitUntil(`${name} to be Ready with the current template`, async () => {
      await beforeEachAttempt?.();
      const revision = await readUpdateRevision(api, namespace, set.name);
      const pod = await api.get<NodePodJson>(path).catch(ignoreStatus(404));
      if (revision === undefined || pod === undefined) return false;
      if (!isPodOutdated(pod, revision)) return readPodStatus(pod).isReady;
      await api.delete(path);
      return false;
    });
  }
}
