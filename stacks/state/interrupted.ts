/**
 * Handles a deployment that started but did not finish. It may have restarted some nodes and not others. The next
 * change must therefore be valid both from the interrupted settings and from the last applied settings, and the Jobs
 * that watch over the nodes must run again.
 *
 * For example, the first deployment finishes record 1. The second one opens TLS listeners (`security.alongside`),
 * starts record 2 and is interrupted, so only some nodes have the listeners. The third one may open them everywhere or
 * close them again. It may not start using them, because that is valid only if all nodes have them.
 */
import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import { type Settings, settingsToJsonObject } from "../../components/settings.ts";
import { type ComponentSpec, mapKubernetesObjects, withIgnoredChanges } from "../../components/shared/objects.ts";
import { getAtPath, parseSettingPath } from "../../components/shared/settings/path.ts";
import { isRestartOnly, isSharedByNodes } from "../settings/schemaKeys.ts";
import { teamProblemRelocator } from "../settings/teams/problemLocation.ts";
import { type AppliedSettingsByPath, flattenAppliedSettings, readAppliedValue } from "./appliedSettings.ts";
import type { RolloutRecord } from "./formats.ts";
import { withDeploymentHistory } from "./history.ts";
import { defaultPoolSize, findBrokerChanges } from "./pools/brokerChanges.ts";
import type { PreviousUpdate } from "./read.ts";
import { formatPodSetLines } from "./restartPlan.ts";

export const isUnfinished = ({ record, stepsFinished }: PreviousUpdate): boolean =>
  record !== undefined && record.number !== stepsFinished;

/**
 * Marks the previous deployment as unfinished, so that this deployment sends every object and runs every Job again.
 * This is how the Jobs get to drain Kafka nodes that somebody added by hand, and to wait for nodes that were deleted.
 */
export const markAsUnfinished = (previous: PreviousUpdate): PreviousUpdate => ({ ...previous, stepsFinished: 0 });

/** Returns the settings that all nodes must share or, if `shared` is false, all other settings. */
const filterShared = (values: AppliedSettingsByPath, shared: boolean): AppliedSettingsByPath =>
  Object.fromEntries(Object.entries(values).filter(([path, value]) => isSharedByNodes(path, value) === shared));

const includesPools = (values: AppliedSettingsByPath): boolean =>
  Object.keys(values).some((path) => /^kafka\.pools[.[]/.test(path));

/**
 * Returns the values that a rollout record stores. With pools they include the size of the default pool, because the
 * rules compare the sizes of all pools with each other.
 */
function recordedValues(values: AppliedSettingsByPath): AppliedSettingsByPath {
  const size = includesPools(values) ? values["kafka.replicas"] : undefined;
  return { ...filterShared(values, true), ...(size === undefined ? {} : { "kafka.replicas": size }) };
}

function voterCount(values: AppliedSettingsByPath | undefined): number {
  if (readAppliedValue(values, "controllers.mode") !== "dedicated") return defaultPoolSize(values);
  const controllers = Number(readAppliedValue(values, "controllers.replicas"));
  return readAppliedValue(values, "controllers.joining") === true ? controllers + defaultPoolSize(values) : controllers;
}

/**
 * Returns the settings that nodes may be running with after an interruption, in addition to the applied settings. Each
 * result is the applied settings plus the changes of one unfinished deployment.
 */
export function unfinishedNodeSettings(previous: PreviousUpdate): AppliedSettingsByPath[] {
  const { applied, record } = previous;
  if (applied === undefined || record === undefined || !isUnfinished(previous)) return [];
  return record.begun.map((begun) => ({ ...filterShared(applied, false), ...begun }));
}

/**
 * Returns the settings of the deployments with pools that were interrupted before any deployment finished. Their
 * records have only the settings that nodes share, so `next` provides the rest.
 */
export function unfinishedFirstPoolSettings(
  { applied, record }: PreviousUpdate,
  next: AppliedSettingsByPath,
): AppliedSettingsByPath[] {
  if (applied !== undefined || record?.isNew !== true) return [];
  return record.begun.filter(includesPools).map((begun) => ({ ...filterShared(next, false), ...begun }));
}

/**
 * Returns the remedy for a change that conflicts with an interrupted deployment. It asks only for the settings that nodes
 * share, because another setting may be the reason why that deployment failed.
 * @param begun the settings of the last interrupted deployment, which the rules have accepted after all earlier ones
 */
export function formatInterruptedRemedy(begun: AppliedSettingsByPath, next: Settings): string {
  const [values, tree] = [flattenAppliedSettings(next), settingsToJsonObject(next)];
  const relocate = teamProblemRelocator(next);
  const isRequired = (keys: readonly string[]): boolean => {
    // The remedy must not declare a user or a pool that the stack file leaves out.
    const isInItem = ["users.items", "kafka.pools"].includes(keys.slice(0, 2).join("."));
    return !isRestartOnly(keys) && (!isInItem || getAtPath(tree, keys.slice(0, 3)) !== undefined);
  };
  // The record has only the shared settings, and controllers can join only in this mode.
  const implied = begun["controllers.joining"] === "true" ? { "controllers.mode": '"dedicated"' } : {};
  const assignments = Object.entries({ ...implied, ...filterShared(begun, true) })
    .filter(([path, value]) => value !== values[path] && isRequired(parseSettingPath(path)))
    .map(([path, value]) => `${relocate({ path, remedy: "" }).path}=${value.replace(/^"([a-z][\w-]*)"$/, "$1")}`);
  const first = assignments.length === 0 ? "deploy its settings" : `set ${assignments.join(", ")}, and deploy`;
  return `to finish the interrupted deployment, ${first}; if it changed no node, you can override this rule instead`;
}

const joinIds = (voters: readonly number[] = []): string => voters.join();

/**
 * Returns the rollout record for a deployment of `settings`. The previous record is reused if its deployment finished
 * and it describes the same nodes.
 * @param pods the pod sets to create, see {@link RolloutRecord.pods}
 * @param firstVoters see {@link RolloutRecord.firstVoters}
 */
export function nextRolloutRecord(
  previous: PreviousUpdate,
  settings: AppliedSettingsByPath,
  pods: readonly string[],
  firstVoters?: readonly number[],
): RolloutRecord {
  const { applied, record, stepsFinished = 0 } = previous;
  const unfinished = isUnfinished(previous);
  const next = recordedValues(settings);
  const earlierSettings =
    record !== undefined && unfinished ? record.begun : applied === undefined ? [] : [recordedValues(applied)];
  const isKnownState = earlierSettings.some((begun) => isDeepStrictEqual(begun, next));
  const isSame = record?.pods?.join() === pods.join() && joinIds(record.firstVoters) === joinIds(firstVoters);
  if (record !== undefined && !unfinished && isKnownState && isSame) return record;
  const interrupted = record && unfinished ? { record, settings: unfinishedNodeSettings(previous) } : undefined;
  const number = Math.max(record?.number ?? 0, stepsFinished) + 1;
  return {
    format: 2,
    number,
    begun: isKnownState ? earlierSettings : [...earlierSettings, next],
    pods,
    resumed: (record?.resumed ?? 0) + (unfinished ? 1 : 0),
    ...(applied === undefined ? { isNew: true } : {}),
    ...findBrokerChanges(applied, settings, interrupted),
    ...(voterCount(applied) === 1 && voterCount(settings) > 1 ? { growsFromOne: true } : {}),
    ...(firstVoters === undefined ? {} : { firstVoters }),
  };
}

/**
 * Returns the rollout record, including its history, for a deployment of these settings. Without `previous`, it is the
 * record of a new stack.
 */
export const createRolloutRecord = (
  settings: Settings,
  previous: PreviousUpdate = {},
  firstVoters?: readonly number[],
): RolloutRecord =>
  withDeploymentHistory(
    nextRolloutRecord(previous, flattenAppliedSettings(settings), formatPodSetLines(settings), firstVoters),
    previous,
    flattenAppliedSettings(settings),
  );

interface Metadata {
  readonly name?: string | undefined;
  readonly annotations?: object | undefined;
}
interface WorkloadSpec {
  readonly minReadySeconds?: number;
}

/**
 * Returns a transformation that makes the deployment after an interrupted one send every object in full. A killed
 * deployment may have changed objects without updating the state. If the next deployment wants the old values, Pulumi
 * would see no difference, and a StatefulSet would keep rolling out a template that nobody wants any more.
 * @param resumed how many deployments have found an unfinished predecessor. The count changes only after an
 * interruption.
 */
export function forceFullUpdate(resumed: number): pulumi.ResourceTransformation {
  return ({ type, props, opts }) => {
    const kind = type.slice(type.lastIndexOf(":") + 1);
    if (resumed === 0 || !type.startsWith("kubernetes:") || NEVER_FORCED_KINDS.includes(kind)) return undefined;
    const metadata = mapInput(props["metadata"] as pulumi.Input<Metadata | undefined>, (current = {}) =>
      kind === "Job"
        ? { ...current, name: mapInput(current.name, (name) => resumedMetadata(kind, { name }, resumed).name) }
        : resumedMetadata(kind, current, resumed),
    );
    if (!WORKLOAD_KINDS.includes(kind)) return { props: { ...props, metadata }, opts };
    const spec = mapInput(props["spec"] as pulumi.Input<WorkloadSpec>, (current) =>
      resumedSpec(kind, current, resumed),
    );
    return { props: { ...props, metadata, spec }, opts };
  };
}

/** Keeps a plain value plain, because the transformations of a calling program run later and read it. */
const mapInput = <T>(input: pulumi.Input<T>, change: (value: T) => unknown): unknown =>
  pulumi.Output.isInstance<T>(input) || input instanceof Promise
    ? pulumi.output(input).apply((value) => change(value as T))
    : change(input as T);

/** Returns an object's metadata as {@link forceFullUpdate} sends it. */
export function resumedMetadata<M extends Metadata>(kind: string, metadata: M, resumed: number): M {
  if (resumed === 0 || NEVER_FORCED_KINDS.includes(kind)) return metadata;
  // The old Job may still be running, and a Job is immutable, so it gets a new name.
  if (kind === "Job") return { ...metadata, name: `${metadata.name}-${resumed}` };
  const { annotations = {} } = metadata;
  const key = WAIT_ANNOTATION in annotations ? AWAITED_COUNT_ANNOTATION : "kafka-platform/resumed";
  return { ...metadata, annotations: { ...annotations, [key]: String(resumed) } };
}

const WAIT_ANNOTATION = "pulumi.com/waitFor";
/** The provider can ignore a key with a slash only if the key also has a dot. */
export const AWAITED_COUNT_ANNOTATION = "kafka-platform/resumed.count";
export const AWAITED_COUNT_PATH = `metadata.annotations["${AWAITED_COUNT_ANNOTATION}"]`;

/**
 * Keeps the count of {@link forceFullUpdate} from showing as a change after the deployment that has sent it. If the
 * provider waits for a condition, it may store the annotations of an earlier watch event.
 * @param lastResumed the count of the previous deployment
 */
export function ignoreResumedCount(
  specs: readonly ComponentSpec[],
  resumed: number,
  lastResumed: number | undefined,
): readonly ComponentSpec[] {
  if (resumed === 0 || resumed !== lastResumed) return specs;
  return mapKubernetesObjects(specs, (object) =>
    WAIT_ANNOTATION in (object.annotations ?? {}) ? withIgnoredChanges(object, [AWAITED_COUNT_PATH]) : object,
  );
}

/**
 * Gives a StatefulSet or Deployment a new generation without restarting a pod, by adding a second to `minReadySeconds`
 * whenever `resumed` is odd.
 *
 * A changed annotation alone does not start a new generation. Pulumi's Kubernetes provider stores the object from its
 * watch events, and can tell a stale event only by its generation. It would therefore sometimes store the old
 * annotations, and the next preview would show a change.
 */
export const resumedSpec = (kind: string, spec: WorkloadSpec, resumed: number): WorkloadSpec =>
  WORKLOAD_KINDS.includes(kind) && resumed % 2 === 1
    ? { ...spec, minReadySeconds: (spec.minReadySeconds ?? 0) + 1 }
    : spec;

const WORKLOAD_KINDS: readonly string[] = ["StatefulSet", "Deployment"];

/**
 * The kinds that {@link forceFullUpdate} leaves alone. A PodDisruptionBudget must not be reset, because somebody may
 * have relaxed it by hand to drain a Kubernetes node. A patched Secret must not get the annotation, because the Secret
 * outlives the stack and would keep it.
 */
const NEVER_FORCED_KINDS: readonly string[] = ["PodDisruptionBudget", "SecretPatch"];
