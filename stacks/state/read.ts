/**
 * Reads what the previous deployment left in the stack's state, in every format that a release has written. Only
 * stacks/ownership/footprint.ts also reads the state.
 * The stored names and formats must not change, because existing states contain them.
 *
 * | stored as | contents |
 * |---|---|
 * | Stash `steps` | the rollout that a deployment starts, written before any node is touched |
 * | Stash `applied` | the settings and pod templates of the last deployment that finished |
 * | Stash `identity-former` | values that an earlier state generated |
 * | outputs `appliedShape`, `podTemplates`, `stepsFinished` | a readable copy of `applied` |
 * | outputs `restartPlan`, `topicPlan`, `userPlan`, `volumePlan` | the effects of the last change |
 *
 * The first two releases stored the applied settings only in the outputs. A named platform prefixes each Stash with its
 * name, and uses the outputs of its component.
 */

import * as pulumi from "@pulumi/pulumi";
import { CLUSTER_ID_COMPONENT, clusterIdResourceName } from "../../components/brokers/clusterIdObjects.ts";
import type { CertManagerRelease } from "../../components/certificates/release.ts";
import type { RolloutState } from "../../components/context.ts";
import type { GeneratedValues } from "../../components/shared/generatedValues.ts";
import { getAtPath } from "../../components/shared/settings/path.ts";
import { type AppliedSettingsByPath, parseAppliedValues } from "./appliedSettings.ts";
import { type DeployedObjects, extractDeployedObjects } from "./deployedObjects.ts";
import {
  assertSupportedPulumi,
  fetchStackOutputs,
  fetchStateResources,
  type ProviderConfig,
  type StateResources,
} from "./engineCalls.ts";
import { type StoredSettings, ungroupSettings } from "./settingGroups.ts";
import type { UsedIdentities } from "./usedIdentities/format.ts";

export const PLATFORM_RESOURCE_TYPE = "kafka-platform:index:KafkaPlatform";
export const KUBERNETES_PROVIDER_NAME = "kubernetes";
export const ROLLOUT_STASH_NAME = "steps";
export const FINISHED_UPDATE_STASH_NAME = "applied";
export const REUSED_VALUES_STASH_NAME = "identity-former";
/** The Pulumi resource name of the identity Secret (see stacks/state/identity.ts). */
export const IDENTITY_RESOURCE_NAME = "identity";

/** The outputs that describe the effects of the last change, each as a list of lines. */
export const PLAN_OUTPUT_NAMES = ["restartPlan", "topicPlan", "userPlan", "volumePlan"] as const;
export type PlanOutputs = Readonly<Partial<Record<(typeof PLAN_OUTPUT_NAMES)[number], readonly string[]>>>;
/** The outputs that exist for the next deployment to read. That deployment also reads the output `clusterId`. */
export const STATE_OUTPUT_NAMES: readonly string[] = [
  "appliedShape",
  "podTemplates",
  "stepsFinished",
  ...PLAN_OUTPUT_NAMES,
];

/**
 * The digest of each pod template, by the name of its StatefulSet. It is stored to detect when a new release changes a
 * template.
 */
export type PodTemplateDigests = Readonly<Record<string, string>>;

/** The record that a deployment writes before it changes any node. */
export interface RolloutRecord extends RolloutState {
  readonly format: 2;
  /**
   * Each combination of shared settings that some nodes may be running with. Shared settings are those on which all
   * nodes must agree.
   */
  readonly begun: readonly AppliedSettingsByPath[];
  /**
   * The digest of all settings. If a plan was approved for different settings, the digest differs too, so Pulumi
   * rejects the deployment when it writes this record, before the cluster changes.
   */
  readonly settings?: string;
  /** How many deployments have found an unfinished predecessor (see stacks/state/interrupted.ts). */
  readonly resumed?: number;
  /**
   * The setting changes of earlier interrupted deployments, followed by those of this deployment (see
   * stacks/state/history.ts).
   */
  readonly edits?: readonly AppliedSettingsByPath[];
  /** The topics and users that were removed from the settings but stayed in Kafka, each with its last declared settings. */
  readonly leftOut?: AppliedSettingsByPath;
  readonly usedIdentities?: UsedIdentities;
  /**
   * The pod templates that the deployment found, if they include a manual fix. Pods with and without such a fix do not mean
   * that the deployment has begun a restart.
   */
  readonly manualTemplates?: PodTemplateDigests;
}

/** The form in which the state contains a rollout record. */
export type StoredRolloutRecord = Omit<RolloutRecord, "edits" | "leftOut"> & {
  readonly edits?: readonly StoredSettings[];
  readonly leftOut?: StoredSettings;
};

/**
 * The rollout record of the first two releases, which stored settings as lines in the format of the output
 * `appliedShape`.
 */
type LegacyRolloutRecord = Omit<RolloutRecord, "format" | "begun"> & { readonly begun: readonly (readonly string[])[] };

/** The part of a change that waits for a maintenance window that the state stores (see `HeldChange` in stacks/plan/types.ts). */
export interface RecordedHeldChange {
  readonly change: string;
  readonly losses: readonly string[];
}

/**
 * The record of a finished deployment. Up to format 1 the Stash contained only a digest, and the stack's outputs
 * contained the rest.
 */
export interface FinishedUpdateRecord {
  /** The number of the deployment's rollout record. */
  readonly number: number;
  readonly settings: AppliedSettingsByPath;
  readonly podTemplates: PodTemplateDigests;
  /** The id of the approvals in the rollout record, if it has any. */
  readonly usedApprovals?: string;
  /** The change that the deployment left for a maintenance window, if there is one. */
  readonly held?: RecordedHeldChange;
}

/**
 * The form in which the state contains a finished record. Format 3 means that the settings are grouped. A release up to
 * 0.6.0 ignores such a record, and reads the outputs instead.
 */
export type StoredFinishedUpdateRecord = Omit<FinishedUpdateRecord, "settings"> & {
  readonly format: 2 | 3;
  readonly settings: StoredSettings;
};

/**
 * How far a deployment got. A complete deployment reports the number of its rollout record. An incomplete deployment
 * reports the whole record, because with `--target` it may have changed nodes without storing the record in its Stash.
 */
export type RolloutProgress = number | StoredRolloutRecord;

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

/** The value of `stepsFinished` that marks every rollout record as unfinished, because records count from 1. */
const NONE_FINISHED = 0;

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

/** Parses the output `appliedShape`, which CLI commands read too. Returns undefined if the stack does not have it. */
export const parseAppliedOutput = (appliedShape: unknown): AppliedSettingsByPath | undefined =>
  typeof appliedShape === "string" ? parseAppliedValues(appliedShape) : undefined;

/** Parses the input of the `applied` Stash. Returns undefined if there is no input, or if it is older than format 2. */
export function parseFinishedUpdateRecord(stashInput: unknown): FinishedUpdateRecord | undefined {
  const stored = stashInput as StoredFinishedUpdateRecord | null | undefined;
  if (stored?.format !== 2 && stored?.format !== 3) return undefined;
  return { ...stored, settings: ungroupSettings(stored.settings) };
}

/** Parses the input of the `steps` Stash, and converts the legacy format. Returns undefined if there is no input. */
export function parseRolloutRecord(
  stashInput: StoredRolloutRecord | LegacyRolloutRecord | undefined,
): RolloutRecord | undefined {
  if (stashInput === undefined) return undefined;
  if (!("format" in stashInput))
    return { ...stashInput, format: 2, begun: stashInput.begun.map((lines) => parseAppliedValues(lines.join("\n"))) };
  const { edits, leftOut, ...others } = stashInput;
  return {
    ...others,
    ...(edits && { edits: edits.map(ungroupSettings) }),
    ...(leftOut && { leftOut: ungroupSettings(leftOut) }),
  };
}

/**
 * Returns the latest rollout record and the number of the last finished record. Both normally come from the Stashes. A
 * deployment with `--target` leaves the Stashes unchanged, so its record is read from the output `stepsFinished`.
 */
export function resolveProgress(
  begun: RolloutRecord | undefined,
  finished: number | undefined,
  output: RolloutProgress | undefined,
) {
  const targetedRecord = typeof output === "object" ? parseRolloutRecord(output) : undefined;
  if (targetedRecord !== undefined && targetedRecord.number >= (finished ?? NONE_FINISHED)) {
    // A change to users alone keeps the number, but may have revoked a certificate.
    const { number, usedIdentities } = targetedRecord;
    const stashed = begun?.number === number && usedIdentities ? { ...begun, usedIdentities } : begun;
    const record = number > (begun?.number ?? 0) ? targetedRecord : stashed;
    return { record, stepsFinished: NONE_FINISHED };
  }
  return { record: begun, stepsFinished: finished ?? (typeof output === "number" ? output : undefined) };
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
