/** Keeps a deployment that started in a maintenance window from beginning its restart after that window has closed. */
import type { V1Job } from "@kubernetes/client-node";
import { isWindowOpen, type Maintenance } from "../../../maintenance/windows.ts";
import type { KubernetesObjectJson } from "../../../shared/runtime/apiObjects.ts";
import { type ApiServerClient, responseBodyOrThrow } from "../../../shared/runtime/apiServer.ts";
import { restartJobName } from "../../names.ts";
import type { PodJson } from "./nodePod.ts";
import { findPods, type NodeGroup, type RestartWindow } from "./target.ts";

export interface RestartWindowInput {
  readonly maintenance: Maintenance;
  /** The pods that the deployment restarts in this Job's role and in the roles before it, without the pods that it adds. */
  readonly roles: readonly Pick<NodeGroup, "role" | "sets">[];
}

type Job = KubernetesObjectJson<V1Job, "name" | "creationTimestamp">;

/**
 * Whether a pod is stopping, is gone, or was created after the restart Job of its role. This also shows what the Job of an
 * earlier role has done, or a pod of this Job that was evicted. A pod that was lost by accident counts too, as it does in
 * stacks/maintenance/begunRestart.ts, because the next deployment would finish the restart at any time.
 */
async function hasReplacedPod(api: ApiServerClient, roles: RestartWindowInput["roles"]): Promise<boolean> {
  const answer = await api.send<{ items: Job[] }>("GET", { api: "apis/batch/v1", plural: "jobs", metadataOnly: true });
  const jobs = responseBodyOrThrow(answer, "Jobs").items.map(({ metadata }) => metadata);
  for (const { role, sets } of roles) {
    const times = jobs.flatMap((job) => (job.name.startsWith(`${restartJobName(role)}-`) ? job.creationTimestamp : []));
    const since = times.sort().at(-1);
    const isReplaced = (pod: PodJson | undefined): boolean =>
      pod === undefined ||
      pod.metadata.deletionTimestamp !== undefined ||
      (since !== undefined && (pod.metadata.creationTimestamp ?? "") >= since);
    if ((await findPods(api, sets)).some(({ pod }) => isReplaced(pod))) return true;
  }
  return false;
}

export function createRestartWindow(api: ApiServerClient, { maintenance, roles }: RestartWindowInput): RestartWindow {
  let hasStoppedPod = false;
  /** It is read only once, because a pod that is down and is replaced after the window must not begin the restart. */
  let hadBegunAtClose: boolean | undefined;
  return {
    noteStop: () => {
      hasStoppedPod = true;
    },
    isMissed: async () => {
      if (hasStoppedPod || isWindowOpen(maintenance, new Date(Date.now()))) return false;
      hadBegunAtClose ??= await hasReplacedPod(api, roles);
      return !hadBegunAtClose;
    },
  };
}
