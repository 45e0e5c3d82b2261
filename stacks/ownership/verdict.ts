/**
 * Decides whether a Kubernetes cluster is a platform's own. Names prove nothing, because stacks in different clusters
 * usually share them. The evidence is Kafka's cluster id, and then the uids that Kubernetes gave the stack's objects.
 */
import type { Footprint } from "./footprint.ts";
import {
  isOfOtherEnvironment,
  isOwnStatefulSet,
  type LiveStatefulSet,
  type Occupant,
  type Occupants,
} from "./occupants.ts";

export type Verdict =
  | { readonly kind: "own" }
  /** The cluster has nothing of this platform, and no other platform is in its place. */
  | { readonly kind: "absent" }
  | { readonly kind: "foreign"; readonly evidence: string };

const OWN: Verdict = { kind: "own" };
const foreign = (evidence: string): Verdict => ({ kind: "foreign", evidence });

export const describeOccupant = (kind: string, { name, environment }: Occupant): string =>
  `${kind} ${name}${environment === undefined ? "" : ` of environment ${environment}`}`;

export const describeStatefulSet = (set: LiveStatefulSet): string =>
  describeOccupant("StatefulSet", set) + (set.clusterId === undefined ? "" : ` with cluster id ${set.clusterId}`);

export const isClaimOfAny = (sets: readonly string[], { name }: Occupant): boolean =>
  sets.includes(name.replace(/^[a-z]+-|-\d+$/g, ""));

export const findOtherKafka = (footprint: Footprint, { statefulSets }: Occupants): LiveStatefulSet[] =>
  statefulSets.filter((set) => set.isNodeSet && set.clusterId !== undefined && !isOwnStatefulSet(footprint, set));

export function judgeCluster(footprint: Footprint, occupants: Occupants): Verdict {
  const { clusterIds, isEstablished, environments, objects, identitySecret, namespace } = footprint;
  const { statefulSets, claims = [], services = [], secretClusterId, counterparts = [] } = occupants;
  const setNames = objects.filter(({ kind }) => kind === "StatefulSet").map(({ name }) => name);

  // 1. Running Kafka nodes. Earlier releases let two stacks with different names share a namespace.
  const others = findOtherKafka(footprint, occupants);
  const rival = others.find(({ name }) => setNames.includes(name));
  if (rival) return foreign(describeStatefulSet(rival));
  if (statefulSets.some((set) => set.clusterId !== undefined && isOwnStatefulSet(footprint, set))) return OWN;
  const hasOwnSecret = secretClusterId !== undefined && clusterIds.includes(secretClusterId);
  const hasOwnService = services.some((service) => objects.some(({ uid }) => uid === service.uid));
  if (others[0] && !hasOwnSecret && !hasOwnService) return foreign(describeStatefulSet(others[0]));

  // 2. The identity Secret, which outlives the StatefulSets. Without volumes or Services it protects nothing.
  if (hasOwnSecret) return OWN;
  const hasOwnObject = counterparts.some(({ stored, uid }) => stored.uid === uid);
  if (secretClusterId !== undefined && claims.length + services.length > 0 && (isEstablished || !hasOwnObject))
    return foreign(`Secret ${identitySecret} with cluster id ${secretClusterId}`);

  // 3. Other objects, because the Secret may be unreadable, deleted, or newer than the release that deployed them.
  if (hasOwnObject) return OWN;
  const set = statefulSets.find(({ name, isNodeSet }) => isNodeSet || setNames.includes(name));
  if (set) return foreign(describeStatefulSet(set));
  if (services[0]) return foreign(describeOccupant("Service", services[0]));
  // Claims that fit the stack may have been restored from snapshots. Kafka nodes reject them if they were not.
  const fits = (claim: Occupant): boolean =>
    !isOfOtherEnvironment(environments, claim) && (setNames.length === 0 || isClaimOfAny(setNames, claim));
  if (claims[0] && !claims.some(fits)) return foreign(describeOccupant("PersistentVolumeClaim", claims[0]));
  const client = counterparts.find(({ platform }) => platform !== undefined && platform !== namespace);
  if (client === undefined) return { kind: "absent" };
  const { stored, platform } = client;
  return foreign(`ConfigMap ${stored.namespace}/${stored.name} of the platform in namespace ${platform}`);
}
