/** The result types of stack operations. They are plain, JSON-serialisable data and contain no secrets. */
import type { OpType } from "@pulumi/pulumi/automation/index.js";
import type { OpMap } from "@pulumi/pulumi/automation/stack.js";
import type { PlatformPlan } from "../../stacks/plan/types.ts";
import type { Affected } from "../affected/result.ts";

export type Operation = "preview" | "up" | "refresh" | "destroy";

/** The pods of a Deployment or StatefulSet. They restart if the step's `diff` has a path below `spec.template`. */
export interface StepPods {
  /** The number of pods before the step. */
  readonly before: number;
  readonly after: number;
  /** Set if the pods run the agent, and the agent's code changes. */
  readonly hasNewAgent?: true;
  /** Set if the pod template contains a value that a preview cannot know. That value may turn out to be unchanged. */
  readonly hasUnknownValues?: true;
}

/** A resource that the operation changes or would change. Values are never included, because they may be secret. */
export interface Step {
  readonly op: OpType;
  readonly urn: string;
  /** Pulumi type token, e.g. `kubernetes:apps/v1:StatefulSet`. */
  readonly type: string;
  /** The resource's logical name: the last part of the URN. */
  readonly name: string;
  /** The name of the Kubernetes object, as kubectl shows it. It is absent for other resources, such as passwords. */
  readonly objectName?: string;
  /** The resource's Kubernetes namespace, if known. For a Namespace resource, this is its own name. */
  readonly namespace?: string;
  /** Set if the object stays in the cluster when it is removed from the stack. */
  readonly retained?: true;
  /** Set if the step applies a Deployment or a StatefulSet, and does not wait for its pods. */
  readonly skipsAwait?: true;
  /** Set for a Deployment or a StatefulSet. */
  readonly pods?: StepPods;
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
  /** Set if this is a provider's status while it waits for the resource. Such a warning often clears by itself. */
  readonly transient?: true;
  /** Set if the message reports how far a Job or a rollout has come. `text` contains the same as one line. */
  readonly activity?: Activity;
}

/** What a Job or a workload is doing while its step runs. */
export interface Activity {
  /** A stage that describes the work better than the step's name, such as `Restarting kafka-0 (3 of 3)`. */
  readonly stage?: string;
  /** For example `33 of 106 partitions`. */
  readonly detail?: string;
  /** The error that a Job keeps retrying. Such errors are normal while brokers start. */
  readonly retrying?: string;
}

/** A progress event. Events are delivered in the order in which they happen. */
export type DeployEvent =
  | { readonly kind: "started"; readonly step: Step }
  | { readonly kind: "done"; readonly step: Step; readonly seconds: number }
  /** `stopped` is set if the step ended only because the operation was stopped, for example with Ctrl-C. */
  | { readonly kind: "failed"; readonly step: Step; readonly seconds: number; readonly stopped?: true }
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
   * The typed plan of each platform in the stack, from which the lines below and `losses(result)` are derived. A deployment
   * that receives this result as `plan` keeps to these plans. The fields of a plan may change between releases.
   */
  readonly platformPlans?: readonly PlatformPlan[];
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
   * The preview's description of what happens to users, one line each. Revoked users come first, then users that are new,
   * are unlocked or gain permissions.
   */
  readonly userPlan?: readonly string[];
  /**
   * The settings that differ from the last applied settings, one line each, such as `kafka.heap: "2g" → "3g"`. Only a
   * preview fills this in.
   */
  readonly settingsPlan?: readonly string[];
  /** The sections of the settings, such as `connect`, that are switched off both before and after the change. */
  readonly disabledComponents?: readonly string[];
  /** The preview's description of a first deployment: the Kafka version, the brokers, the topics and so on. */
  readonly newStackPlan?: readonly string[];
  /** The preview's description of what happens to volumes that existed before the stack, one line each. */
  readonly volumePlan: readonly string[];
  /** The change that waits for a maintenance window. The first line says until when. Absent if nothing waits. */
  readonly pending?: readonly string[];
  /**
   * The clients that the plan affects, as found in the running cluster. Only a preview fills this in, and only if the
   * plan has a change that can affect clients. It is not part of the fingerprint.
   */
  readonly affected?: Affected;
  /** Whether a preview, including the preview within a deployment, found no changes to resources or outputs. */
  readonly isUpToDate: boolean;
  /**
   * A token that identifies a preview's plan. `up({ approved })` applies exactly that plan, or fails before anything
   * changes. The token also covers a change that waits for a maintenance window, and stays valid for its deployment.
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
