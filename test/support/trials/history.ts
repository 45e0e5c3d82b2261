/** What a user knows from the earlier steps of a trial. The properties use it instead of the product's own records. */
import { isDeepStrictEqual } from "node:util";
import { getAtPath, type JsonObject } from "../../../components/shared/settings/path.ts";
import type { KafkaState } from "./levels/level.ts";
import { type PrintedPlan, subjectOf } from "./observations/printedPlan.ts";
import { isReady, listChanges, listNodePods, type Snapshot } from "./observations/snapshot.ts";
import { MANUAL_FIX_PATH } from "./steps.ts";
import type { Deployment, Transition } from "./transition.ts";

export class History {
  /** The last stack file that was deployed completely and left a healthy cluster. */
  goodFile: JsonObject;
  /** The last stack file that no rule refused. */
  acceptedFile: JsonObject;
  /** The stack file that was accepted before that. */
  previousFile: JsonObject;
  /** The approved plan. Once its stack file is deployed, only the part that waits for a window is left. */
  approval: { readonly fingerprint: string; readonly settings: JsonObject; readonly plan: PrintedPlan } | undefined;
  /** The objects after the last finished deployment. */
  deployed: Snapshot = new Map();
  /** `perhaps` follows a deployment that ended early without a change in the cluster, but may have recorded its start. */
  isUnfinished: boolean | "perhaps" = false;
  /** Whether a deployment was unfinished before the current step. */
  wasUnfinished = false;
  /** Whether a node has stopped, or was down, during or after a deployment that has not finished. */
  hasBegunRestart = false;
  /** The keys of the objects with a manual change that may still be in place. */
  readonly editedObjects = new Set<string>();
  /** The memory limit of each StatefulSet whose only manual change is a fix that the user means to keep. */
  readonly #manualFixes = new Map<string, string>();
  /** The lines of the losses that the user has confirmed, and that may still take place. */
  readonly confirmedLosses = new Set<string>();
  /** Kafka's state when it last responded, and the users whose revocation the plans have listed since then. */
  kafka: KafkaState | undefined;
  readonly listedUsers = new Set<string>();
  /** The users that have lost some access since the last finished deployment. */
  readonly revokedUsers = new Set<string>();
  readonly revokedLogins = new Set<string>();

  constructor(file: JsonObject) {
    this.goodFile = file;
    this.acceptedFile = file;
    this.previousFile = file;
  }

  noteManualFix(key: string, memory: string): void {
    if (!this.editedObjects.has(key) || this.#manualFixes.has(key)) this.#manualFixes.set(key, memory);
    this.editedObjects.add(key);
  }

  /** Notes what the user has seen and done in a step, before its properties are checked. */
  begin({ step, deployment, before, after }: Transition): void {
    if (step.kind === "kubectl" && step.object !== undefined) {
      this.editedObjects.add(step.object);
      this.#manualFixes.delete(step.object);
    }
    if (deployment === undefined || deployment.end === "refused") return;
    const { plan, end } = deployment;
    const allowed = (deployment.settings["allowDataLoss"] ?? []) as readonly string[];
    for (const line of [...plan.losses, ...plan.heldLosses])
      if (deployment.confirmsLosses || allowed.includes(line)) this.confirmedLosses.add(line);
    for (const line of plan.revocations) this.listedUsers.add(subjectOf(line));
    if (!isDeepStrictEqual(this.acceptedFile, deployment.settings)) this.previousFile = this.acceptedFile;
    this.acceptedFile = deployment.settings;
    if (end === "finished") {
      this.isUnfinished = false;
      this.deployed = after.snapshot;
      this.#adoptManualFixes(deployment);
      this.#useApproval(deployment);
    } else if (listChanges(before.snapshot, after.snapshot).size > 0) this.isUnfinished = true;
    else this.isUnfinished ||= "perhaps";
  }

  /** Notes what only the following steps may rely on. */
  end({ deployment, after, stops }: Transition): void {
    const isNodeDown = listNodePods(after.snapshot).some((pod) => !isReady(pod));
    this.wasUnfinished = this.isUnfinished !== false;
    this.hasBegunRestart = this.isUnfinished !== false && (this.hasBegunRestart || stops.length > 0 || isNodeDown);
    if (after.kafka.state === undefined) return;
    this.kafka = after.kafka.state;
    this.listedUsers.clear();
    if (deployment?.end === "finished") this.#forgetConfirmations(deployment);
  }

  /** A fix that a deployed stack file contains is no longer a manual change, even if it waits for a window. */
  #adoptManualFixes({ settings }: Deployment): void {
    for (const [key, memory] of this.#manualFixes) {
      if (getAtPath(settings, MANUAL_FIX_PATH) === memory) this.editedObjects.delete(key);
      else if (this.#manualFixes.delete(key)) this.editedObjects.add(key);
    }
  }

  #useApproval({ settings }: Deployment): void {
    if (this.approval === undefined || !isDeepStrictEqual(this.approval.settings, settings)) return;
    const plan = { ...this.approval.plan, pods: [], losses: [], revocations: [], undoneChanges: [] };
    this.approval = { ...this.approval, plan };
  }

  #forgetConfirmations({ plan }: Deployment): void {
    this.revokedUsers.clear();
    for (const line of this.confirmedLosses) if (!plan.heldLosses.includes(line)) this.confirmedLosses.delete(line);
  }
}
