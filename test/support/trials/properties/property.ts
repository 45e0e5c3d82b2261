/** The form of a property. */
import type { Transition } from "../transition.ts";
import type { Trial } from "../trial.ts";

/** Returns a description of each violation in a step. */
export type PropertyCheck = (transition: Transition, trial: Trial) => readonly string[] | Promise<readonly string[]>;

/** The properties by name. docs/reliability.md lists these sentences. */
export const PROPERTIES = {
  records: "No acknowledged record is lost, unless a confirmed plan listed that loss.",
  restarts: "Exactly the pods that the plan listed restart, and no restart begins outside a maintenance window.",
  access: "Exactly the access that the plan listed ends, and a revoked login stays revoked.",
  refusal: "A refused deployment changes nothing.",
  replicas: "No action of the platform takes a partition below `min.insync.replicas`.",
  status: "`status` is healthy exactly when clients can write and nothing needs attention.",
  convergence:
    "After a finished deployment, a second deployment changes nothing, the repair finds nothing, and the objects equal those of a new stack.",
  recovery:
    "From any state, deploying the last good stack file and following the printed advice leads back to a healthy cluster.",
} as const;

export type PropertyName = keyof typeof PROPERTIES;

export interface Violation {
  readonly property: PropertyName;
  readonly message: string;
}
