/**
 * Reads what the previous deployment left in the stack's state, in the formats of formats.ts. Only
 * stacks/ownership/footprint.ts also reads the state.
 */

import * as pulumi from "@pulumi/pulumi";
import { CLUSTER_ID_COMPONENT, clusterIdResourceName } from "../../components/brokers/clusterIdObjects.ts";
import type { CertManagerRelease } from "../../components/certificates/release.ts";
import type { GeneratedValues } from "../../components/shared/generatedValues.ts";
import { getAtPath } from "../../components/shared/settings/path.ts";
import type { AppliedSettingsByPath } from "./appliedSettings.ts";
import { type DeployedObjects, extractDeployedObjects } from "./deployedObjects.ts";
import {
  assertSupportedPulumi,
  fetchStackOutputs,
  fetchStateResources,
  type ProviderConfig,
  type StateResources,
} from "./engineCalls.ts";
import {
  FINISHED_UPDATE_STASH_NAME,
  IDENTITY_RESOURCE_NAME,
  KUBERNETES_PROVIDER_NAME,
  PLATFORM_RESOURCE_TYPE,
  type PlanOutputs,
  type PodTemplateDigests,
  parseAppliedOutput,
  parseFinishedUpdateRecord,
  parseRolloutRecord,
  REUSED_VALUES_STASH_NAME,
  type RecordedHeldChange,
  ROLLOUT_STASH_NAME,
  type RolloutProgress,
  type RolloutRecord,
  resolveProgress,
  type StoredRolloutRecord,
} from "./formats.ts";

/**
 * Everything that the state records about the previous deployment. A stack that was never deployed has none of these
 * fields, and a stack from an older release has only some.
 */
export interface PreviousUpdate extends PlanOutputs {
  /** The name of the platform, if it has one. */
  readonly name?: string | undefined;
  /** The applied settings, or undefined if no deployment has finished. */
  readonly applied?: AppliedSettingsByPath | undefined;
  readonly podTemplates?: PodTemplateDigests | undefined;
  /** The record of the most recent rollout, even if it did not finish. */
  readonly record?: RolloutRecord | undefined;
  /** The number of the rollout record of the last complete deployment. */
  readonly stepsFinished?: number | undefined;
  readonly clusterId?: string;
  /** See {@link FinishedUpdateRecord.usedApprovals}. */
  readonly usedApprovals?: string | undefined;
  /** See {@link FinishedUpdateRecord.held}. */
  readonly held?: RecordedHeldChange | undefined;
  /** The output `pending`. It is text for people, so only a warning may depend on it. */
  readonly pending?: readonly string[];
  readonly drawn?: GeneratedState;
  readonly deployed?: DeployedObjects;
}

/** The state's information about the stack's generated values. */
interface GeneratedState {
  /** Whether this state generated the cluster id itself. */
  readonly hasClusterId: boolean;
  /** Whether this state contains the identity Secret. */
  readonly hasSecret: boolean;
  /** The values that were generated before the stack was destroyed and recreated, and that it now reuses. */
  readonly storedValues: GeneratedValues;
}

interface StoredOutputs extends PlanOutputs {
  readonly clusterId?: string;
  readonly pending?: readonly string[];
  readonly appliedShape?: string;
  readonly podTemplates?: PodTemplateDigests;
  readonly stepsFinished?: RolloutProgress;
}

export interface StackState {
  readonly outputs: Readonly<Record<string, unknown>>;
  readonly resources: StateResources;
}

/**
 * Reads the stack's state from the engine, which works with every backend and in previews too. The cluster is not
 * queried.
 * @param returnsOutputs whether the program is known to return the platform's outputs, in which case a stack without
 * outputs is new
 */
export async function readStackState(returnsOutputs: boolean): Promise<StackState> {
  const name = qualifiedStackName();
  const outputs = await fetchStackOutputs(name);
  const isNew = returnsOutputs && Object.keys(outputs).length === 0;
  return { outputs, resources: isNew ? {} : await fetchStateResources(name) };
}

/** Includes the resources of an unfinished first deployment, which {@link readStackState} skips. */
export const readAllResources = async ({ resources }: StackState): Promise<StateResources> =>
  Object.keys(resources).length > 0 ? resources : fetchStateResources(qualifiedStackName());

const qualifiedStackName = (): string => `${pulumi.getOrganization()}/${pulumi.getProject()}/${pulumi.getStack()}`;

/** The location of a platform's resources in the state. */
export interface PlatformLocation {
  /** The platform's name, or undefined for the unnamed platform. */
  readonly name: string | undefined;
  /** The part of the resources' URNs that comes before their own types. */
  readonly urnStart: string;
}

/**
 * Returns the location of a platform in the state.
 * @param component the URN of the platform's component, or undefined for the unnamed platform
 */
export function platformLocation(component?: string): PlatformLocation {
  if (component === undefined)
    return { name: undefined, urnStart: `urn:pulumi:${pulumi.getStack()}::${pulumi.getProject()}::` };
  const separator = component.lastIndexOf("::");
  return { name: component.slice(separator + 2), urnStart: `${component.slice(0, separator)}$` };
}

export const resourceNamePrefix = (name: string | undefined): string => (name === undefined ? "" : `${name}-`);

/**
 * Extracts a platform's previous deployment from the state.
 * @throws RunError if the Pulumi CLI is too old for the program
 */
export async function readPreviousUpdate(state: StackState, location: PlatformLocation): Promise<PreviousUpdate> {
  const { appliedShape, podTemplates, stepsFinished, ...others } = readStoredOutputs(state, location);
  // Ignore the state's resources if no deployment has finished, which means that there are neither outputs nor an
  // `applied` Stash. The stack then counts as new.
  const hasFinished = readStashInput(state.resources, location, FINISHED_UPDATE_STASH_NAME) !== undefined;
  const resources = hasFinished || (appliedShape ?? others.clusterId) !== undefined ? state.resources : {};
  const finished = parseFinishedUpdateRecord(readStashInput(resources, location, FINISHED_UPDATE_STASH_NAME));
  const applied = finished?.settings ?? parseAppliedOutput(appliedShape);
  await assertSupportedPulumi(applied !== undefined);
  const begun = parseRolloutRecord(
    readStashInput(resources, location, ROLLOUT_STASH_NAME) as StoredRolloutRecord | undefined,
  );
  const storedValues = (readStashInput(resources, location, REUSED_VALUES_STASH_NAME) ?? {}) as GeneratedValues;
  const clusterIdResource =
    resources[resourceUrn(location, RANDOM_ID_TYPE, clusterIdResourceName(CLUSTER_ID_COMPONENT))];
  const clusterId =
    others.clusterId ??
    storedValues[clusterIdResourceName(CLUSTER_ID_COMPONENT)] ??
    clusterIdResource?.outputs?.["b64Url"];
  return {
    ...others,
    name: location.name,
    ...(typeof clusterId === "string" && { clusterId }),
    applied,
    usedApprovals: finished?.usedApprovals,
    held: finished?.held,
    podTemplates: finished?.podTemplates ?? podTemplates,
    deployed: extractDeployedObjects(resources, location.urnStart, resourceNamePrefix(location.name)),
    drawn: {
      hasClusterId: clusterIdResource !== undefined,
      hasSecret: resources[resourceUrn(location, SECRET_PATCH_TYPE, IDENTITY_RESOURCE_NAME)] !== undefined,
      storedValues,
    },
    ...resolveProgress(begun, finished?.number, stepsFinished),
  };
}

function readStoredOutputs({ outputs, resources }: StackState, { name, urnStart }: PlatformLocation): StoredOutputs {
  if (name !== undefined) return resources[`${urnStart.slice(0, -1)}::${name}`]?.outputs ?? {};
  // The unnamed platform uses the stack's outputs. A program can export anything there, so ignore the outputs if they
  // lack `appliedShape` or have the cluster id of a named platform.
  const { clusterId, appliedShape } = outputs;
  const belongsToNamedPlatform = Object.entries(resources).some(
    ([urn, resource]) =>
      urn.includes(`${PLATFORM_RESOURCE_TYPE}::`) &&
      clusterId !== undefined &&
      resource.outputs?.["clusterId"] === clusterId,
  );
  return appliedShape === undefined || belongsToNamedPlatform ? {} : outputs;
}

/**
 * Returns the release of cert-manager that the platform has installed, if there is one. The Kubernetes provider stores
 * the name and the chart version that Helm reported, even if the program specified neither.
 */
export async function readCertManagerRelease(
  state: StackState,
  location: PlatformLocation,
): Promise<CertManagerRelease | undefined> {
  const resources = await readAllResources(state);
  const outputs = resources[resourceUrn(location, CERT_MANAGER_RELEASE_TYPE, "cert-manager-release-helm")]?.outputs;
  const [name, version] = ["name", "version"].map((key): unknown => pulumi.runtime.unwrapRpcSecret(outputs?.[key]));
  return typeof name === "string" && typeof version === "string" ? { name, version } : undefined;
}

export interface StoredPlatform extends PlatformLocation {
  /** The platform's namespace, as each of its objects records it. */
  readonly namespaces: readonly unknown[];
  readonly cluster: ProviderConfig;
}

/** Lists the platforms in the state for which a deployment has started. */
export function listStoredPlatforms({ resources }: StackState): StoredPlatform[] {
  const urns = Object.keys(resources);
  const namedStashUrns = urns.filter(
    (urn) => urn.endsWith(`-${ROLLOUT_STASH_NAME}`) && urn.includes(`${PLATFORM_RESOURCE_TYPE}$${STASH_TYPE}::`),
  );
  const locations = namedStashUrns.map((urn) =>
    platformLocation(urn.replace(`$${STASH_TYPE}`, "").slice(0, -`-${ROLLOUT_STASH_NAME}`.length)),
  );
  return [platformLocation(), ...locations].flatMap((location) => {
    if (readStashInput(resources, location, ROLLOUT_STASH_NAME) === undefined) return [];
    // Read the namespace from both the identity Secret and the StatefulSets, because either may be missing. The first
    // release had no identity Secret, and a first deployment that failed early has no StatefulSet.
    const sets = urns.filter(
      (urn) =>
        urn.startsWith(`${location.urnStart}kafka:index:`) &&
        urn.includes(`:StatefulSet::${resourceNamePrefix(location.name)}`),
    );
    const namespaces = [resourceUrn(location, SECRET_PATCH_TYPE, IDENTITY_RESOURCE_NAME), ...sets].map((urn) =>
      getAtPath(resources[urn]?.outputs ?? {}, ["metadata", "namespace"]),
    );
    const cluster =
      resources[resourceUrn(location, "pulumi:providers:kubernetes", KUBERNETES_PROVIDER_NAME)]?.outputs ?? {};
    return [{ ...location, namespaces, cluster }];
  });
}

const STASH_TYPE = "pulumi:index:Stash";
export const SECRET_PATCH_TYPE = "kubernetes:core/v1:SecretPatch";
const CERT_MANAGER_RELEASE_TYPE =
  "kafka:index:KafkaCertManager$kubernetes-cert-manager:index:CertManager$kubernetes:helm.sh/v3:Release";
const RANDOM_ID_TYPE = "kafka:index:KafkaClusterId$random:index/randomId:RandomId";

const resourceUrn = ({ name, urnStart }: PlatformLocation, type: string, id: string): string =>
  `${urnStart}${type}::${resourceNamePrefix(name)}${id}`;

const readStashInput = (resources: StateResources, location: PlatformLocation, name: string): unknown =>
  pulumi.runtime.unwrapRpcSecret(resources[resourceUrn(location, STASH_TYPE, name)]?.outputs?.["input"]);

/** Returns the platform that a URN belongs to, if the URN is that of a platform's `steps` Stash. */
export function platformOfRolloutStash(urn: string): Pick<PlatformLocation, "name"> | undefined {
  if (urn.endsWith(`::${STASH_TYPE}::${ROLLOUT_STASH_NAME}`)) return { name: undefined };
  const [, resourceName] = urn.split(`${PLATFORM_RESOURCE_TYPE}$${STASH_TYPE}::`);
  const suffix = `-${ROLLOUT_STASH_NAME}`;
  return resourceName?.endsWith(suffix) ? { name: resourceName.slice(0, -suffix.length) } : undefined;
}

/** Whether a URN is that of the unnamed platform's `applied` Stash, which {@link parseFinishedUpdateRecord} reads. */
export const isFinishedStashUrn = (urn: string): boolean =>
  urn.endsWith(`::${STASH_TYPE}::${FINISHED_UPDATE_STASH_NAME}`);
