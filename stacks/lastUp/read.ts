/**
 * What the last `up` left in the stack's state: the only reader of it, in all forms that a release has written. Names and forms of what
 * is stored stay as they are, for states have them.
 *
 * | stored | holds |
 * |---|---|
 * | Stash `steps` | what an `up` begins, written before any node is touched |
 * | Stash `applied` | the settings of the last `up` that did all that they ask for, and the pods that it made |
 * | Stash `identity-former` | what was drawn by a state before this one; brokers that a first `up` found, see runningPlatform.ts |
 * | outputs `appliedShape`, `podTemplates`, `stepsFinished` | the same as `applied`, for people, and all that the first two releases have |
 * | outputs `restartPlan`, `topicPlan`, `userPlan`, `volumePlan` | what the last change did |
 *
 * A platform with a name has its name before that of each Stash, and the outputs are those of its component.
 */
import * as pulumi from "@pulumi/pulumi";
import { CLUSTER, drawnId } from "../../components/brokers/clusterIdObjects.ts";
import type { DrawnValues } from "../../components/shared/drawn.ts";
import { valueAt } from "../../components/shared/settings/path.ts";
import { type AppliedValues, parseApplied } from "./appliedSettings.ts";
import {
  type ProviderConfig,
  requireEngine,
  type StateResources,
  stackOutputs,
  stateResources,
} from "./engineCalls.ts";

export const PLATFORM_TYPE = "kafka-platform:index:KafkaPlatform";
export const KUBERNETES_PROVIDER = "kubernetes";
export const STEPS_STASH = "steps";
export const FINISHED_STASH = "applied";
export const FORMER_STASH = "identity-former";
/** Resource of the Secret beside the volumes, see identity.ts. */
export const IDENTITY = "identity";

/** Outputs that say what the last change did, a line each. */
export const PLANS = ["restartPlan", "topicPlan", "userPlan", "volumePlan"] as const;
export type Plans = Readonly<Partial<Record<(typeof PLANS)[number], readonly string[]>>>;
/** All outputs by which the next `up` goes on, but the cluster id. */
export const STORED_OUTPUTS: readonly string[] = ["appliedShape", "podTemplates", "stepsFinished", ...PLANS];

/** Digest of the pod template by name of the StatefulSet: kept so that a new program's template is noticed. */
export type PodTemplates = Readonly<Record<string, string>>;

/** What an `up` begins. */
export interface RolloutRecord {
  readonly format: 2;
  /** Counts records that differ, from 1. */
  readonly number: number;
  /** Where nodes may be: of each place the settings that nodes must have in common. */
  readonly begun: readonly AppliedValues[];
  /** Digest of all settings: an approved plan that was made of others is refused here, before anything changes. */
  readonly settings?: string;
  /** The sets of pods that the newest of them leads to, a line each. */
  readonly pods?: readonly string[];
  /** How many an `up` found that one before it had not finished, see interrupted.ts. */
  readonly resumed?: number;
  /** Whether no `up` has come to its end yet. */
  readonly isNew?: true;
  /** Brokers that there were, where it leaves fewer. */
  readonly formerBrokers?: number;
  /** The lowest id of the brokers that the deployment adds, or keeps after an interrupted scale-down. */
  readonly joinedFrom?: number;
  /** Whether one voter alone had the metadata, and others are about to join it. */
  readonly growsFromOne?: true;
  /** Node ids of the voters that the cluster began with, where their set can change; the same in each record, until the cluster is lost. */
  readonly firstVoters?: readonly number[];
  /** The settings that this deployment changes, after those of the interrupted deployments before it; see history.ts. */
  readonly edits?: readonly AppliedValues[];
  /** The last entries of topics that were removed from the settings and stayed in Kafka. */
  readonly leftOut?: AppliedValues;
}

/** As the first two releases kept it: settings as lines of the output `appliedShape`. */
type FormerRecord = Omit<RolloutRecord, "format" | "begun"> & { readonly begun: readonly (readonly string[])[] };

/** What an `up` has finished. Up to format 1 the Stash held a digest alone, and outputs of the stack the rest. */
export interface FinishedRecord {
  readonly format: 2;
  /** That of what it began. */
  readonly number: number;
  readonly settings: AppliedValues;
  readonly podTemplates: PodTemplates;
}

/**
 * How far an `up` came: the number of its record where it was whole. Else the record itself, as nodes may have been among its targets,
 * and `--target` leaves the Stash as it was.
 */
export type StepsReached = number | RolloutRecord;

/** All of it. A stack that was never brought up has nothing of this, one of an older program less. */
export interface LastUp extends Plans {
  /** Of the platform, where it has one. */
  readonly name?: string | undefined;
  /** The settings that were applied; undefined where no `up` has come to its end. */
  readonly applied?: AppliedValues | undefined;
  readonly podTemplates?: PodTemplates | undefined;
  /** What was begun last, be it unfinished. */
  readonly record?: RolloutRecord | undefined;
  /** Number of the record that the last whole `up` had. */
  readonly stepsFinished?: number | undefined;
  readonly clusterId?: string;
  readonly drawn?: DrawnBefore;
}

/** What the state has of what was drawn for the stack. */
interface DrawnBefore {
  /** Whether it has drawn the cluster id itself. */
  readonly hasClusterId: boolean;
  /** Whether the Secret beside the volumes is the stack's. */
  readonly hasSecret: boolean;
  /** By a state before it. */
  readonly former: DrawnValues;
}

/** Records of steps count from 1. */
const NONE_FINISHED = 0;

interface StoredOutputs extends Plans {
  readonly clusterId?: string;
  readonly appliedShape?: string;
  readonly podTemplates?: PodTemplates;
  readonly stepsFinished?: StepsReached;
}

export interface State {
  readonly outputs: Readonly<Record<string, unknown>>;
  readonly resources: StateResources;
}

/**
 * Asks the engine, which has the state of every backend, in a preview as in an `up`; and no cluster.
 * @param returnsOutputs whether the program is known to return the platform's outputs: then a stack without any is new
 */
export async function readState(returnsOutputs: boolean): Promise<State> {
  const name = `${pulumi.getOrganization()}/${pulumi.getProject()}/${pulumi.getStack()}`;
  const outputs = await stackOutputs(name);
  const isNew = returnsOutputs && Object.keys(outputs).length === 0;
  return { outputs, resources: isNew ? {} : await stateResources(name) };
}

/** Where the resources of a platform are in the state. */
export interface Place {
  /** Undefined for the platform without a name. */
  readonly name: string | undefined;
  /** What their URNs have before the types of the platform's own resources. */
  readonly urnStart: string;
}

/** @param component URN of the platform's component; default it has none */
export function placeOf(component?: string): Place {
  if (component === undefined)
    return { name: undefined, urnStart: `urn:pulumi:${pulumi.getStack()}::${pulumi.getProject()}::` };
  const at = component.lastIndexOf("::");
  return { name: component.slice(at + 2), urnStart: `${component.slice(0, at)}$` };
}

export const prefixOf = (name: string | undefined): string => (name === undefined ? "" : `${name}-`);

/** @throws RunError where the engine is too old for the program */
export async function readLastUp(state: State, place: Place): Promise<LastUp> {
  const { appliedShape, podTemplates, stepsFinished, ...others } = outputsOf(state, place);
  // A first `up` that has left neither outputs nor its last Stash begins anew, see runningPlatform.ts.
  const hasEnded = stashed(state.resources, place, FINISHED_STASH) !== undefined;
  const resources = hasEnded || (appliedShape ?? others.clusterId) !== undefined ? state.resources : {};
  const finished = readFinished(stashed(resources, place, FINISHED_STASH));
  const applied = finished?.settings ?? readApplied(appliedShape);
  await requireEngine(applied !== undefined);
  const begun = readRollout(stashed(resources, place, STEPS_STASH) as RolloutRecord | undefined);
  const former = (stashed(resources, place, FORMER_STASH) ?? {}) as DrawnValues;
  const drawn = resources[urnIn(place, RANDOM_ID, drawnId(CLUSTER))];
  const clusterId = others.clusterId ?? former[drawnId(CLUSTER)] ?? drawn?.outputs?.["b64Url"];
  return {
    ...others,
    name: place.name,
    ...(typeof clusterId === "string" && { clusterId }),
    applied,
    podTemplates: finished?.podTemplates ?? podTemplates,
    drawn: {
      hasClusterId: drawn !== undefined,
      hasSecret: resources[urnIn(place, SECRET_PATCH, IDENTITY)] !== undefined,
      former,
    },
    ...reached(begun, finished?.number, stepsFinished),
  };
}

function outputsOf({ outputs, resources }: State, { name, urnStart }: Place): StoredOutputs {
  if (name !== undefined) return resources[`${urnStart.slice(0, -1)}::${name}`]?.outputs ?? {};
  // The stack's outputs are what the program returns: they may be of something else, or of a platform with a name.
  const { clusterId, appliedShape } = outputs;
  const isOfNamed = Object.entries(resources).some(
    ([urn, found]) =>
      urn.includes(`${PLATFORM_TYPE}::`) && clusterId !== undefined && found.outputs?.["clusterId"] === clusterId,
  );
  return appliedShape === undefined || isOfNamed ? {} : outputs;
}

export interface StoredPlatform extends Place {
  /** Its own namespace, as each of its objects names it. */
  readonly namespaces: readonly unknown[];
  readonly cluster: ProviderConfig;
}

/** The platforms of which an `up` has begun. */
export function platformsIn({ resources }: State): StoredPlatform[] {
  const urns = Object.keys(resources);
  const named = urns.filter((urn) => urn.endsWith(`-${STEPS_STASH}`) && urn.includes(`${PLATFORM_TYPE}$${STASH}::`));
  const places = named.map((urn) => placeOf(urn.replace(`$${STASH}`, "").slice(0, -`-${STEPS_STASH}`.length)));
  return [placeOf(), ...places].flatMap((place) => {
    if (stashed(resources, place, STEPS_STASH) === undefined) return [];
    // The first release has no Secret beside the volumes, and a first `up` that failed early no StatefulSet.
    const sets = urns.filter(
      (urn) => urn.startsWith(`${place.urnStart}kafka:index:`) && urn.includes(`:StatefulSet::${prefixOf(place.name)}`),
    );
    const namespaces = [urnIn(place, SECRET_PATCH, IDENTITY), ...sets].map((urn) =>
      valueAt(resources[urn]?.outputs ?? {}, ["metadata", "namespace"]),
    );
    const cluster = resources[urnIn(place, "pulumi:providers:kubernetes", KUBERNETES_PROVIDER)]?.outputs ?? {};
    return [{ ...place, namespaces, cluster }];
  });
}

/** @param appliedShape the output, which commands read as well; undefined where there is none */
export const readApplied = (appliedShape: unknown): AppliedValues | undefined =>
  typeof appliedShape === "string" ? parseApplied(appliedShape) : undefined;

/** @param stashed input of the Stash; undefined where it has none, or one of before format 2 */
export const readFinished = (stashed: unknown): FinishedRecord | undefined =>
  (stashed as Partial<FinishedRecord> | null | undefined)?.format === 2 ? (stashed as FinishedRecord) : undefined;

/** @param stashed input of the Stash; undefined where there is none */
export function readRollout(stashed: RolloutRecord | FormerRecord | undefined): RolloutRecord | undefined {
  if (stashed === undefined || "format" in stashed) return stashed;
  return { ...stashed, format: 2, begun: stashed.begun.map((lines) => parseApplied(lines.join("\n"))) };
}

/** An `up` with targets says in an output how far it came, as it left the Stashes as they were. */
function reached(begun: RolloutRecord | undefined, finished: number | undefined, output: StepsReached | undefined) {
  const ofTargets = typeof output === "object" ? readRollout(output) : undefined;
  if (ofTargets !== undefined && ofTargets.number >= (finished ?? NONE_FINISHED)) {
    const record = ofTargets.number > (begun?.number ?? 0) ? ofTargets : begun;
    return { record, stepsFinished: NONE_FINISHED };
  }
  return { record: begun, stepsFinished: finished ?? (typeof output === "number" ? output : undefined) };
}

const STASH = "pulumi:index:Stash";
const SECRET_PATCH = "kubernetes:core/v1:SecretPatch";
const RANDOM_ID = "kafka:index:KafkaClusterId$random:index/randomId:RandomId";

const urnIn = ({ name, urnStart }: Place, type: string, id: string): string =>
  `${urnStart}${type}::${prefixOf(name)}${id}`;

const stashed = (resources: StateResources, place: Place, name: string): unknown =>
  pulumi.runtime.unwrapRpcSecret(resources[urnIn(place, STASH, name)]?.outputs?.["input"]);

/** Whether a URN is of the Stash that {@link readFinished} reads, of the platform without a name. */
export const isFinishedStash = (urn: string): boolean => urn.endsWith(`::${STASH}::${FINISHED_STASH}`);
