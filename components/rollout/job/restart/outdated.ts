/** Selects the pods that were created from an earlier template than the one that their StatefulSet has now. */
import type { V1StatefulSet } from "@kubernetes/client-node";
import { TransientError } from "../../../../kafka/client/retry.ts";
import { pluralize } from "../../../../kafka/values/messageText.ts";
import type { HasReplicaCountSpec, KubernetesObjectJson } from "../../../shared/runtime/apiObjects.ts";
import { type ApiServerClient, bodyOrUndefined } from "../../../shared/runtime/apiServer.ts";
import { TEMPLATE_DIGEST_ANNOTATION } from "../../names.ts";
import { isPodOutdated } from "./revision.ts";
import type { NodeSetRef, PodSelector } from "./target.ts";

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
async function readUpdateRevision(api: ApiServerClient, { name, template }: DeployedNodeSet): Promise<string> {
  const subject = `StatefulSet ${name}`;
  const answer = await api.send<StatefulSet>("GET", { api: "apis/apps/v1", plural: "statefulsets", name });
  const set = bodyOrUndefined(answer, subject);
  if (set === undefined) throw new TransientError(`${subject} does not exist`);
  const { observedGeneration = 0, updateRevision, replicas = 0 } = set.status ?? {};
  if (template !== undefined && set.metadata.annotations?.[TEMPLATE_DIGEST_ANNOTATION] !== template)
    throw new TransientError(`${subject} does not have the pod template of these manifests`);
  if (observedGeneration < set.metadata.generation || updateRevision === undefined)
    throw new TransientError(`Kubernetes has not processed the change of ${subject} yet`);
  if (replicas > set.spec.replicas)
    throw new TransientError(`${subject} is removing ${pluralize(replicas - set.spec.replicas, "pod")}`);
  return updateRevision;
}

export const selectOutdatedPods =
  (api: ApiServerClient, sets: readonly DeployedNodeSet[]): PodSelector<DeployedNodeSet> =>
  async (pods) => {
    const revisions = new Map(
      await Promise.all(sets.map(async (set) => [set, await readUpdateRevision(api, set)] as const)),
    );
    return pods.map(({ set, ordinal, pod }) => {
      const restarts = set.restart !== "none" && pod !== undefined && isPodOutdated(pod, revisions.get(set));
      return {
        restartReason: restarts ? "its pod template has changed" : undefined,
        required: ordinal >= set.existing ? "added" : set.restart === "changed" ? "changed" : undefined,
      };
    });
  };
