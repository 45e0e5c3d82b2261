/** The brokers' StatefulSet, pods and claims, by the API server. */
import { ownNodes } from "../../rollout/renewals/kubernetes.ts";
import { claimBytes } from "../../rollout/volumes/claims.ts";
import { type ApiServer, accepted, acceptedOrNone } from "../../shared/runtime/apiServer.ts";
import { type ClaimSpec, makesWanted, type PlannedClaim, podNames, sizeOf, type WantedVolumes } from "../order.ts";

export interface BrokerClaim extends PlannedClaim {
  readonly uid: string;
  /** Name of its template. */
  readonly volume: string;
  /** Of another class, or larger. One that is too small is expanded by an `up`. */
  readonly isOutdated: boolean;
  /** Deleted, and kept only until no pod uses it. */
  readonly isDeleted: boolean;
}

export interface Broker {
  /** Its node id, which is its pod's ordinal. */
  readonly id: number;
  readonly name: string;
  /** Its pod, where that has a node and was not asked to stop: only such a one keeps using the claims. */
  readonly podUid: string | undefined;
  readonly isReady: boolean;
  readonly claims: readonly BrokerClaim[];
}

export interface BrokerSet {
  /** Why a broker that stops now would not come back as it should; undefined where it would. */
  readonly problem: string | undefined;
  readonly brokers: readonly Broker[];
}

export interface Brokers {
  look(): Promise<BrokerSet>;
  /** Deletes the claim that was judged, and no younger one of its name. */
  deleteClaim(claim: BrokerClaim): Promise<void>;
  /** @returns why the pod may not go now; undefined where it goes, or would */
  evict(name: string, uid: string, dryRun?: boolean): Promise<string | undefined>;
}

interface Metadata {
  readonly metadata: { readonly uid: string; readonly generation?: number; readonly deletionTimestamp?: string };
}
interface Pod extends Metadata {
  readonly spec: { readonly nodeName?: string };
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] };
}
interface StatefulSet extends Metadata {
  readonly spec: { readonly replicas: number; readonly volumeClaimTemplates?: readonly ClaimSpec[] };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly replicas?: number;
    readonly updatedReplicas?: number;
  };
}

function setProblem(set: StatefulSet | undefined, wanted: WantedVolumes): string | undefined {
  const name = `StatefulSet ${wanted.set}`;
  if (set === undefined || set.metadata.deletionTimestamp !== undefined) return `there is no ${name}`;
  const { spec, status = {} } = set;
  if (!makesWanted(spec.volumeClaimTemplates ?? [], wanted)) return `${name} has other claim templates`;
  if (spec.replicas !== wanted.replicas) return `${name} has ${spec.replicas} replicas, expected ${wanted.replicas}`;
  const isRolled = status.observedGeneration === set.metadata.generation && status.updatedReplicas === status.replicas;
  return isRolled ? undefined : `${name} is in a rolling restart`;
}

export function ownBrokers(api: ApiServer, wanted: WantedVolumes): Brokers {
  const tried: ApiServer = {
    ...api,
    send: (method, place, body) => api.send(method, { ...place, query: { dryRun: "All" } }, body),
  };
  const read = async <T>(plural: string, name: string, group = "api/v1") =>
    acceptedOrNone(await api.send<T>("GET", { api: group, plural, name }), `${plural}/${name}`);

  // A claim that this run has made is never replaced again, not even where the disk guard has expanded it since.
  const firstUids = new Map<string, string>();
  const claimOf = async (pod: string, volume: string, size: string): Promise<BrokerClaim[]> => {
    const name = `${volume}-${pod}`;
    const claim = await read<Metadata & ClaimSpec>("persistentvolumeclaims", name);
    if (claim === undefined) return [];
    const found = { class: claim.spec?.storageClassName ?? null, size: sizeOf(claim) };
    const { uid, deletionTimestamp } = claim.metadata;
    if (!firstUids.has(name)) firstUids.set(name, uid);
    const differs = (wanted.class ?? found.class) !== found.class || claimBytes(found.size) > claimBytes(size);
    const isOutdated = differs && firstUids.get(name) === uid;
    return [{ ...found, name, uid, volume, isOutdated, isDeleted: deletionTimestamp !== undefined }];
  };

  const brokerOf = async (name: string, id: number): Promise<Broker> => {
    // The pod first: once its claim is gone, the pod that is read is a younger one, which must not be taken for the claim's.
    const pod = await read<Pod>("pods", name);
    const claims = await Promise.all(Object.entries(wanted.sizes).map(([volume, size]) => claimOf(name, volume, size)));
    const stays = pod?.spec.nodeName !== undefined && pod.metadata.deletionTimestamp === undefined;
    const isReady =
      stays && (pod.status?.conditions ?? []).some((one) => one.type === "Ready" && one.status === "True");
    return { id, name, podUid: stays ? pod.metadata.uid : undefined, isReady, claims: claims.flat() };
  };

  return {
    look: async () => ({
      problem: setProblem(await read<StatefulSet>("statefulsets", wanted.set, "apis/apps/v1"), wanted),
      brokers: await Promise.all(podNames(wanted).map(brokerOf)),
    }),
    deleteClaim: async ({ name, uid }) => {
      const options = { apiVersion: "v1", kind: "DeleteOptions", preconditions: { uid } };
      const answer = await api.send("DELETE", { api: "api/v1", plural: "persistentvolumeclaims", name }, options);
      if (answer.code !== 404) accepted(answer, `claim ${name}`);
    },
    evict: (name, uid, dryRun) => ownNodes(dryRun === true ? tried : api).evict(name, uid),
  };
}
