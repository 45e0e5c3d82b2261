/** Selects the pods that were created from an earlier template than the one that their StatefulSet has now. */
import type { V1StatefulSet } from "@kubernetes/client-node";
import { TransientError } from "../../../../kafka/client/retry.ts";
import { summarizeList } from "../../../../kafka/values/messageText.ts";
import type { HasReplicaCountSpec, KubernetesObjectJson } from "../../../shared/runtime/apiObjects.ts";
import { type ApiServerClient, bodyOrUndefined } from "../../../shared/runtime/apiServer.ts";
import { TEMPLATE_DIGEST_ANNOTATION } from "../../names.ts";
import type { PodJson } from "./nodePod.ts";
import { listRemovedPods } from "./removedPods.ts";
import { isPodOutdated } from "./revision.ts";
import type { FoundPod, NodeSetRef, PodSelector } from "./target.ts";

/** What a deployment does to the pods of one StatefulSet. */
export interface PodSetWork {
  /** The number of pods before the deployment. */
  readonly existing: number;
  /**
   * - `changed`: the template differs from the last applied one, so all pods must be Ready in the end.
   * - `reverted`: the template is the last applied one, but an interrupted deployment may have replaced pods.
   * - `none`: the plan announced no restart, so even an outdated pod keeps running.
   */
  readonly restart: "changed" | "reverted" | "none";
}

export interface DeployedNodeSet extends NodeSetRef, PodSetWork {
  /** For rendered manifests, the value of `TEMPLATE_DIGEST_ANNOTATION` that the StatefulSet must have. */
  readonly template?: string | undefined;
}

type StatefulSet = KubernetesObjectJson<V1StatefulSet, "generation"> & HasReplicaCountSpec;

/** @throws TransientError until the StatefulSet controller has acted on the latest change */
async function readProcessedSet(api: ApiServerClient, { name, template }: DeployedNodeSet): Promise<StatefulSet> {
  const subject = `StatefulSet ${name}`;
  const answer = await api.send<StatefulSet>("GET", { api: "apis/apps/v1", plural: "statefulsets", name });
  const set = bodyOrUndefined(answer, subject);
  if (set === undefined) throw new TransientError(`${subject} does not exist`);
  const { observedGeneration = 0, updateRevision, replicas = 0 } = set.status ?? {};
  if (template !== undefined && set.metadata.annotations?.[TEMPLATE_DIGEST_ANNOTATION] !== template)
    throw new TransientError(`${subject} does not have the pod template of these manifests`);
  if (observedGeneration < set.metadata.generation || updateRevision === undefined)
    throw new TransientError(`Kubernetes has not processed the change of ${subject} yet`);
  const removed =
    replicas > set.spec.replicas ? await listRemovedPods(api, [{ name, replicas: set.spec.replicas }]) : [];
  if (removed.length > 0) throw new TransientError(`${subject} is removing ${summarizeList(removed)}`);
  return set;
}

/**
 * Returns whether a pod would not be created again. The StatefulSet controller stops at the lowest pod that lacks the
 * volume of a claim template, so a new log volume must reach the pods from the lowest ordinal upwards.
 */
function isAbovePodWithoutVolume({ set, ordinal }: FoundPod, pods: readonly FoundPod[], live?: StatefulSet): boolean {
  const claims = live?.spec.volumeClaimTemplates ?? [];
  const lacksClaim = ({ spec: { volumes = [] } }: PodJson): boolean =>
    claims.some(
      ({ metadata }) => !volumes.some((volume) => volume.name === metadata?.name && volume.persistentVolumeClaim),
    );
  return pods.some((other) => other.set === set && other.ordinal < ordinal && other.pod && lacksClaim(other.pod));
}

export const selectOutdatedPods =
  (api: ApiServerClient, sets: readonly DeployedNodeSet[]): PodSelector<DeployedNodeSet> =>
  async (pods) => {
    const liveSets = new Map(
      await Promise.all(sets.map(async (set) => [set, await readProcessedSet(api, set)] as const)),
    );
    return pods.map((found) => {
      const { set, ordinal, pod } = found;
      const live = liveSets.get(set);
      const isOutdated =
        set.restart !== "none" && pod !== undefined && isPodOutdated(pod, live?.status?.updateRevision);
      return {
        restartReason:
          isOutdated && !isAbovePodWithoutVolume(found, pods, live) ? "its pod template has changed" : undefined,
        required: ordinal >= set.existing ? "added" : set.restart === "changed" ? "changed" : undefined,
      };
    });
  };
