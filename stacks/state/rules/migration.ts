/** Change rules for the phases in which cluster metadata moves from ZooKeeper to KRaft. */

import type { Settings } from "../../../components/settings.ts";
import { formatSettingPath, getAtPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import {
  currentMigrationStage,
  formatStageSetting,
  MIGRATION_TRANSITIONS,
  type MigrationPhase,
  type MigrationStage,
} from "../../../kafka/coordination.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import {
  ALWAYS_ERROR,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  formatSettingValue,
  type ImmutableSetting,
  immutableSettingFindings,
  keepAppliedValueRemedy,
} from "./rule.ts";

const migrationStage = (settings: Pick<AppliedSettings | Settings, "coordination">): MigrationStage => {
  const phase = getAtPath(settings, ["coordination", "phase"]) as MigrationPhase | undefined;
  return currentMigrationStage({ mode: settings.coordination.mode, ...(phase === undefined ? {} : { phase }) });
};

const isUnderWay = (stage: MigrationStage): boolean => stage !== "zookeeper" && stage !== "done";

/** Whether the previous or the next settings are in the middle of the migration from ZooKeeper to KRaft. */
export const isMigrating = (previous: AppliedSettings, next: Settings): boolean =>
  isUnderWay(migrationStage(previous)) || isUnderWay(migrationStage(next));

const FROZEN_REASON = "the migration from ZooKeeper to KRaft needs the same nodes and the same release in all phases";
const frozenSetting = (...path: string[]): ImmutableSetting => ({
  path,
  why: FROZEN_REASON,
  remedy: "undo the change until coordination.mode=kraft is deployed",
});

/**
 * Reports a change of `inter.broker.protocol.version` during the migration. The controllers' storage is formatted for
 * that version, so the controllers reject a broker with a different version.
 */
function protocolChangeFindings(previous: AppliedSettings, next: Settings): RuleFinding[] {
  const { path: key, why, remedy } = frozenSetting("kafka", "config", "inter.broker.protocol.version");
  const [before, after] = [previous, next].map(({ kafka }) => kafka.config["inter.broker.protocol.version"] ?? null);
  if (before === after) return [];
  const found = formatNewAndAppliedValue(after, before);
  const message = `inter.broker.protocol.version cannot change now, because ${why}.`;
  return [{ message, path: formatSettingPath(key), found, expected: formatSettingValue(before), remedy }];
}

export const MIGRATION_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "coordination-jump",
    severity: ALWAYS_ERROR,
    summary:
      "The migration from ZooKeeper to KRaft must go one phase at a time, because skipping a phase would start an empty cluster on the existing volumes.",
    check: (previous, next) => {
      const [from, to] = [migrationStage(previous), migrationStage(next)];
      const { forward, back } = MIGRATION_TRANSITIONS[from];
      // Allow `rollback` from the `controllers` phase too. An interrupted deployment of the next phase, `dual-write`,
      // may already have started the migration, and then going straight back to `zookeeper` is not enough.
      const extraStep: MigrationStage | undefined = from === "controllers" ? "rollback" : undefined;
      const steps = [forward, back, extraStep].filter((step) => step !== undefined);
      if (from === to || steps.includes(to)) return [];
      const path = previous.coordination.mode === next.coordination.mode ? "coordination.phase" : "coordination.mode";
      return [
        {
          path,
          found: formatNewAndAppliedValue(formatStageSetting(to), formatStageSetting(from)),
          expected: [from, ...steps].map(formatStageSetting).join(" or "),
          remedy:
            from === "done"
              ? keepAppliedValueRemedy("coordination.mode", "kraft")
              : `${next.coordination.mode === "kraft" ? "keep coordination.mode=zookeeper, and " : ""}set ${formatStageSetting(forward ?? from)}`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "migration-not-alone",
    severity: ALWAYS_ERROR,
    summary:
      "You must not change the Kafka release, the inter-broker protocol, the number of brokers or the ZooKeeper ensemble during a migration from ZooKeeper to KRaft.",
    check: (previous, next) =>
      isMigrating(previous, next)
        ? [
            ...immutableSettingFindings(previous, next, [
              frozenSetting("kafka", "version"),
              frozenSetting("kafka", "replicas"),
              frozenSetting("zookeeper", "replicas"),
              frozenSetting("zookeeper", "chroot"),
            ]),
            ...protocolChangeFindings(previous, next),
          ]
        : [],
  },
];
