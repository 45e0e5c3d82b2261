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
 */
import * as pulumi from "@pulumi/pulumi";
import { CLUSTER, drawnId } from "../../components/brokers/clusterIdObjects.ts";
import type { DrawnValues } from "../../components/shared/drawn.ts";
import { type AppliedValues, parseApplied } from "./appliedSettings.ts";
import { requireEngine, type StateResources, stackOutputs, stateResources } from "./engineCalls.ts";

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
  /** Whether one voter alone had the metadata, and others are about to join it. */
  readonly growsFromOne?: true;
  /** Node ids of the voters that the cluster began with, where their set can change; the same in each record, until the cluster is lost. */
  readonly firstVoters?: readonly number[];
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

/**
 * Asks the engine, which has the state of every backend, in a preview as in an `up`; and no cluster.
 * @throws RunError where the engine is too old for the program
 */
export async function readLastUp(): Promise<LastUp> {
  const name = `${pulumi.getOrganization()}/${pulumi.getProject()}/${pulumi.getStack()}`;
  const outputs: StoredOutputs = await stackOutputs(name);
  const { appliedShape, podTemplates, stepsFinished, ...others } = outputs;
  // A stack without outputs may have no state either.
  const resources = Object.keys(outputs).length > 0 ? await stateResources(name) : {};
  const finished = readFinished(stashed(resources, FINISHED_STASH));
  const applied = finished?.settings ?? readApplied(appliedShape);
  await requireEngine(applied !== undefined);
  const begun = readRollout(stashed(resources, STEPS_STASH) as RolloutRecord | undefined);
  return {
    ...others,
    applied,
    podTemplates: finished?.podTemplates ?? podTemplates,
    drawn: {
      hasClusterId: find(resources, "random:index/randomId:RandomId", drawnId(CLUSTER)) !== undefined,
      hasSecret: find(resources, "kubernetes:core/v1:SecretPatch", IDENTITY) !== undefined,
      former: (stashed(resources, FORMER_STASH) ?? {}) as DrawnValues,
    },
    ...reached(begun, finished?.number, stepsFinished),
  };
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

const stashed = (resources: StateResources, name: string): unknown =>
  pulumi.runtime.unwrapRpcSecret(find(resources, STASH, name)?.outputs?.["input"]);
const STASH = "pulumi:index:Stash";

const find = (resources: StateResources, type: string, name: string) =>
  Object.entries(resources).find(([urn]) => isOf(urn, type, name))?.[1];

/** Below a component a URN has the types of its parents as well. */
const isOf = (urn: string, type: string, name: string): boolean =>
  urn.endsWith(`::${type}::${name}`) || urn.endsWith(`$${type}::${name}`);

/** Whether a URN is of the Stash that {@link readFinished} reads. */
export const isFinishedStash = (urn: string): boolean => isOf(urn, STASH, FINISHED_STASH);
