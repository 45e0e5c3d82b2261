/**
 * Predicts what a change does to the pods: which sets restart and why, which properties are updated live, and which
 * sets are untouched.
 */

import { describePodSets } from "../../components/podTemplates.ts";
import { parseSettingPath } from "../../components/shared/settings/path.ts";
import { listBrokers } from "../../kafka/brokers/brokers.ts";
import { hasPools } from "../../kafka/brokers/ids.ts";
import { restartBatchSize } from "../../kafka/brokers/restartBatches.ts";
import { redactPropertyValue } from "../../kafka/values/redaction.ts";
import {
  type AppliedSettings,
  type AppliedSettingsByPath,
  addSettingsMissingFromState,
  flattenAppliedSettings,
  formatSettingChange,
  toAppliedSettings,
} from "./appliedSettings.ts";
import type { PodTemplateDigests } from "./formats.ts";
import { type LabelledPodSet, labelPodSets } from "./pools/podSetLabels.ts";
import { findRestartCauses, podTemplateDigest } from "./restartCauses.ts";

export interface PodSetChange {
  readonly role: string;
  /** See {@link LabelledPodSet.label}. */
  readonly label: string;
  readonly name: string;
  /** The number of pods before and after the change. It is 0 for a set that is added or removed. */
  readonly replicas: readonly [before: number, after: number];
  /** The number of pods that may already exist, if an interrupted deployment was adding pods. */
  readonly started?: number;
  /** The number of pods that are left, if somebody has scaled the set down. The others start again instead of restarting. */
  readonly left?: number;
  /** The ordinals of the pods that still run, if somebody has deleted the StatefulSet. The others start again instead of restarting. */
  readonly orphans?: readonly number[];
  /** The number of pods that exist, if somebody has scaled the set up. */
  readonly scaledUpTo?: number;
  /** The claims of the removed brokers. They are listed only for a stack with pools, where their names vary. */
  readonly keptClaims?: readonly string[];
  /** Set if brokers of other pools keep running while these brokers restart. */
  readonly hasOtherPools?: true;
  /** Set if several of these brokers may restart at the same time. */
  readonly batchSize?: number;
  /** Whether every remaining pod is replaced. */
  readonly restart: boolean;
  /**
   * The setting changes that cause the restart, even if an interrupted deployment has already completed that restart.
   * The list is empty if the pod template does not change.
   */
  readonly reasons: readonly string[];
  /** The broker properties and log levels that are updated without a restart. */
  readonly live: readonly string[];
  /**
   * Set if an interrupted deployment was restarting these pods.
   * - `done`: that deployment restarted all of them, so no restart remains.
   * - `continued`: that deployment may have restarted some of them, and this deployment restarts the rest.
   * - `undone`: this deployment returns the restarted pods to the previous template.
   */
  readonly interruption?: "done" | "continued" | "undone";
  /** Set if somebody has already given the change to some pods by hand. These pods may not restart again. */
  readonly hasManualFix?: true;
}

export const podTemplateDigests = (settings: AppliedSettings): PodTemplateDigests =>
  Object.fromEntries(describePodSets(settings).map(({ name, digest }) => [name, digest]));

/** Returns one line per pod set, with its name, its number of pods and the digest of its template. */
export const formatPodSetLines = (settings: AppliedSettings): string[] =>
  describePodSets(settings).map(({ name, replicas, digest }) => `${name} × ${replicas}: ${digest}`);

/**
 * Predicts what happens to each pod set.
 * @param applied the settings of the previous deployment
 * @param templates the template digests of the previous deployment. By default they are computed from `applied` with
 * this release.
 * @param interrupted the settings of the deployments that were interrupted since. If such a deployment has taken over a
 * manual fix, it has recorded its own template in `templates`.
 */
export function planPodChanges(
  applied: AppliedSettingsByPath,
  next: AppliedSettings,
  templates?: PodTemplateDigests,
  interrupted: readonly AppliedSettingsByPath[] = [],
): PodSetChange[] {
  const previous = addSettingsMissingFromState(applied, next);
  const previousSettings = toAppliedSettings(previous);
  const [before, after] = [labelPodSets(previousSettings), labelPodSets(next)];
  const batchSize = restartBatchSize(next);
  return listSetsInPlanOrder(before, after).map(({ role, label, name }): PodSetChange => {
    const [oldSet, newSet] = [before, after].map((sets) => sets.find((candidate) => candidate.label === label));
    const replicas = [oldSet?.replicas ?? 0, newSet?.replicas ?? 0] as const;
    const set = { role, label, name, replicas, ...(role === "brokers" && poolFacts(previousSettings, next, name)) };
    if (!oldSet || !newSet || replicas.includes(0)) return { ...set, restart: false, reasons: [], live: [] };
    const running = templates?.[name] ?? oldSet.digest;
    const restart = running !== newSet.digest;
    const reasons = restart ? explainRestart(running, newSet, [previous, ...interrupted], next) : [];
    const logLevels = role === "zookeeper" ? [] : changedLogLevels(previous, flattenAppliedSettings(next));
    return {
      ...set,
      ...(role === "brokers" && batchSize > 1 && { batchSize }),
      restart,
      reasons,
      live: restart ? [] : [...changedProperties(oldSet.live, newSet.live), ...logLevels],
    };
  });
}

/** Lists each set once. The sets of one role stay together, in the order in which the deployment restarts them. */
function listSetsInPlanOrder(before: readonly LabelledPodSet[], after: readonly LabelledPodSet[]): LabelledPodSet[] {
  const sets = [...after, ...before.filter(({ label }) => !after.some((set) => set.label === label))];
  const roles = [...new Set([...before, ...after].map(({ role }) => role))];
  return roles.flatMap((role) => sets.filter((set) => set.role === role));
}

function poolFacts(
  previous: AppliedSettings,
  next: AppliedSettings,
  statefulSet: string,
): Pick<PodSetChange, "keptClaims" | "hasOtherPools"> {
  if (!hasPools(next)) return {};
  const remainingPods = new Set(listBrokers(next).map(({ pod }) => pod));
  const brokers = listBrokers(previous);
  const own = brokers.filter(({ pool }) => pool.statefulSet === statefulSet);
  return {
    keptClaims: own.filter(({ pod }) => !remainingPods.has(pod)).flatMap(({ claims }) => claims),
    ...(own.length < brokers.length ? { hasOtherPools: true } : {}),
  };
}

/**
 * Returns the reasons why pods that run the template with the digest `running` restart.
 * @param history the settings of the previous deployment, followed by those of interrupted deployments
 */
function explainRestart(
  running: string,
  { label, digest: wanted }: LabelledPodSet,
  history: readonly [AppliedSettingsByPath, ...AppliedSettingsByPath[]],
  next: AppliedSettings,
): string[] {
  const before = history.find((values) => podTemplateDigest(values, label) === running) ?? history[0];
  const rebuilt = podTemplateDigest(before, label);
  return [
    ...(rebuilt === wanted ? [] : findRestartCauses(before, flattenAppliedSettings(next), label)),
    // The digests make the text differ for every upgrade. Otherwise the preview would hide it as an unchanged output.
    ...(rebuilt === running
      ? []
      : [`this release of kafka-platform changes the pod template (${running} → ${rebuilt})`]),
  ];
}

function formatLiveValue(key: string, properties: ReadonlyMap<string, string>): string {
  const value = properties.get(key);
  return value === undefined ? "Kafka's default" : redactPropertyValue(key, value);
}

function changedProperties(before: ReadonlyMap<string, string>, after: ReadonlyMap<string, string>): string[] {
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((key) => before.get(key) !== after.get(key))
    .map((key) => `${key}: ${formatLiveValue(key, before)} → ${formatLiveValue(key, after)}`);
}

function changedLogLevels(before: AppliedSettingsByPath, after: AppliedSettingsByPath): string[] {
  const isLogLevel = (path: string) => {
    const [section, key, logger] = parseSettingPath(path);
    return section === "kafka" && key === "logLevels" && logger !== undefined;
  };
  return Object.keys({ ...before, ...after })
    .filter((path) => before[path] !== after[path] && isLogLevel(path))
    .sort()
    .map((path) => formatSettingChange(path, before, after));
}

/** Formats the restart plan as lines of text. The list is empty if no pod is touched and nothing is updated live. */
export function formatRestartPlan(changes: readonly PodSetChange[]): string[] {
  const isUnchanged = ({ restart, live, interruption, left, scaledUpTo, replicas: [before, after] }: PodSetChange) =>
    !restart &&
    (left ?? scaledUpTo) === undefined &&
    interruption === undefined &&
    live.length === 0 &&
    before === after;
  return changes.every(isUnchanged) ? [] : changes.flatMap(formatPodSetChange);
}

export const formatNoRestart = (label: string): string => `${label}: no restart`;

const CONDITIONS = {
  continued: ", unless the interrupted deployment has done so",
  undone: ", if changed by the interrupted deployment",
  done: "",
} as const;

const listOrdinals = (from: number, to: number): number[] =>
  Array.from({ length: to - from }, (_, index) => from + index);

/** @param ordinals in ascending order */
function formatPods(set: string, ordinals: readonly number[]): string {
  const [first = 0, last = 0] = [ordinals[0], ordinals.at(-1)];
  const isRange = ordinals.length > 1 && last - first + 1 === ordinals.length;
  return (isRange ? [first, last] : ordinals).map((ordinal) => `${set}-${ordinal}`).join(isRange ? " to " : ", ");
}

/** Returns the ordinals of the pods that exist and stay. If the template changes, these are the pods that restart. */
export function listRemainingPods({
  replicas: [deployed, after],
  started = 0,
  left,
  orphans,
  scaledUpTo,
}: PodSetChange): number[] {
  const count = left ?? Math.max(started, Math.min(scaledUpTo ?? deployed, after));
  return listOrdinals(0, count).filter((ordinal) => orphans?.includes(ordinal) ?? true);
}

function formatPodSetChange(change: PodSetChange): string[] {
  const {
    label,
    name,
    replicas: [deployed, after],
    started,
    orphans,
    scaledUpTo,
    keptClaims = [],
    hasOtherPools,
    batchSize,
    restart,
    reasons: because,
    live,
    interruption,
    hasManualFix,
  } = change;
  const before = scaledUpTo ?? deployed;
  if (before === 0 && after === 0) return [];
  const podRange = (from: number, to: number) => formatPods(name, listOrdinals(from, to));
  const remaining = listRemainingPods(change);
  const gone = listOrdinals(0, Math.min(before, after)).filter((ordinal) => !remaining.includes(ordinal));
  const start = `${gone.length === 1 ? "starts" : "start"} again after a manual ${orphans ? "deletion" : "scale-down"}`;
  const addition = `${after - before === 1 ? "is" : "are"} added${started === undefined ? "" : CONDITIONS.continued}`;
  const pace = batchSize ? `one first and then up to ${batchSize} at a time that share no partition` : "one at a time";
  // The restart Job waits for the pods that start again before it stops another one.
  const hasOtherPods = hasOtherPools === true || gone.length > 0;
  const how = remaining.length > 1 ? `restart, ${pace}` : hasOtherPods ? "restarts" : "restarts, with downtime";
  const removal = before - after === 1 ? "is removed, but its volume stays" : "are removed, but their volumes stay";
  const manualCondition = hasManualFix ? ", unless a manual change has done so" : "";
  const condition = interruption === undefined ? manualCondition : CONDITIONS[interruption];
  const reasons = because.map((reason) => `  ${reason}`);
  return [
    ...(after > before ? [`${label}: ${podRange(before, after)} ${addition}`] : []),
    ...(after < before ? [`${label}: ${podRange(after, before)} ${removal}`] : []),
    ...(keptClaims.length > 0 ? [`  claims that stay: ${keptClaims.join(", ")}`] : []),
    ...(gone.length > 0 ? [`${label}: ${formatPods(name, gone)} ${start}`] : []),
    ...(restart && remaining.length > 0
      ? [`${label}: ${formatPods(name, remaining)} ${how}${condition}, because of`]
      : []),
    ...(restart ? reasons : []),
    ...(interruption === "done"
      ? [`${label}: no restart; the interrupted deployment has already applied`, ...reasons]
      : []),
    ...(live.length > 0 ? [`${label}: no restart (dynamic update)`, ...live.map((key) => `  ${key}`)] : []),
    ...(!restart && !interruption && live.length === 0 && before === after ? [formatNoRestart(label)] : []),
  ];
}
