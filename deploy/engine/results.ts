/** The result types of stack operations. They are plain, JSON-serialisable data and contain no secrets. */
import type { OpType } from "@pulumi/pulumi/automation/index.js";
import type { OpMap } from "@pulumi/pulumi/automation/stack.js";

export type Operation = "preview" | "up" | "refresh" | "destroy";

/** A resource that the operation changes or would change. Values are never included, because they may be secret. */
export interface Step {
  readonly op: OpType;
  readonly urn: string;
  /** Pulumi type token, e.g. `kubernetes:apps/v1:StatefulSet`. */
  readonly type: string;
  /** The resource's logical name: the last part of the URN. */
  readonly name: string;
  /** The resource's Kubernetes namespace, if known. For a Namespace resource, this is its own name. */
  readonly namespace?: string;
  /** Set if the object stays in the cluster when it is removed from the stack. */
  readonly retained?: true;
  /** The property paths that differ. */
  readonly diff: readonly string[];
  /** The changed property paths that force a replacement. */
  readonly replaceKeys: readonly string[];
}

/** A diagnostic message from the engine, a provider or the program. */
export interface Message {
  readonly severity: "info" | "warning" | "error";
  readonly text: string;
  /** The resource that the message refers to. It is absent for messages about the whole program. */
  readonly urn?: string;
}

/** A progress event. Events are delivered in the order in which they happen. */
export type DeployEvent =
  | { readonly kind: "started"; readonly step: Step }
  | { readonly kind: "done"; readonly step: Step; readonly seconds: number }
  | { readonly kind: "failed"; readonly step: Step; readonly seconds: number }
  | { readonly kind: "message"; readonly message: Message }
  | { readonly kind: "summary"; readonly changes: OpMap };

export interface OperationResult {
  readonly stack: string;
  readonly operation: Operation;
  /** The number of resources for each operation type, including `same`. */
  readonly changes: OpMap;
  /** The resources that change; unchanged ones are not listed. */
  readonly steps: readonly Step[];
  /**
   * The preview's description of what happens to pods, one line each: which pods restart because of which settings, and
   * which settings are applied live. It is empty if no pod is affected, and for operations other than a preview.
   */
  readonly restartPlan: readonly string[];
  /**
   * The preview's description of what happens to topics. All record losses are listed first. Other lines beyond the
   * first 40 are only counted.
   */
  readonly topicPlan: readonly string[];
  /**
   * The preview's description of what happens to users, one line each. Revoked users come first, then new and unlocked
   * users.
   */
  readonly userPlan?: readonly string[];
  /**
   * The settings that differ from the last applied settings, one line each, such as `kafka.heap: "2g" → "3g"`. Only a
   * preview fills this in.
   */
  readonly settingsPlan?: readonly string[];
  /** The preview's description of what happens to volumes that existed before the stack, one line each. */
  readonly volumePlan: readonly string[];
  /** Whether a preview, including the preview within a deployment, found no changes to resources or outputs. */
  readonly isUpToDate: boolean;
  /**
   * A token that identifies a preview's plan. `up({ approved })` applies exactly that plan, or fails before anything
   * changes.
   */
  readonly fingerprint?: string;
  /**
   * The operation's warnings, without duplicates. The first warnings list lost data, revoked access and disabled
   * safeguards, which `losses(result)` returns as lists.
   */
  readonly warnings: readonly Message[];
  readonly seconds: number;
}

/** The stack's outputs by name. A secret output appears as `{ secret: true }` and never with its value. */
export type Outputs = Readonly<Record<string, unknown>>;

export interface UpResult extends OperationResult {
  readonly outputs: Outputs;
}
