/** Turns the engine's event stream into steps, messages and counts, and passes it on as typed progress. */

import { isDeepStrictEqual } from "node:util";
import type { StepEventMetadata } from "@pulumi/pulumi/automation/events.js";
import type { EngineEvent, OpType } from "@pulumi/pulumi/automation/index.js";
import type { OpMap } from "@pulumi/pulumi/automation/stack.js";
import { PLANS } from "../../stacks/lastUp/read.ts";
import { NAMESPACE } from "../plan/dataLoss.ts";
import type { DeployEvent, Message, Outputs, Step } from "./results.ts";
import { readOutputs } from "./stackOutputs.ts";

export interface Collected {
  readonly changes: OpMap;
  readonly steps: readonly Step[];
  readonly messages: readonly Message[];
  readonly failed: readonly Step[];
  /** What the program says of the pods, a line each; see OperationResult. */
  readonly restartPlan: readonly string[];
  readonly topicPlan: readonly string[];
  readonly userPlan: readonly string[];
  readonly volumePlan: readonly string[];
  /** Whether outputs of the stack differ from those of before. */
  readonly changesOutputs: boolean;
  /** Outputs of the stack, where the program came as far as that. */
  readonly outputs?: Outputs | undefined;
}

export interface Collector {
  readonly onEvent: (event: EngineEvent) => void;
  readonly collected: () => Collected;
}

const UNCHANGED: ReadonlySet<OpType> = new Set<OpType>(["same", "read", "refresh"]);

/** The engine sends `debug` too, though its types do not say so; that is noise here. */
const SEVERITIES: Readonly<Record<string, Message["severity"]>> = {
  info: "info",
  "info#err": "info",
  warning: "warning",
  error: "error",
};

/** What says nothing of this run. */
const NOISE = [
  // Of every plugin, in every run.
  /^using pulumi-\S+ from \$PATH/,
  /^(?:\[[^\]]+\]:? *)?container "[^"]+" completed with exit code 0\s*$/i,
  // The last lines of a node that was told to stop: its exit code is that of the signal, which Kubernetes calls an error.
  /^\[Pod [^\]]+\]: \[Error\][^]*App info kafka\.server for \d+ unregistered/,
];
/** What the Kubernetes provider warns of while pods start anew, as in any roll: that one isn't ready yet, or that the former ones have gone. */
const STARTING =
  /^(\[Pod [^\]]+\]: containers with unready status: \[[^\]]*\]|Replicas scaled to 0 for Deployment "[^"]+")$/;

/** The URN's last part; a name may itself contain colons, never a double one. */
function nameOf(urn: string): string {
  return urn.slice(urn.lastIndexOf("::") + 2);
}

interface State {
  readonly inputs?: { readonly metadata?: { readonly name?: unknown; readonly namespace?: unknown } };
  readonly retainOnDelete?: boolean;
}

function stepOf(metadata: StepEventMetadata): Step {
  const { op, urn, type, diffs, keys, detailedDiff } = metadata;
  const diff = detailedDiff ? Object.keys(detailedDiff) : (diffs ?? []);
  // The engine says of each state whether it is retained, though its types do not.
  const state = (metadata.new ?? metadata.old) as State | undefined;
  const namespace = state?.inputs?.metadata?.[type === NAMESPACE ? "name" : "namespace"];
  return {
    op,
    urn,
    type,
    name: nameOf(urn),
    ...(typeof namespace === "string" ? { namespace } : {}),
    ...(state?.retainOnDelete ? { retained: true } : {}),
    diff,
    replaceKeys: keys ?? [],
  };
}

const isStack = ({ type }: StepEventMetadata): boolean => type === "pulumi:pulumi:Stack";

type Plans = Pick<Collected, (typeof PLANS)[number]>;

/** Lines of this change: those of an earlier one stay in the output until there is something else to say. */
function planOf(metadata: StepEventMetadata, name: keyof Plans): string[] | undefined {
  const plan: unknown = isStack(metadata) ? metadata.new?.outputs[name] : undefined;
  return Array.isArray(plan) && !isDeepStrictEqual(plan, metadata.old?.outputs[name])
    ? plan.filter((line) => typeof line === "string")
    : undefined;
}

/**
 * @param clean - takes secrets and colours out of what providers and the program say
 * @param listener - gets each event as it happens
 */
export function collector(clean: (text: string) => string, listener?: (event: DeployEvent) => void): Collector {
  const steps = new Map<string, Step>();
  const started = new Map<string, number>();
  const messages = new Map<string, Message>();
  const failed: Step[] = [];
  let changes: OpMap = {};
  const plans: { -readonly [Name in keyof Plans]: Plans[Name] } = {
    restartPlan: [],
    topicPlan: [],
    userPlan: [],
    volumePlan: [],
  };
  // Until the engine says of them.
  let changesOutputs = true;
  let outputs: Outputs | undefined;
  const elapsed = (step: Step): number => (Date.now() - (started.get(`${step.op} ${step.urn}`) ?? Date.now())) / 1000;

  const onEvent = (event: EngineEvent): void => {
    if (event.resourcePreEvent) {
      const step = stepOf(event.resourcePreEvent.metadata);
      if (UNCHANGED.has(step.op)) return;
      steps.set(`${step.op} ${step.urn}`, step);
      started.set(`${step.op} ${step.urn}`, Date.now());
      listener?.({ kind: "started", step });
    } else if (event.resOutputsEvent) {
      const { metadata } = event.resOutputsEvent;
      for (const name of PLANS) plans[name] = planOf(metadata, name)?.map(clean) ?? plans[name];
      if (isStack(metadata)) {
        changesOutputs = !isDeepStrictEqual(metadata.new?.outputs, metadata.old?.outputs);
        outputs = metadata.new && readOutputs(metadata.new.outputs);
      }
      const step = stepOf(metadata);
      if (UNCHANGED.has(step.op)) return;
      steps.set(`${step.op} ${step.urn}`, step);
      listener?.({ kind: "done", step, seconds: elapsed(step) });
    } else if (event.resOpFailedEvent) {
      const step = stepOf(event.resOpFailedEvent.metadata);
      failed.push(step);
      listener?.({ kind: "failed", step, seconds: elapsed(step) });
    } else if (event.diagnosticEvent) {
      const { message: text, urn, ephemeral } = event.diagnosticEvent;
      const isStarting = ephemeral === true && STARTING.test(text.trim());
      const severity = isStarting ? "info" : SEVERITIES[event.diagnosticEvent.severity];
      if (severity === undefined || NOISE.some((pattern) => pattern.test(text))) return;
      const message: Message = {
        severity,
        text: clean(text).trimEnd(),
        ...(urn ? { urn } : {}),
      };
      // Ephemeral ones are the await progress of a provider: worth a line now, not a place in the record.
      if (!ephemeral) messages.set(`${message.severity} ${urn ?? ""} ${message.text}`, message);
      if (message.text !== "") listener?.({ kind: "message", message });
    } else if (event.summaryEvent) {
      changes = event.summaryEvent.resourceChanges;
      listener?.({ kind: "summary", changes });
    }
  };
  return {
    onEvent,
    collected: () => ({
      changes,
      steps: [...steps.values()],
      messages: [...messages.values()],
      failed,
      changesOutputs,
      outputs,
      ...plans,
    }),
  };
}
