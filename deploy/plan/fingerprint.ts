/**
 * Computes a fingerprint, a token that identifies a preview's plan and can be stored, sent and compared. An approver
 * approves the fingerprint, and a deployment with it applies exactly that plan or nothing. Each part has its own
 * digest, so that an error can report which part changed. One more digest follows for each platform in which a change waits
 * for a maintenance window (see heldApproval.ts).
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { EngineEvent } from "@pulumi/pulumi/automation/index.js";
import { pulumiSdkVersion } from "../../local/versions.ts";
import type { PlatformPlan } from "../../stacks/plan/types.ts";
import type { AppliedSettingsByPath } from "../../stacks/state/appliedSettings.ts";
import { parseFinishedUpdateRecord } from "../../stacks/state/formats.ts";
import { isFinishedStashUrn } from "../../stacks/state/read.ts";
import type { OperationResult } from "../engine/results.ts";
import { whyItMatters } from "./dataLoss.ts";
import { findUndoneChanges } from "./manualChanges.ts";
import { describeNewStack, sectionsWithEnabledFlag } from "./newStack.ts";

/**
 * The parts of a fingerprint. Causes come before their effects: for example, different settings lead to different
 * steps.
 */
const DIFFERENCE_MESSAGES = {
  target: "the cluster or the state backend differs",
  versions: "kafka-platform, Pulumi or a provider has a different version",
  settings: "the settings differ",
  state: "the stack was changed after the preview",
  steps: "the planned steps differ",
} as const;
export type FingerprintPart = keyof typeof DIFFERENCE_MESSAGES;
const PART_NAMES = Object.keys(DIFFERENCE_MESSAGES) as FingerprintPart[];

/**
 * The version comes first, so that a fingerprint in a future format is recognised as different and not as truncated.
 */
const FORMAT_VERSION = "1";
/** Each digest has 96 bits, which makes it infeasible to find another plan with the same digest. */
const DIGEST_LENGTH = 16;

const digest = (value: unknown): string =>
  createHash("sha256")
    .update(JSON.stringify(value ?? null, (_, item: unknown) => sortKeys(item)))
    .digest("base64url")
    .slice(0, DIGEST_LENGTH);

const sortKeys = (item: unknown): unknown =>
  typeof item === "object" && item !== null && !Array.isArray(item)
    ? Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1)))
    : item;

export const createPlanFingerprint = (parts: Readonly<Record<FingerprintPart, unknown>>): string =>
  [FORMAT_VERSION, ...PART_NAMES.map((name) => digest(parts[name]))].join(".");

/** A change that waits has the same digest as its deployment in the window. */
const digestPlatformChange = ({ name, held, change }: PlatformPlan): string => digest([name, held?.change ?? change]);

const listHeldDigests = (fingerprint: string): string[] => fingerprint.split(".").slice(PART_NAMES.length + 1);

export const hasHeldChange = (fingerprint: string): boolean => listHeldDigests(fingerprint).length > 0;

/** Whether the platform holds or deploys a change that waited in the plan with this fingerprint. */
export const coversHeldChange = (fingerprint: string, platform: PlatformPlan): boolean =>
  listHeldDigests(fingerprint).includes(digestPlatformChange(platform));

/** Every account that can preview can list these kinds, so the approver and the deployer see the same changes to them. */
const ALWAYS_VISIBLE_KINDS: readonly string[] = [
  "StatefulSet",
  "Deployment",
  "CronJob",
  "PodDisruptionBudget",
  "Service",
];

export function fingerprintPlan(
  preview: OperationResult,
  recorder: PlanRecorder,
  target: unknown,
  pulumiVersion: string,
): string {
  const { steps, ...parts } = recorder.parts();
  // The inputs of a step do not show that it overwrites a manual change.
  const undone = preview.steps
    .flatMap((step) => findUndoneChanges(preview, step))
    .flatMap(({ kind, title, path }) => (ALWAYS_VISIBLE_KINDS.includes(kind) ? `${title} ${path}` : []));
  const ofSteps = createPlanFingerprint({
    ...parts,
    target,
    versions: readVersions(pulumiVersion),
    steps: [steps, undone.sort()],
  });
  const waiting = preview.platformPlans?.filter(({ held }) => held !== undefined) ?? [];
  return [ofSteps, ...waiting.map(digestPlatformChange)].join(".");
}

/** Returns the parts that differ, or all parts if the approved fingerprint has a different format. */
export function diffFingerprints(approved: string, now: string): FingerprintPart[] {
  const [before, after] = [approved.split("."), now.split(".")];
  if (before[0] !== FORMAT_VERSION || before.length <= PART_NAMES.length) return PART_NAMES;
  const holdsOtherChange = listHeldDigests(approved).join() !== listHeldDigests(now).join();
  return PART_NAMES.filter(
    (part, index) => before[index + 1] !== after[index + 1] || (part === "settings" && holdsOtherChange),
  );
}

/** Whether the part says where and with which software a plan was made, and not what the plan does. */
export const isContextPart = (part: FingerprintPart): boolean => part === "target" || part === "versions";

/** Returns the parts that differ among those that need no preview. */
export function diffPlanContext(approved: string, target: unknown, pulumiVersion: string): FingerprintPart[] {
  const now = createPlanFingerprint({
    target,
    versions: readVersions(pulumiVersion),
    settings: null,
    state: null,
    steps: null,
  });
  return diffFingerprints(approved, now).filter(isContextPart);
}

/** @param changed what the program has found to differ from the confirmed plan (see stacks/plan/confirmed.ts) */
export const toFingerprintPart = (changed: string): FingerprintPart =>
  changed === "settings" || changed === "state" ? changed : "steps";

export const describeFingerprintDiff = (parts: readonly FingerprintPart[]): string =>
  parts.map((part) => DIFFERENCE_MESSAGES[part]).join("; ");

interface ResourceState {
  readonly id?: string;
  readonly inputs?: { readonly input?: unknown };
  readonly outputs?: { readonly appliedShape?: unknown };
}

export interface PlanRecorder {
  readonly onEvent: (event: EngineEvent) => void;
  readonly parts: () => Pick<Readonly<Record<FingerprintPart, unknown>>, "settings" | "state" | "steps">;
  readonly settingsOverview: () => Pick<OperationResult, "newStackPlan" | "disabledComponents">;
}

/**
 * Records the current and planned state of each resource from the engine's events, in which secrets are already masked.
 */
export function createPlanRecorder(): PlanRecorder {
  const currentByUrn = new Map<string, unknown>();
  const plannedByUrn = new Map<string, unknown>();
  let [before, after]: (AppliedSettingsByPath | undefined)[] = [];
  let wasDeployed = false;
  return {
    onEvent: ({ resourcePreEvent }) => {
      if (resourcePreEvent === undefined) return;
      const { op, urn, type, ...metadata } = resourcePreEvent.metadata;
      const [old, next] = [metadata.old, metadata.new] as (ResourceState | undefined)[];
      // Outputs are excluded, because they depend on when the provider read them, which is irrelevant to an approval.
      if (old) currentByUrn.set(urn, [old.id, digest(old.inputs)]);
      // Update and replace are distinguished only if data would be lost, because an unfinished Job is replaced but
      // would be updated a minute later.
      const loses = whyItMatters(type) !== undefined && /delete|replace/.test(op);
      if (op !== "delete-replaced") plannedByUrn.set(urn, [digest(next?.inputs), loses]);
      // The first releases stored the applied settings only in the stack's outputs.
      wasDeployed ||= isFinishedStashUrn(urn) ? Boolean(old) : old?.outputs?.appliedShape !== undefined;
      if (!isFinishedStashUrn(urn)) return;
      before = parseFinishedUpdateRecord(old?.inputs?.input)?.settings;
      after = parseFinishedUpdateRecord(next?.inputs?.input)?.settings;
    },
    parts: () => ({ settings: after, state: toUnorderedObject(currentByUrn), steps: toUnorderedObject(plannedByUrn) }),
    settingsOverview: () => {
      if (after === undefined) return {};
      if (!wasDeployed) return { newStackPlan: describeNewStack(after) };
      const disabledBefore = sectionsWithEnabledFlag(before ?? {}, false);
      return {
        disabledComponents: sectionsWithEnabledFlag(after, false).filter((key) => disabledBefore.includes(key)),
      };
    },
  };
}

/** The order must not affect the digest, because the engine processes resources in parallel. */
const toUnorderedObject = (map: ReadonlyMap<string, unknown>): unknown => Object.fromEntries(map);

/** Returns the versions of the software that produces the plan. Each SDK requests the provider of its own version. */
function readVersions(pulumi: string): Readonly<Record<string, string>> {
  const file = readFileSync(join(import.meta.dirname, "..", "..", "package.json"), "utf8");
  const { version } = JSON.parse(file) as { version: string };
  // The program that installs this package chooses these, whereas the package's version determines the other SDKs.
  const installed = ["kubernetes", "pulumi", "random"].map(
    (name) => [`@pulumi/${name}`, pulumiSdkVersion(name)] as const,
  );
  return { "kafka-platform": version, ...Object.fromEntries(installed), pulumi };
}
