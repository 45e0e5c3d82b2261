/** What an operation on a stack reports: plain data that serialises as it is, with no secret in it. */
import type { OpType } from "@pulumi/pulumi/automation/index.js";
import type { OpMap } from "@pulumi/pulumi/automation/stack.js";

export type Operation = "preview" | "up" | "refresh" | "destroy";

/** One resource that the operation changes or would change. Values never appear: a changed value may be a secret. */
export interface Step {
  readonly op: OpType;
  readonly urn: string;
  /** Pulumi type token, e.g. `kubernetes:apps/v1:StatefulSet`. */
  readonly type: string;
  /** The resource's logical name: the last part of the URN. */
  readonly name: string;
  /** Kubernetes namespace, where it has one that is known; of a namespace its own name. */
  readonly namespace?: string;
  /** Stays in the cluster when the stack lets go of it. */
  readonly retained?: true;
  /** Property paths that differ. */
  readonly diff: readonly string[];
  /** Those of them that force a replacement. */
  readonly replaceKeys: readonly string[];
}

/** Something that the engine, a provider or the program said. */
export interface Message {
  readonly severity: "info" | "warning" | "error";
  readonly text: string;
  /** The resource that it is about; absent for the program as a whole. */
  readonly urn?: string;
}

/** Live progress, in the order of what happens. */
export type DeployEvent =
  | { readonly kind: "started"; readonly step: Step }
  | { readonly kind: "done"; readonly step: Step; readonly seconds: number }
  | { readonly kind: "failed"; readonly step: Step; readonly seconds: number }
  | { readonly kind: "message"; readonly message: Message }
  | { readonly kind: "summary"; readonly changes: OpMap };

export interface OperationResult {
  readonly stack: string;
  readonly operation: Operation;
  /** Number of resources by what happened to them, `same` included. */
  readonly changes: OpMap;
  /** The resources that change; unchanged ones are not listed. */
  readonly steps: readonly Step[];
  /**
   * What a preview says that becomes of the pods, a line each: which restart and because of which settings, what is taken
   * over live. Empty where no pod is touched, and of other operations.
   */
  readonly restartPlan: readonly string[];
  /** What a preview says that becomes of topics. Losses of records come first and are complete; after 40 other lines the rest is counted. */
  readonly topicPlan: readonly string[];
  /** What a preview says that becomes of users, a line each: revoked users first, then new and unlocked users. */
  readonly userPlan?: readonly string[];
  /** Settings that a preview found to be others than those applied last, a line each: `kafka.heap: "2g" → "3g"`. */
  readonly settingsPlan?: readonly string[];
  /** What a preview says that becomes of volumes which were there before the stack, a line each. */
  readonly volumePlan: readonly string[];
  /** Whether a preview found nothing to do, be it that of an `up`: no resource changes, and no output. */
  readonly isUpToDate: boolean;
  /** Of a preview: what this plan is, in one word. `up({ approved })` applies it, or refuses before anything is touched. */
  readonly fingerprint?: string;
  /** Warnings of the run, each once. The first ones list the data, access and safeguards that go; `losses(result)` returns them as lists. */
  readonly warnings: readonly Message[];
  readonly seconds: number;
}

/** Outputs by name. A secret one appears as `{ secret: true }` and never with its value. */
export type Outputs = Readonly<Record<string, unknown>>;

export interface UpResult extends OperationResult {
  readonly outputs: Outputs;
}
