/**
 * Defines the records that a deployment leaves in the stack's state, and parses every format that a release has
 * written. The stored names and formats must not change, because existing states contain them.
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

import type { RolloutState } from "../../components/context.ts";
import { type AppliedSettingsByPath, parseAppliedValues } from "./appliedSettings.ts";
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

/** The value of `stepsFinished` that marks every rollout record as unfinished, because records count from 1. */
const NONE_FINISHED = 0;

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
