/**
 * Decides whether the restart Job may roll a failed restart back. Only the settings that are listed here are rolled back,
 * so that a future setting is safe by default.
 */
import { kafkaNodeSets } from "../../../components/allNodeSets.ts";
import { nodeConfigFiles } from "../../../components/brokers/statefulSet.ts";
import { describePodSets } from "../../../components/podTemplates.ts";
import type { Settings } from "../../../components/settings.ts";
import { formatSettingPath, parseSettingPath } from "../../../components/shared/settings/path.ts";
import { NODE_CONFIG_FILES } from "../../../kafka/paths.ts";
import { PREFLIGHT_RULE } from "../../settings/rules/inCluster.ts";
import { isRestartOnly, isSharedByNodes } from "../../settings/schemaKeys.ts";
import {
  type AppliedSettingsByPath,
  addSettingsMissingFromState,
  flattenAppliedSettings,
  readAppliedValue,
  toAppliedSettings,
} from "../appliedSettings.ts";
import { interruptedDeploymentSettings } from "../history.ts";
import { unfinishedNodeSettings } from "../interrupted.ts";
import type { PreviousUpdate } from "../read.ts";
import { listChangedNodeSettings, revertPaths } from "../restartCauses.ts";
import type { PodSetChange } from "../restartPlan.ts";

/** These are rolled back in addition to the restart-only settings, including everything below them. */
const REVERSIBLE_SETTINGS = [
  "kafka.config",
  "kafka.networkThreads",
  "kafka.ioThreads",
  "monitoring.enabled",
  "monitoring.nodes",
];

/** A broker that has run with a newer value may have written data that it cannot read with the old value. */
const FORMAT_PROPERTIES = ["inter.broker.protocol.version", "log.message.format.version"];

/** These belong to procedures whose steps change more than pod templates, so they prevent any rollback. */
const PROCEDURE_SETTINGS = ["security", "certificates", "coordination", "kafka.metadataVersion"];

/** Each examination builds the pod templates, and only serves to name the right setting. */
const MAX_EXAMINED_SETTINGS = 50;

const isAtOrBelow = (path: string, parents: readonly string[]): boolean =>
  parents.some((parent) => path === parent || path.startsWith(`${parent}.`) || path.startsWith(`${parent}[`));

/** @param changed the paths of all settings that change together with this one */
function isReversibleSetting(path: string, changed: readonly string[]): boolean {
  const keys = parseSettingPath(path);
  if (keys[1] === "config" && FORMAT_PROPERTIES.includes(keys[2] ?? "")) return false;
  const isUnchanged = (other: readonly string[]): boolean =>
    !changed.some((each) => isAtOrBelow(each, [formatSettingPath(other)]));
  return isAtOrBelow(path, REVERSIBLE_SETTINGS) || isRestartOnly(keys, isUnchanged);
}

/**
 * Returns what the nodes start with, apart from the properties that can change at runtime. The init script is not part of
 * the pod template, but a rollback restores it too.
 */
function describeNodes(values: AppliedSettingsByPath): string | undefined {
  try {
    const settings = toAppliedSettings(values);
    return JSON.stringify([
      describePodSets(settings).map(({ name, replicas, digest }) => [name, replicas, digest]),
      kafkaNodeSets(settings).map((set) => nodeConfigFiles(set)[NODE_CONFIG_FILES.init]),
    ]);
  } catch {
    return undefined;
  }
}

/** Returns the first setting whose change from `applied` must not be rolled back. */
function findIrreversibleSetting(applied: AppliedSettingsByPath, next: AppliedSettingsByPath): string | undefined {
  const changed = listChangedNodeSettings(applied, next);
  const reversible = changed.filter((path) => isReversibleSetting(path, changed));
  const others = changed.filter((path) => !reversible.includes(path));
  const isProcedure = (path: string): boolean =>
    isAtOrBelow(path, PROCEDURE_SETTINGS) ||
    [applied, next].some((values) => isSharedByNodes(path, values[path] ?? ""));
  const step = others.find(isProcedure);
  if (step !== undefined) return step;
  const original = describeNodes(applied);
  if (others.length === 0 || (original && describeNodes(revertPaths(applied, next, reversible)) === original))
    return undefined;
  const changedNodes = describeNodes(next);
  const isCause = (path: string): boolean => describeNodes(revertPaths(applied, next, [path])) !== changedNodes;
  return others.slice(0, MAX_EXAMINED_SETTINGS).find(isCause) ?? others[0];
}

function findObstacle(
  previous: PreviousUpdate,
  settings: Settings,
  changes: readonly PodSetChange[],
): string | undefined {
  const { applied: stored = {} } = previous;
  const complete = (values: AppliedSettingsByPath) => addSettingsMissingFromState(values, settings);
  const applied = complete(stored);
  const isResized = ({ replicas: [before, after], started, left }: PodSetChange): boolean =>
    before !== after || (started ?? left) !== undefined;
  if (changes.some(isResized)) return "the number of nodes changes too";
  // The rollback restores only a template with which a pod is Ready.
  const deleted = changes.find(({ orphans }) => orphans?.length === 0);
  if (deleted) return `StatefulSet ${deleted.name} was deleted together with its pods`;
  const own = findIrreversibleSetting(applied, flattenAppliedSettings(settings));
  if (own !== undefined) return `${own} changes, which is not safe to roll back`;
  for (const values of [...interruptedDeploymentSettings(previous), ...unfinishedNodeSettings(previous)]) {
    const earlier = findIrreversibleSetting(applied, complete(values));
    if (earlier !== undefined) return `an unfinished deployment has changed ${earlier}, which is not safe to roll back`;
  }
  if (settings.allowUnsafe.some(({ rule }) => rule === PREFLIGHT_RULE.id))
    return `the stack overrides the rule ${PREFLIGHT_RULE.id}`;
  if (readAppliedValue(stored, "repair.enabled") !== true || settings.repair.enabled !== true)
    return "that needs repair.enabled=true, both in this deployment and in the previous one";
  return undefined;
}

export interface RollbackPlan {
  /** Completes the sentence "It is not rolled back, because …". Without an obstacle, a failed restart is rolled back. */
  readonly obstacle?: string;
}

/** Returns undefined unless running pods get a template that the last finished deployment did not have. */
export function planRollback(
  previous: PreviousUpdate,
  settings: Settings,
  changes: readonly PodSetChange[],
): RollbackPlan | undefined {
  if (!changes.some(({ restart, interruption }) => restart && interruption !== "undone")) return undefined;
  const obstacle = findObstacle(previous, settings, changes);
  return obstacle === undefined ? {} : { obstacle };
}

export const formatRollbackPlan = ({ obstacle }: RollbackPlan): string =>
  obstacle === undefined
    ? "If the restart fails, it is rolled back."
    : `If the restart fails, it is not rolled back, because ${obstacle}.`;
