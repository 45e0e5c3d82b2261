/** Accesses the brokers' StatefulSet, pods and claims through the API server. */
import type { V1PersistentVolumeClaim, V1Pod, V1StatefulSet } from "@kubernetes/client-node";
import { evictPod } from "../../rollout/job/restart/pods.ts";
import type { HasReplicaCountSpec, KubernetesObjectJson } from "../../shared/runtime/apiObjects.ts";
import { type ApiServerClient, bodyOrUndefined, responseBodyOrThrow } from "../../shared/runtime/apiServer.ts";
import { parseClaimBytes } from "../../shared/runtime/claims.ts";
import {
  brokerPodNames,
  type ClaimToReplace,
  claimTemplatesMatch,
  type DesiredBrokerVolumes,
  requestedClaimSize,
} from "./input.ts";

export interface ObservedBrokerClaim extends ClaimToReplace {
  readonly uid: string;
  /** The name of the claim's template. */
  readonly volume: string;
  /**
   * Whether the claim has the wrong storage class or is too large. A claim that is too small is expanded by a normal
   * deployment instead.
   */
  readonly isOutdated: boolean;
  /** Whether the claim has been deleted and only remains until no pod uses it. */
  readonly isDeleted: boolean;
}

export interface BrokerWithClaims {
  /** The broker's node id, which equals its pod's ordinal. */
  readonly id: number;
  readonly name: string;
  /**
   * The uid of the broker's pod, if the pod is scheduled and not terminating. Only such a pod keeps using the claims.
   */
  readonly podUid: string | undefined;
  readonly isReady: boolean;
  readonly claims: readonly ObservedBrokerClaim[];
}

export interface BrokerStatefulSetState {
  /** The reason why a broker that stopped now would not come back correctly, or undefined if it would. */
  readonly problem: string | undefined;
  readonly brokers: readonly BrokerWithClaims[];
}

export interface BrokerVolumeClient {
  /** Reads the StatefulSet with its pods and claims. */
  look(): Promise<BrokerStatefulSetState>;
  /** Deletes the claim that was checked, never a newer claim with the same name. */
  deleteClaim(claim: ObservedBrokerClaim): Promise<void>;
  /**
   * @returns the reason why the pod cannot be evicted now, or undefined if the eviction (or its dry run) was accepted
   */
  evict(name: string, uid: string, dryRun?: boolean): Promise<string | undefined>;
}

type Claim = KubernetesObjectJson<V1PersistentVolumeClaim, "uid">;
type Pod = KubernetesObjectJson<V1Pod, "uid">;
type StatefulSet = KubernetesObjectJson<V1StatefulSet> & HasReplicaCountSpec;

function findStatefulSetProblem(set: StatefulSet | undefined, desired: DesiredBrokerVolumes): string | undefined {
  const name = `StatefulSet ${desired.set}`;
  if (set === undefined || set.metadata.deletionTimestamp !== undefined) return `there is no ${name}`;
  const { spec, status } = set;
  if (!claimTemplatesMatch(spec.volumeClaimTemplates ?? [], desired))
    return `${name} has different volume claim templates`;
  if (spec.replicas !== desired.replicas) return `${name} has ${spec.replicas} replicas, expected ${desired.replicas}`;
  // Kubernetes itself restarts the pods of a StatefulSet that an earlier release has deployed.
  const isRolled =
    status?.observedGeneration === set.metadata.generation && status?.updatedReplicas === status?.replicas;
  return isRolled || spec.updateStrategy?.type === "OnDelete" ? undefined : `${name} is in a rolling restart`;
}

export function createBrokerVolumeClient(api: ApiServerClient, desired: DesiredBrokerVolumes): BrokerVolumeClient {
  const dryRunApi: ApiServerClient = {
    ...api,
    send: (method, place, body) => api.send(method, { ...place, query: { dryRun: "All" } }, body),
  };
  const read = async <T>(plural: string, name: string, group = "api/v1") =>
    bodyOrUndefined(await api.send<T>("GET", { api: group, plural, name }), `${plural}/${name}`);

  // A claim that this run has created is never replaced again, even if the disk guard has expanded it since.
  const firstUids = new Map<string, string>();
  const readClaim = async (pod: string, volume: string, size: string): Promise<ObservedBrokerClaim[]> => {
    const name = `${volume}-${pod}`;
    const claim = await read<Claim>("persistentvolumeclaims", name);
    if (claim === undefined) return [];
    const found = { class: claim.spec.storageClassName ?? null, size: requestedClaimSize(claim) };
    const { uid, deletionTimestamp } = claim.metadata;
    if (!firstUids.has(name)) firstUids.set(name, uid);
    const differs =
      (desired.class ?? found.class) !== found.class || parseClaimBytes(found.size) > parseClaimBytes(size);
    const isOutdated = differs && firstUids.get(name) === uid;
    return [{ ...found, name, uid, volume, isOutdated, isDeleted: deletionTimestamp !== undefined }];
  };

  const readBroker = async (name: string, id: number): Promise<BrokerWithClaims> => {
    // Read the pod first. A pod that is read after its claim is gone is a newer pod, and must not be mistaken for the
    // user of that claim.
    const pod = await read<Pod>("pods", name);
    const claims = await Promise.all(
      Object.entries(desired.sizes).map(([volume, size]) => readClaim(name, volume, size)),
    );
    const isActive = pod?.spec.nodeName !== undefined && pod.metadata.deletionTimestamp === undefined;
    const isReady =
      isActive &&
      (pod.status?.conditions ?? []).some((condition) => condition.type === "Ready" && condition.status === "True");
    return { id, name, podUid: isActive ? pod.metadata.uid : undefined, isReady, claims: claims.flat() };
  };

  return {
    look: async () => ({
      problem: findStatefulSetProblem(await read<StatefulSet>("statefulsets", desired.set, "apis/apps/v1"), desired),
      brokers: await Promise.all(brokerPodNames(desired).map(readBroker)),
    }),
    deleteClaim: async ({ name, uid }) => {
      const options = { apiVersion: "v1", kind: "DeleteOptions", preconditions: { uid } };
      const answer = await api.send("DELETE", { api: "api/v1", plural: "persistentvolumeclaims", name }, options);
      if (answer.code !== 404) responseBodyOrThrow(answer, `claim ${name}`);
    },
    evict: (name, uid, dryRun) => evictPod(dryRun === true ? dryRunApi : api, name, uid),
  };
}
