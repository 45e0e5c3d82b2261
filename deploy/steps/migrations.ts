/** The steps that change how Kafka stores its metadata, and the steps of an upgrade. */

import type { Settings } from "../../components/settings.ts";
import {
  currentMigrationStage,
  formatStageSetting,
  MIGRATION_TRANSITIONS,
  type MigrationStage,
} from "../../kafka/coordination.ts";
import { metadataVersionLevel } from "../../kafka/features.ts";
import { defaultKafkaVersion, isReleaseBefore, requireKafkaVersionInfo } from "../../kafka/versions.ts";
import type { MultiStepProcedure, ProcedureStep, SettingChange } from "./procedure.ts";

const STAGE_DESCRIPTIONS: Readonly<Record<MigrationStage, string>> = {
  zookeeper: "removes the controllers again",
  controllers: "starts the KRaft controllers, which wait for the migration",
  "dual-write": "copies the metadata to the controllers, which lead from then on and keep ZooKeeper up to date",
  "brokers-kraft": "restarts the brokers on KRaft",
  kraft: "detaches the controllers from ZooKeeper",
  rollback: "gives the cluster back to ZooKeeper",
  done: "removes ZooKeeper; its volumes stay",
};

/** The metadata is copied only when the stack first reaches dual-write. */
const RETURN_TO_DUAL_WRITE = "restarts the brokers in ZooKeeper mode, while the KRaft controllers keep leading";

const stageValues = (stage: MigrationStage): SettingChange[] => [
  [["coordination", "mode"], stage === "done" ? "kraft" : "zookeeper"],
  [["coordination", "phase"], stage === "done" ? undefined : stage],
];

export function kraftProcedure({ coordination }: Settings): MultiStepProcedure {
  const stage = currentMigrationStage(coordination);
  const { forward, back, forGood } = MIGRATION_TRANSITIONS[stage];
  const step = (to: MigrationStage | undefined): ProcedureStep | undefined =>
    to && {
      does: stage === "brokers-kraft" && to === "dual-write" ? RETURN_TO_DUAL_WRITE : STAGE_DESCRIPTIONS[to],
      changes: stageValues(to),
    };
  const next = step(forward);
  return {
    name: "kraft",
    now: formatStageSetting(stage),
    values: stageValues(stage),
    isUnderWay: stage !== "zookeeper",
    forward: next && forGood ? { ...next, forGood } : next,
    back: step(back),
  };
}

/** Returns the procedure that makes the quorum dynamic, or nothing if the Kafka release does not support that. */
export function quorumProcedures({ coordination, kafka }: Settings): MultiStepProcedure[] {
  const now = coordination.quorum ?? "static";
  if (!requireKafkaVersionInfo(kafka.version).dynamicQuorum) return [];
  const values: SettingChange[] = [[["coordination", "quorum"], coordination.quorum ?? undefined]];
  if (now === "dynamic") return [{ name: "quorum", now, values, isUnderWay: false }];
  const isPrepared = now === "prepared";
  return [
    {
      name: "quorum",
      now: isPrepared ? "prepared: the voters are recorded in the metadata log" : "static",
      values,
      isUnderWay: isPrepared,
      forward: isPrepared
        ? {
            does: "restarts all nodes, which then read the voters from the metadata log",
            changes: [[["coordination", "quorum"], "dynamic"]],
          }
        : {
            does: "records the voters in the metadata log, so that their number can change",
            changes: [[["coordination", "quorum"], "prepared"]],
            forGood: true,
          },
    },
  ];
}

/**
 * Returns the procedure that moves the quorum from brokers to dedicated controllers, which requires a dynamic quorum.
 */
export function controllerProcedures({ coordination, controllers: { mode, joining } }: Settings): MultiStepProcedure[] {
  const isJoining = joining === true;
  if (coordination.quorum !== "dynamic" || (mode === "dedicated" && !isJoining)) return [];
  return [
    {
      name: "controllers",
      now: isJoining ? "dedicated controllers vote, and the brokers still have the controller role" : "combined",
      values: [
        [["controllers", "mode"], mode],
        [["controllers", "joining"], joining],
      ],
      isUnderWay: isJoining,
      forward: {
        does: isJoining
          ? "restarts all nodes, and removes the controller role from the brokers"
          : "starts dedicated controllers, which take over from the brokers",
        changes: [
          [["controllers", "mode"], "dedicated"],
          [["controllers", "joining"], isJoining ? undefined : true],
        ],
      },
    },
  ];
}

/** Upgrades the binaries first and then the metadata version, which cannot be downgraded. */
export function upgradeProcedure({
  kafka: { version, metadataVersion },
  coordination: { mode },
}: Settings): MultiStepProcedure {
  const [release, newest] = [requireKafkaVersionInfo(version), defaultKafkaVersion(mode)];
  const level = (name: string) => metadataVersionLevel(name) ?? 0;
  const isBehind = mode === "kraft" && level(metadataVersion) < level(release.metadataVersion);
  const isOlder = isReleaseBefore(version, newest);
  const binaries = (): ProcedureStep => ({
    does: `restarts all nodes on Kafka ${newest}`,
    changes: [
      [["kafka", "version"], newest],
      ...(mode === "kraft" ? [[["kafka", "metadataVersion"], metadataVersion] as SettingChange] : []),
    ],
  });
  const finalise = (): ProcedureStep => ({
    does: `raises the metadata version to ${release.metadataVersion}`,
    changes: [[["kafka", "metadataVersion"], release.metadataVersion]],
    forGood: true,
  });
  return {
    name: "upgrade",
    now: `Kafka ${version}${mode === "kraft" ? `, metadata version ${metadataVersion}` : ""}`,
    values: [
      [["kafka", "version"], version],
      [["kafka", "metadataVersion"], metadataVersion],
    ],
    isUnderWay: isBehind,
    forward: isBehind ? finalise() : isOlder ? binaries() : undefined,
  };
}
