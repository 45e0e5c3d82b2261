/**
 * Lets a destroyed stack reuse its volumes. The stack's generated values, such as the cluster id and passwords, are
 * stored twice: in the state, which `destroy` removes, and in the identity Secret, which is deleted only with the
 * namespace. If the state lacks any of these values, the stack reads the Secret first.
 */
import * as pulumi from "@pulumi/pulumi";
import { CLUSTER_ID_COMPONENT, clusterIdResourceName } from "../../components/brokers/clusterIdObjects.ts";
import { voterPodNames } from "../../components/brokers/votingPods.ts";
import type { Settings } from "../../components/settings.ts";
import type { GeneratedValues } from "../../components/shared/generatedValues.ts";
import { createSecretPatch } from "../../components/shared/register.ts";
import { SettingsError, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import { listBrokerSets } from "../../kafka/brokers/pools.ts";
import { isDynamicQuorum, listQuorumVoters, majoritySize, type QuorumKind } from "../../kafka/quorum.ts";
import type { PlatformProviders } from "../provider.ts";
import { automaticSettingMarkers } from "./automaticSettings.ts";
import { isOutputKnown } from "./engineCalls.ts";
import { type ExistingVolumes, findVolumesInCluster, type VolumeLookup } from "./existingVolumes.ts";
import { IDENTITY_RESOURCE_NAME, type RolloutRecord } from "./formats.ts";
import { findChangedPools, formatRecordedPools, RECORDED_POOLS_KEY } from "./pools/recordedPools.ts";
import { findUnusedPoolVolumes } from "./pools/unusedVolumes.ts";
import type { PreviousUpdate } from "./read.ts";
import type { UsedIdentities } from "./usedIdentities/format.ts";
import { USED_IDENTITIES_KEY } from "./usedIdentities/stored.ts";

const CLUSTER_ID_KEY = clusterIdResourceName(CLUSTER_ID_COMPONENT);
const CLUSTER_ID_PATH = "coordination.clusterId";
/**
 * The key of the identity Secret that marks the quorum as dynamic. A later stack must know the kind of quorum, because
 * the volumes of a dynamic quorum record its voters and those of a static quorum do not.
 */
const QUORUM_KIND_KEY = "quorum";

export const identitySecretName = (brokers: string): string => `${brokers}-identity`;

export interface PlatformIdentity {
  /** The values that were generated earlier and are reused. */
  readonly former: GeneratedValues;
  /** Whether the existing identity Secret has a different cluster id than the state, and must be overwritten. */
  readonly isStale: boolean;
  /** The lines of the plan that describe what happens to volumes that existed before the stack. */
  readonly volumePlan: readonly string[];
  /**
   * Whether the namespace has neither the identity Secret nor any node's volume, so the cluster starts from scratch.
   */
  readonly isGone?: boolean;
  /**
   * The kind of quorum that the existing volumes were formatted for. It is undefined if there are none, or if the kind
   * is unknown.
   */
  readonly quorum?: QuorumKind;
  /** The nodes' claims that existed before the stack. It is undefined if the cluster could not be queried. */
  readonly claims: readonly string[] | undefined;
  readonly warnings: readonly SettingsProblem[];
}

/**
 * Finds the cluster id and the other generated values to reuse, from the state and from the identity Secret.
 * @throws SettingsError if the settings specify a different cluster id than the running cluster has, or a different
 * kind of quorum or other pools than the volumes have
 */
export async function findClusterIdentity(
  previous: PreviousUpdate,
  settings: Settings,
  findVolumes?: VolumeLookup,
): Promise<PlatformIdentity> {
  const { clusterId } = settings.coordination;
  if (clusterId !== undefined && previous.clusterId !== undefined && clusterId !== previous.clusterId)
    throw new SettingsError([clusterIdChangedError(clusterId, previous.clusterId)], "with the change");
  const { hasClusterId: hasGeneratedId = false, hasSecret = false, storedValues = {} } = previous.drawn ?? {};
  const id = clusterId ?? (hasGeneratedId ? undefined : previous.clusterId);
  const explicitId = id === undefined ? {} : { [CLUSTER_ID_KEY]: id };
  const former = { ...storedValues, ...explicitId };
  const fromState = { former, isStale: false, volumePlan: [], claims: [], warnings: [] };
  // If the state still contains the identity Secret, it also contains all generated values, so no lookup is needed. The
  // Secret depends on those values, so even an interrupted `destroy` removes the Secret from the state first.
  if (hasSecret) return fromState;

  const existing = await tryFindVolumes(settings, findVolumes);
  if (existing instanceof Error)
    return {
      ...fromState,
      claims: hasGeneratedId ? fromState.claims : undefined,
      warnings: [lookupFailedWarning(settings, existing)],
    };
  const { drawn } = existing;
  if (drawn !== undefined && previous.clusterId !== undefined && drawn[CLUSTER_ID_KEY] !== previous.clusterId)
    return { ...fromState, isStale: true };
  const knownValues: GeneratedValues = { ...former, ...drawn, ...explicitId };
  const changedPools = hasGeneratedId ? [] : findChangedPools(settings, existing.claims, drawn);
  if (changedPools.length > 0) throw new SettingsError(changedPools);
  const claims = nodeClaims(settings, existing);
  const isGone = drawn === undefined && claims.length === 0;
  if (hasGeneratedId || claims.length === 0) return { ...fromState, former: knownValues, isGone };
  const quorum: QuorumKind = drawn?.[QUORUM_KIND_KEY] === "dynamic" ? "dynamic" : "static";
  const requestedQuorum = settings.coordination.quorum;
  if (drawn !== undefined && requestedQuorum !== null && requestedQuorum !== "prepared" && requestedQuorum !== quorum)
    throw new SettingsError([quorumMismatchError(requestedQuorum, quorum)]);
  const warnings =
    knownValues[CLUSTER_ID_KEY] === undefined
      ? [unknownClusterWarning(claims)]
      : [...missingVoterWarnings(settings, claims), ...findUnusedPoolVolumes(settings, existing.claims)];
  const volumePlan = describeVolumeReuse(settings, claims, {
    id: knownValues[CLUSTER_ID_KEY],
    idInSecret: drawn?.[CLUSTER_ID_KEY],
    isComplete: warnings.length === 0,
  });
  return { ...fromState, former: knownValues, volumePlan, claims, quorum, warnings };
}

const tryFindVolumes = (
  settings: Settings,
  findVolumes: VolumeLookup = findVolumesInCluster,
): Promise<ExistingVolumes | Error> =>
  findVolumes(settings, identitySecretName(settings.names.brokers)).catch((error: unknown) =>
    error instanceof Error ? error : new Error(String(error)),
  );

/**
 * Chooses the voters with which a new dynamic quorum starts. If some nodes already have volumes, only those nodes are
 * chosen and the others join later. Otherwise the nodes with empty volumes could elect a leader without any metadata.
 * @param record the record of the previous deployment, even if it did not finish
 * @returns the node ids, or undefined for a static quorum
 */
export function chooseInitialVoters(
  settings: Settings,
  { claims, isGone = false }: PlatformIdentity,
  record: RolloutRecord | undefined,
): readonly number[] | undefined {
  if (!isDynamicQuorum(settings)) return undefined;
  const allVoters = listQuorumVoters(settings);
  if (claims !== undefined && claims.length > 0)
    return allVoters.filter(({ pod }) => claims.some((claim) => claim.endsWith(`-${pod}`))).map(({ id }) => id);
  // Keep the initial voters that the previous deployment recorded. The list is empty if the quorum was converted from
  // another kind. If the cluster is gone, choose again, because with an empty list no node would start the quorum.
  if (record !== undefined && !isGone) return record.firstVoters ?? [];
  // If the volumes could not be listed and the settings specify a cluster id, assume that the cluster's volumes exist,
  // and choose no initial voters. Otherwise the cluster is new, and all voters start the quorum.
  return claims === undefined && settings.coordination.clusterId !== undefined ? [] : allVoters.map(({ id }) => id);
}

/**
 * Writes the generated values to the identity Secret, so that the stack can reuse them after its state is destroyed.
 * @param platform the platform's outputs, the Stash of the reused values, and the record to copy into the Secret
 * @returns the cluster id for the stack's outputs. It resolves only after the Secret is written, because the next
 * deployment compares the id in the outputs with the id in the Secret. If `--target` skips the Secret, the result is
 * the id from the previous deployment.
 */
export function writeIdentitySecret(
  settings: Settings,
  { isStale }: PlatformIdentity,
  { random, kubernetes, scope }: PlatformProviders,
  platform: {
    readonly namespace: pulumi.Input<string>;
    readonly clusterId: pulumi.Output<string>;
    readonly stash: pulumi.Stash;
    readonly usedIdentities?: UsedIdentities | undefined;
  },
  previous: PreviousUpdate,
): pulumi.Output<string> {
  const generated = [...random.used].map(([name, value]) => [name, value.apply(base64)] as const);
  const kind = isDynamicQuorum(settings) ? { [QUORUM_KIND_KEY]: base64("dynamic") } : {};
  const markers = Object.entries(automaticSettingMarkers(settings)).map(
    ([key, value]) => [key, base64(value)] as const,
  );
  const used = platform.usedIdentities && { [USED_IDENTITIES_KEY]: base64(JSON.stringify(platform.usedIdentities)) };
  const data = { ...Object.fromEntries(generated), ...Object.fromEntries(markers), ...kind, ...used };
  // The Secret is written as a patch. If the checks could not read it, the provider uses no force, so different values
  // cause a conflict instead of being overwritten. A stale Secret belongs to another cluster, and is always overwritten.
  const annotations = isStale ? { annotations: { "pulumi.com/patchForce": "true" } } : {};
  const secret = createSecretPatch(
    scope.prefix + IDENTITY_RESOURCE_NAME,
    {
      metadata: { namespace: platform.namespace, name: identitySecretName(settings.names.brokers), ...annotations },
      type: "Opaque",
      data: pulumi.secret(data),
    },
    { ...scope.options, provider: kubernetes, dependsOn: platform.stash, retainOnDelete: true },
  );
  // The Secret's id is unknown if the Secret was not created, which happens in a preview or if `--target` skips it.
  const isSecretCreated = isOutputKnown(secret.id);
  if (pulumi.runtime.isDryRun()) return platform.clusterId;
  const idAfterSecret = pulumi.all([secret.id, platform.clusterId]).apply(([, value]) => value);
  const { clusterId } = previous;
  return pulumi
    .output(isSecretCreated)
    .apply((isCreated) => (isCreated || clusterId === undefined ? idAfterSecret : pulumi.output(clusterId)));
}

/**
 * Adds the pools to the identity Secret. This is a second patch, because it must wait until the deployment is complete.
 * A pool whose drain has failed still has its records.
 */
export function recordPools(
  settings: Settings,
  { kubernetes, scope }: PlatformProviders,
  namespace: pulumi.Input<string>,
  dependsOn: readonly pulumi.Resource[],
): void {
  createSecretPatch(
    `${scope.prefix}${IDENTITY_RESOURCE_NAME}-pools`,
    {
      metadata: { namespace, name: identitySecretName(settings.names.brokers) },
      type: "Opaque",
      data: { [RECORDED_POOLS_KEY]: base64(formatRecordedPools(settings)) },
    },
    { ...scope.options, provider: kubernetes, dependsOn: [...dependsOn], retainOnDelete: true },
  );
}

const base64 = (text: string): string => Buffer.from(text).toString("base64");

/**
 * Returns the claims of this stack's nodes. A claim's name consists of the volume, the StatefulSet and the pod's
 * ordinal.
 */
function nodeClaims(settings: Settings, { claims }: ExistingVolumes): string[] {
  const { controllers, zookeeper } = settings.names;
  const sets = [...listBrokerSets(settings).map(({ statefulSet }) => statefulSet), controllers, zookeeper];
  return claims.filter((claim) => sets.some((set) => new RegExp(`^[a-z]+-${set}-\\d+$`).test(claim))).sort();
}

interface VolumeEvidence {
  /** The cluster id that the nodes will use, unless a new id is generated. */
  readonly id: string | undefined;
  readonly idInSecret: string | undefined;
  /** Whether the claims include those of most voters, and leave no broker's records unused. */
  readonly isComplete: boolean;
}

/** Only the identity Secret shows that the volumes are of this cluster, so the plan promises no records without it. */
function describeVolumeReuse(
  { names }: Settings,
  claims: readonly string[],
  { id, idInSecret, isComplete }: VolumeEvidence,
): string[] {
  const used = `existing claims: ${claims.join(", ")}`;
  if (id === undefined) return [used, "their cluster id is unknown, and nodes reject the volumes of another cluster"];
  if (id !== idInSecret)
    return [
      `${used}; nodes reject them if they contain the data of another cluster or installation`,
      `cluster id ${id}, from ${CLUSTER_ID_PATH}`,
    ];
  return [
    `${used}; they are reused${isComplete ? " with all their records" : ", but records may be missing, as the warnings explain"}`,
    `cluster id ${id}, and passwords from Secret ${identitySecretName(names.brokers)}`,
  ];
}

/**
 * Warns if a majority of the quorum's voters has no volume. Nothing else would stop those nodes from starting empty,
 * because the record of which nodes have been voters was deleted with the stack.
 */
function missingVoterWarnings(settings: Settings, claims: readonly string[]): SettingsProblem[] {
  const pods = voterPodNames(settings);
  const missing = pods.filter((pod) => !claims.some((claim) => claim.endsWith(`-${pod}`)));
  if (missing.length < majoritySize(pods.length)) return [];
  const consequence = isDynamicQuorum(settings)
    ? "no leader can be elected, and all nodes wait"
    : "they would elect an empty log, which loses every topic";
  const runbookHint = isDynamicQuorum(settings) ? "; if they are lost, see docs/runbooks/coordination.md" : "";
  return [
    {
      rule: "voters-without-volumes",
      severity: "warning",
      message: `Most voters have no volume (${missing.join(", ")}), so ${consequence}.`,
      path: "namespace.name",
      found: `no claims of ${missing.join(", ")}, although other nodes have claims`,
      expected: "the volumes of a majority of the voters",
      remedy: `restore the volumes first, unless an interrupted first deployment never created them${runbookHint}`,
    },
  ];
}

const clusterIdChangedError = (found: string, running: string): SettingsProblem => ({
  rule: "cluster-id-changed",
  severity: "error",
  message: "The cluster id cannot change, because the volumes are formatted with it.",
  path: CLUSTER_ID_PATH,
  found: `${found} (previously ${running})`,
  expected: running,
  remedy: `remove ${CLUSTER_ID_PATH}`,
});

const quorumMismatchError = (found: string, before: string): SettingsProblem => ({
  rule: "quorum-of-volumes",
  severity: "error",
  message: `The existing volumes belong to a ${before} quorum, so a ${found} quorum would find no voters on them.`,
  path: "coordination.quorum",
  found,
  expected: before,
  remedy: `set coordination.quorum=${before}`,
});

const lookupFailedWarning = ({ namespace: { name } }: Settings, { message }: Error): SettingsProblem => ({
  rule: "volumes-not-seen",
  severity: "warning",
  message: `The preview could not look for existing volumes in namespace ${name} (${message}). Such volumes work only with their original cluster id and passwords.`,
  path: "namespace.name",
  found: `no way to list the volumes in ${name} (${message})`,
  expected: "an answer from the API server",
  remedy: "check the kubeconfig and its context, or ignore this if the namespace is new",
});

const unknownClusterWarning = (claims: readonly string[]): SettingsProblem => ({
  rule: "volumes-of-before",
  severity: "warning",
  message: `The namespace already has claims whose cluster id is unknown: ${claims.join(", ")}. This is harmless if an interrupted deployment of this stack created them.`,
  path: CLUSTER_ID_PATH,
  found: `no id, and existing claims: ${claims.join(", ")}`,
  expected: "the id of their cluster",
  remedy: `if a node rejects its volume, set ${CLUSTER_ID_PATH} to the cluster.id in its log; if you do not need the records, delete the claims`,
});
