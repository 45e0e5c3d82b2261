/**
 * An `up` that began and did not come to its end. It may have rolled some nodes and left others: what follows must be legal from where it
 * was going as well as from what was applied last, and Jobs that saw to the nodes before it see to them again.
 *
 * An example: the first `up` ends, so that record 1 is finished. The second one opens listeners with TLS (`security.alongside`), begins
 * record 2 and is cut short: some nodes have them, others don't. The third one may open them everywhere or close them again; one that
 * puts them to use is refused, as it is legal from nodes that have them alone.
 */
import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../components/settings.ts";
import { isSharedByNodes } from "../settings/schemaKeys.ts";
import { type AppliedValues, appliedValue, appliedValues } from "./appliedSettings.ts";
import { withHistory } from "./history.ts";
import type { LastUp, RolloutRecord } from "./read.ts";
import { podLines } from "./restartPlan.ts";

const isUnfinished = ({ record, stepsFinished }: LastUp): boolean =>
  record !== undefined && record.number !== stepsFinished;

/** Makes the next deployment send every object and run every Job again, so that the preflight Job drains nodes that were added by hand. */
export const asUnfinished = (last: LastUp): LastUp => ({ ...last, stepsFinished: 0 });

/** The settings that nodes share, or the others. */
const part = (values: AppliedValues, shared: boolean): AppliedValues =>
  Object.fromEntries(Object.entries(values).filter(([path, value]) => isSharedByNodes(path, value) === shared));

const brokersOf = (values: AppliedValues | undefined): number => Number(appliedValue(values, "kafka.replicas"));

function votersOf(values: AppliedValues | undefined): number {
  if (appliedValue(values, "controllers.mode") !== "dedicated") return brokersOf(values);
  const controllers = Number(appliedValue(values, "controllers.replicas"));
  return appliedValue(values, "controllers.joining") === true ? controllers + brokersOf(values) : controllers;
}

/** Settings that nodes may have beside the applied ones: these, with what each `up` that did not finish has begun. */
export function unfinishedSettings(last: LastUp): AppliedValues[] {
  const { applied, record } = last;
  if (applied === undefined || record === undefined || !isUnfinished(last)) return [];
  return record.begun.map((begun) => ({ ...part(applied, false), ...begun }));
}

/** The numbers of brokers that an unfinished deployment may have left: its own, and the lowest of the unfinished ones before it. */
function brokersBegun(record: RolloutRecord | undefined): number[] {
  // The brokers are the last of the lines that podLines writes.
  const own = / × (\d+):/.exec(record?.pods?.at(-1) ?? "")?.[1];
  return record?.isNew
    ? []
    : [own, record?.joinedFrom].flatMap((count) => (count === undefined ? [] : [Number(count)]));
}

const idsOf = (voters: readonly number[] = []): string => voters.join();

/**
 * The record of an `up` that leads to some settings; that of the last one where that came to its end and says the same.
 * @param pods what it makes, see {@link RolloutRecord.pods}
 * @param firstVoters see {@link RolloutRecord.firstVoters}
 */
export function nextRollout(
  last: LastUp,
  settings: AppliedValues,
  pods: readonly string[],
  firstVoters?: readonly number[],
): RolloutRecord {
  const { applied, record, stepsFinished = 0 } = last;
  const unfinished = isUnfinished(last);
  const next = part(settings, true);
  const from = record !== undefined && unfinished ? record.begun : applied === undefined ? [] : [part(applied, true)];
  const known = from.some((begun) => isDeepStrictEqual(begun, next));
  const isSame = record?.pods?.join() === pods.join() && idsOf(record.firstVoters) === idsOf(firstVoters);
  if (record !== undefined && !unfinished && known && isSame) return record;
  const formerBrokers = brokersOf(applied);
  const fewestBrokers = Math.min(applied ? formerBrokers : Infinity, ...(unfinished ? brokersBegun(record) : []));
  return {
    format: 2,
    number: Math.max(record?.number ?? 0, stepsFinished) + 1,
    begun: known ? from : [...from, next],
    pods,
    resumed: (record?.resumed ?? 0) + (unfinished ? 1 : 0),
    ...(applied === undefined ? { isNew: true } : {}),
    ...(formerBrokers > brokersOf(settings) ? { formerBrokers } : {}),
    ...(fewestBrokers < brokersOf(settings) ? { joinedFrom: fewestBrokers } : {}),
    ...(votersOf(applied) === 1 && votersOf(settings) > 1 ? { growsFromOne: true } : {}),
    ...(firstVoters === undefined ? {} : { firstVoters }),
  };
}

/** What an `up` with these settings begins; default that of a new stack. */
export const rolloutTo = (settings: Settings, last: LastUp = {}, firstVoters?: readonly number[]): RolloutRecord =>
  withHistory(
    nextRollout(last, appliedValues(settings), podLines(settings), firstVoters),
    last,
    appliedValues(settings),
  );

type Metadata = { readonly name?: string; readonly annotations?: Readonly<Record<string, string>> };

/**
 * What goes on after an `up` that did not finish sends every object whole. One that was killed has changed objects of which the state
 * still says what they were before: those that the next `up` is to leave so would stay as the dead one left them, and the StatefulSet
 * would go on rolling to a template that nobody asks for any more.
 * @param resumed how many an `up` found unfinished so far: it stays as it is while nothing is cut short
 */
export function forceFullUpdate(resumed: number): pulumi.ResourceTransformation {
  const again = String(resumed);
  return ({ type, props, opts }) => {
    if (resumed === 0 || !type.startsWith("kubernetes:") || LEFT_OUT.includes(type)) return undefined;
    const metadata = pulumi.output(props["metadata"] as pulumi.Input<Metadata | undefined>).apply((former = {}) => ({
      ...former,
      ...(type === JOB
        ? // It may still run, and nothing of it can be changed.
          { name: `${former.name}-${again}` }
        : { annotations: { ...former.annotations, "kafka-platform/resumed": again } }),
    }));
    return {
      props: { ...props, metadata, ...(WORKLOADS.includes(type) ? { spec: newGeneration(props, resumed) } : {}) },
      opts,
    };
  };
}

/**
 * Of a StatefulSet or a Deployment the provider keeps what its watch shows once pods are ready, and knows by the generation alone what is
 * from before its own change. New annotations don't count there: the state would have the old ones now and then, and the next preview a
 * change. A second more before a pod that is ready counts as available does count, and restarts none.
 */
const newGeneration = (props: Readonly<Record<string, unknown>>, resumed: number): pulumi.Output<object> =>
  pulumi
    .output(props["spec"] as pulumi.Input<{ readonly minReadySeconds?: number }>)
    .apply((spec) => (resumed % 2 === 0 ? spec : { ...spec, minReadySeconds: (spec.minReadySeconds ?? 0) + 1 }));

const WORKLOADS: readonly string[] = ["kubernetes:apps/v1:StatefulSet", "kubernetes:apps/v1:Deployment"];

/**
 * Somebody may have relaxed the disruption budget by hand to drain a Kubernetes node, so resuming must not reset it. The patched Secret
 * outlives the state, and an annotation would stay on it.
 */
const LEFT_OUT: readonly string[] = ["kubernetes:policy/v1:PodDisruptionBudget", "kubernetes:core/v1:SecretPatch"];
const JOB = "kubernetes:batch/v1:Job";
