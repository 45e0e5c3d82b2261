/**
 * Describes where cluster metadata is stored, and the phases of the migration from ZooKeeper to KRaft. Each deployment
 * advances by one phase. The phases follow "ZooKeeper to KRaft Migration" in the Kafka 3.9 documentation (KIP-866).
 */
import type { CoordinationMode } from "./versions.ts";

/**
 * The phases of a cluster that started on ZooKeeper, in order, followed by `rollback`. After the `kraft` phase the mode
 * itself changes to kraft, which removes ZooKeeper.
 */
export const MIGRATION_PHASES = [
  "zookeeper",
  "controllers",
  "dual-write",
  "brokers-kraft",
  "kraft",
  "rollback",
] as const;
export type MigrationPhase = (typeof MIGRATION_PHASES)[number];

/** The fields of the `coordination` settings that determine the phase. */
export interface CoordinationSettingsView {
  readonly mode: CoordinationMode;
  /** The phase only applies if the mode is zookeeper. */
  readonly phase: MigrationPhase;
}

/** The way in which the pods of one node set take part in coordination. */
export type NodeCoordinationMode =
  /** A node that gets its metadata from the quorum and has formatted storage. */
  | "kraft"
  /**
   * A controller that waits for the brokers of a ZooKeeper cluster to register, and has not copied any metadata yet.
   */
  | "kraft-waiting"
  /** A controller that also writes to ZooKeeper. */
  | "kraft-dual-write"
  /** A broker that only uses ZooKeeper. */
  | "zookeeper"
  /** A broker that still uses ZooKeeper but is led by the KRaft controllers. */
  | "zookeeper-migrating";

/** Describes which node sets run in a phase, and in which mode. */
export interface MigrationPhaseLayout {
  readonly ensemble: boolean;
  /** `none` means that the StatefulSet does not exist, and `stopped` means that it has no pods. */
  readonly controllers: "none" | "stopped" | Extract<NodeCoordinationMode, `kraft${string}`>;
  readonly brokers: Exclude<NodeCoordinationMode, "kraft-waiting" | "kraft-dual-write">;
  /** The node set that the next step may delete, if any. */
  readonly expendable: "ensemble" | "controllers" | "nothing";
  /**
   * The ZooKeeper step of this phase: `copied` waits until the metadata is copied, and `return` makes a broker the
   * controller again.
   */
  readonly step?: "copied" | "return";
}

const LAYOUT_BY_PHASE: Readonly<Record<MigrationPhase, MigrationPhaseLayout>> = {
  zookeeper: { ensemble: true, controllers: "none", brokers: "zookeeper", expendable: "nothing" },
  controllers: { ensemble: true, controllers: "kraft-waiting", brokers: "zookeeper", expendable: "controllers" },
  "dual-write": {
    ensemble: true,
    controllers: "kraft-dual-write",
    brokers: "zookeeper-migrating",
    expendable: "nothing",
    step: "copied",
  },
  "brokers-kraft": { ensemble: true, controllers: "kraft-dual-write", brokers: "kraft", expendable: "nothing" },
  kraft: { ensemble: true, controllers: "kraft", brokers: "kraft", expendable: "ensemble" },
  rollback: {
    ensemble: true,
    controllers: "stopped",
    brokers: "zookeeper",
    expendable: "controllers",
    step: "return",
  },
};
const KRAFT_LAYOUT: MigrationPhaseLayout = {
  ensemble: false,
  controllers: "kraft",
  brokers: "kraft",
  expendable: "nothing",
};

/** Returns which node sets run, and in which mode. A cluster in kraft mode has no ZooKeeper ensemble. */
export function migrationPhaseLayout({ mode, phase }: CoordinationSettingsView): MigrationPhaseLayout {
  return mode === "kraft" ? KRAFT_LAYOUT : LAYOUT_BY_PHASE[phase];
}

/** Returns whether nodes in this mode connect to ZooKeeper. */
export function usesZooKeeper(node: NodeCoordinationMode): boolean {
  return node !== "kraft";
}

/** The progress of a migration, which is a phase, or `done` once the mode itself is kraft. */
export type MigrationStage = MigrationPhase | "done";

/** The stages that the next deployment may move to. */
export interface MigrationTransitions {
  readonly forward?: MigrationStage;
  readonly back?: MigrationStage;
  /** Whether the forward step is irreversible. */
  readonly forGood?: true;
}

/**
 * The allowed transitions. Each deployment moves by one phase, and a rollback is possible as long as ZooKeeper is kept
 * up to date.
 */
export const MIGRATION_TRANSITIONS: Readonly<Record<MigrationStage, MigrationTransitions>> = {
  zookeeper: { forward: "controllers" },
  controllers: { forward: "dual-write", back: "zookeeper" },
  "dual-write": { forward: "brokers-kraft", back: "rollback" },
  "brokers-kraft": { forward: "kraft", forGood: true, back: "dual-write" },
  kraft: { forward: "done" },
  rollback: { forward: "zookeeper" },
  done: {},
};

/** Returns the migration stage. Stacks that predate the phases have no `phase` setting and count as `zookeeper`. */
export function currentMigrationStage(coordination: {
  readonly mode: CoordinationMode;
  readonly phase?: MigrationPhase;
}): MigrationStage {
  return coordination.mode === "kraft" ? "done" : (coordination.phase ?? "zookeeper");
}

/** Returns the setting that selects a stage, as `key=value`. */
export function formatStageSetting(stage: MigrationStage): string {
  return stage === "done" ? "coordination.mode=kraft" : `coordination.phase=${stage}`;
}

/**
 * Returns one line for the preview with the current stage, the possible next stages, and whether the next step is
 * reversible.
 */
export function describeMigrationStage(stage: MigrationStage): string {
  const { forward, back, forGood } = MIGRATION_TRANSITIONS[stage];
  const next = forward === undefined ? "" : `; next ${formatStageSetting(forward)}`;
  const warning = forGood ? ", the point of no return: after it you cannot go back to ZooKeeper" : "";
  const rollback = back === undefined ? "" : `; back ${formatStageSetting(back)}`;
  return `${stage}${next}${warning}${rollback}`;
}
