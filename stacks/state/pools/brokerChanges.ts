/**
 * Works out which brokers a deployment adds and removes, for its rollout record. A stack with pools records lists of
 * brokers. A stack without pools records numbers, because other values would run its Jobs again.
 */
import { type BrokerPod, hasPools, listBrokerPods } from "../../../kafka/brokers/ids.ts";
import { listBrokerSets } from "../../../kafka/brokers/pools.ts";
import {
  type AppliedSettings,
  type AppliedSettingsByPath,
  readAppliedValue,
  restoreAppliedSettings,
  toAppliedSettings,
} from "../appliedSettings.ts";
import type { RolloutRecord } from "../formats.ts";

type BrokerChanges = Pick<RolloutRecord, "formerBrokers" | "joinedFrom" | "leavingBrokers" | "joiningBrokers">;

/** The deployments that did not finish since the settings were last applied. */
export interface UnfinishedDeployments {
  /** The record of the most recent deployment. */
  readonly record: RolloutRecord;
  /** The settings that nodes may be running with. */
  readonly settings: readonly AppliedSettingsByPath[];
}

export const defaultPoolSize = (values: AppliedSettingsByPath | undefined): number =>
  Number(readAppliedValue(values, "kafka.replicas"));

/** @param applied undefined if no deployment has finished */
export function findBrokerChanges(
  applied: AppliedSettingsByPath | undefined,
  values: AppliedSettingsByPath,
  unfinished?: UnfinishedDeployments,
): BrokerChanges {
  const next = toAppliedSettings(values);
  if (!hasPools(next)) return changesOfDefaultPool(applied, values, unfinished?.record);
  return applied === undefined ? {} : changesOfPools(applied, next, unfinished);
}

function changesOfDefaultPool(
  applied: AppliedSettingsByPath | undefined,
  next: AppliedSettingsByPath,
  record: RolloutRecord | undefined,
): BrokerChanges {
  const [formerBrokers, brokers] = [defaultPoolSize(applied), defaultPoolSize(next)];
  // An unfinished deployment may have left its own target, or the lowest count of the unfinished deployments before it.
  const possibleCounts =
    record === undefined || record.isNew
      ? []
      : [
          recordedSize(record, String(readAppliedValue(next, "names.brokers"))),
          record.joinedFrom,
          ...(record.joiningBrokers ?? []),
        ].filter((count) => count !== undefined);
  const fewestBrokers = Math.min(applied ? formerBrokers : Infinity, ...possibleCounts);
  return {
    ...(formerBrokers > brokers ? { formerBrokers } : {}),
    ...(fewestBrokers < brokers ? { joinedFrom: fewestBrokers } : {}),
  };
}

function changesOfPools(
  applied: AppliedSettingsByPath,
  next: AppliedSettings,
  unfinished: UnfinishedDeployments | undefined,
): BrokerChanges {
  const brokersOf = (values: AppliedSettingsByPath): BrokerPod[] => {
    const settings = restoreAppliedSettings(values, next);
    return settings instanceof Error ? [] : listBrokerPods(settings);
  };
  const [before, after] = [brokersOf(applied), listBrokerPods(next)];
  const possible = new Map(
    [...before, ...(unfinished?.settings ?? []).flatMap(brokersOf)].map((broker) => [broker.id, broker]),
  );
  const leavingBrokers = [...possible.values()].filter(({ id }) => !includesId(after, id)).sort((a, b) => a.id - b.id);
  const joiningBrokers = after
    .map(({ id }) => id)
    .filter((id) => !includesId(before, id) || (unfinished !== undefined && mayHaveLeft(id, next, unfinished.record)));
  return {
    ...(leavingBrokers.length > 0 ? { leavingBrokers } : {}),
    ...(joiningBrokers.length > 0 ? { joiningBrokers } : {}),
  };
}

const includesId = (brokers: readonly BrokerPod[], id: number): boolean => brokers.some((broker) => broker.id === id);

/** Whether the unfinished deployment of `record`, or an unfinished deployment before it, was removing a broker. */
function mayHaveLeft(id: number, next: AppliedSettings, record: RolloutRecord): boolean {
  const pool = listBrokerSets(next).find(({ firstId, replicas }) => id >= firstId && id < firstId + replicas);
  if (pool === undefined || record.joiningBrokers?.includes(id)) return true;
  const joinedFrom = pool.name === undefined ? record.joinedFrom : undefined;
  return id - pool.firstId >= Math.min(recordedSize(record, pool.statefulSet) ?? Infinity, joinedFrom ?? Infinity);
}

/** Reads the size of a StatefulSet from the lines that `formatPodSetLines` wrote. */
function recordedSize({ pods = [] }: RolloutRecord, statefulSet: string): number | undefined {
  const size = / × (\d+):/.exec(pods.find((line) => line.startsWith(`${statefulSet} × `)) ?? "")?.[1];
  return size === undefined ? undefined : Number(size);
}
