/**
 * The plan of one platform, as the program hands it to the deploy library. Every decision about a deployment reads this
 * value, and every text about it is derived from it. It is plain JSON data without secrets.
 */

import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import type { RecordedHeldChange } from "../state/formats.ts";
import type { ManualChange, ObjectReference, RunningReplicas } from "../state/manualEdits/types.ts";
import type { PodSetChange } from "../state/restartPlan.ts";
import type { RollbackPlan } from "../state/rollback/obstacles.ts";

export interface Loss {
  /** The line that people confirm, or copy into `allowDataLoss`. components/topics/losses.ts defines its form. */
  readonly line: string;
  /** The part of the deployment that causes the loss: the reconcile Job, the brokers' restart, or the new backup schedule. */
  readonly causedBy: "reconcile" | "restart" | "backup";
  /** Whether the reconcile Job receives the line as an approval. A loss that a topic inherits from a default has none. */
  readonly isApproval: boolean;
  /** The id that a deleted or recreated topic had during the preview, if the preview could read Kafka. */
  readonly topicId?: string;
}

export interface Revocation {
  readonly user: string;
  readonly line: string;
}

export interface DisabledSafeguard {
  /** The path of the setting that switches the safeguard off. */
  readonly setting: string;
  readonly line: string;
}

/** What a deployment takes away. These lists are never shortened. */
export interface Removals {
  readonly losses: readonly Loss[];
  readonly revocations: readonly Revocation[];
  readonly safeguards: readonly DisabledSafeguard[];
}

export interface Restarts {
  /** What happens to each StatefulSet of brokers, controllers or ZooKeeper members. */
  readonly nodeSets: readonly PodSetChange[];
  /** Set if running pods of those StatefulSets get a new template. */
  readonly rollback?: RollbackPlan;
  /** Describes a restart of ksqlDB's servers that no setting causes. */
  readonly ksqldb: readonly string[];
  /** Describes the restarts that follow days later, because a certificate changes. */
  readonly later: readonly string[];
}

/** The values are JSON with secrets hidden, a duration such as `5m`, or `none` if the setting is absent. */
export interface ChangedSetting {
  readonly path: string;
  readonly before: string;
  readonly after: string;
  /** Set if `before` comes from an unfinished deployment, and the setting goes back to its last finished value. */
  readonly isReverted?: true;
}

/** A change that waits for a maintenance window. */
export interface HeldChange {
  /** The description for people. The first line says until when the change waits. */
  readonly lines: readonly string[];
  /** When the next window opens, as an ISO timestamp. If the window opened after the plan was confirmed, it is the present. */
  readonly opensAt: string;
  /** The names of the StatefulSets whose pods restart in the window. */
  readonly nodeSets: readonly string[];
  /** The lines of the losses in the window. They must be confirmed together with this plan. */
  readonly losses: readonly string[];
  /** The value that {@link PlatformPlan.change} will have in the window, if nothing else is deployed until then. */
  readonly change: string;
}

export interface PlatformPlan extends Removals {
  /** The name of the platform, if it has one. */
  readonly name?: string;
  /** Digests of what the plan was made from. A deployment that follows the plan must find the same. */
  readonly basis: { readonly state: string; readonly settings: string };
  /** A digest of the settings before and after the deployment, and of its losses. It recognises a change that has waited. */
  readonly change: string;
  readonly restarts: Restarts;
  /** The deployment undoes such a change if it updates the object. */
  readonly manualChanges: readonly ManualChange[];
  /** The objects that the state contains and the cluster lacks. The deploy library refreshes in order to recreate them. */
  readonly missingObjects: readonly ObjectReference[];
  readonly runningReplicas?: RunningReplicas;
  readonly held?: HeldChange;
  /** The change that the last deployment held. Its losses were confirmed then, and need no second confirmation. */
  readonly lastHeld?: RecordedHeldChange;
  /** Set if the deployment finishes an earlier restart although no maintenance window is open. */
  readonly restartsOutsideWindow?: true;
  readonly settings: readonly ChangedSetting[];
  /** These three lists describe the changes to topics, users and existing volumes, one line each. */
  readonly topics: readonly string[];
  readonly users: readonly string[];
  readonly volumes: readonly string[];
  /** Descriptions of the pods that are down. */
  readonly downPods: readonly string[];
  readonly warnings: readonly SettingsProblem[];
}
