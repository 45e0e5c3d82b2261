/** Turns the engine's event stream into steps, messages and counts, and passes it on as typed progress. */

import { isDeepStrictEqual } from "node:util";
import type { StepEventMetadata } from "@pulumi/pulumi/automation/events.js";
import type { EngineEvent, OpType } from "@pulumi/pulumi/automation/index.js";
import type { OpMap } from "@pulumi/pulumi/automation/stack.js";
import { toTextLog } from "../../components/shared/logs/textLog.ts";
import { stripColours } from "./redact.ts";
import type { DeployEvent, Message, Outputs, Step } from "./results.ts";
import { maskEventOutputs } from "./stackOutputs.ts";
import { toStep } from "./steps.ts";

export interface EngineEventSummary {
  readonly changes: OpMap;
  readonly steps: readonly Step[];
  readonly messages: readonly Message[];
  readonly failed: readonly Step[];
  /** Whether the stack's outputs differ from the previous outputs. */
  readonly changesOutputs: boolean;
  /** The stack's outputs, if the program ran far enough to produce them. */
  readonly outputs?: Outputs | undefined;
}

export interface EngineEventCollector {
  readonly onEvent: (event: EngineEvent) => void;
  readonly collected: () => EngineEventSummary;
}

const UNCHANGED_OPS: ReadonlySet<OpType> = new Set<OpType>(["same", "read", "refresh"]);

/** The engine also sends `debug` messages, although its types omit that severity. They are dropped as noise. */
const SEVERITIES: Readonly<Record<string, Message["severity"]>> = {
  info: "info",
  "info#err": "info",
  warning: "warning",
  error: "error",
};

/** Messages that carry no information about the operation. */
const NOISE = [
  // The engine prints this for every plugin in every run.
  /^using pulumi-\S+ from \$PATH/,
  /^(?:\[[^\]]+\]:? *)?container "[^"]+" completed with exit code 0\s*$/i,
  // The last lines of a Kafka node that shut down cleanly. It exits with the signal's code, which Kubernetes reports as
  // an error.
  /^\[Pod [^\]]+\]: \[Error\][^]*App info kafka\.server for \d+ unregistered/,
];
/**
 * Matches the Kubernetes provider's warnings that are normal in a rolling restart: a pod is not ready yet, or the old
 * pods are gone.
 */
const RESTART_WARNING =
  /^(\[Pod [^\]]+\]: containers with unready status: \[[^\]]*\]|Replicas scaled to 0 for Deployment "[^"]+")$/;

const isStack = ({ type }: StepEventMetadata): boolean => type === "pulumi:pulumi:Stack";

/**
 * Creates a collector for the events of one operation.
 * @param clean - removes secrets and colour codes from the messages of providers and the program
 * @param listener - receives each event as it happens
 * @param findPlanWarning - recognises the warnings of a plan, which have no secrets and must be shown unchanged
 */
export function createEngineEventCollector(
  clean: (text: string) => string,
  listener?: (event: DeployEvent) => void,
  findPlanWarning?: (logged: string) => string | undefined,
): EngineEventCollector {
  const steps = new Map<string, Step>();
  const started = new Map<string, number>();
  const messages = new Map<string, Message>();
  const failed: Step[] = [];
  let changes: OpMap = {};
  // The outputs count as changed until the engine reports them.
  let changesOutputs = true;
  let outputs: Outputs | undefined;
  const elapsed = (step: Step): number => (Date.now() - (started.get(`${step.op} ${step.urn}`) ?? Date.now())) / 1000;

  const onEvent = (event: EngineEvent): void => {
    if (event.resourcePreEvent) {
      const step = toStep(event.resourcePreEvent.metadata);
      if (UNCHANGED_OPS.has(step.op)) return;
      steps.set(`${step.op} ${step.urn}`, step);
      started.set(`${step.op} ${step.urn}`, Date.now());
      listener?.({ kind: "started", step });
    } else if (event.resOutputsEvent) {
      const { metadata } = event.resOutputsEvent;
      if (isStack(metadata)) {
        changesOutputs = !isDeepStrictEqual(metadata.new?.outputs, metadata.old?.outputs);
        outputs = metadata.new && maskEventOutputs(metadata.new.outputs);
      }
      const step = toStep(metadata);
      if (UNCHANGED_OPS.has(step.op)) return;
      steps.set(`${step.op} ${step.urn}`, step);
      listener?.({ kind: "done", step, seconds: elapsed(step) });
    } else if (event.resOpFailedEvent) {
      const step = toStep(event.resOpFailedEvent.metadata);
      failed.push(step);
      listener?.({ kind: "failed", step, seconds: elapsed(step) });
    } else if (event.diagnosticEvent) {
      const { message: text, urn, ephemeral } = event.diagnosticEvent;
      const isStarting = ephemeral === true && RESTART_WARNING.test(text.trim());
      const severity = isStarting ? "info" : SEVERITIES[event.diagnosticEvent.severity];
      if (severity === undefined || NOISE.some((pattern) => pattern.test(text))) return;
      const plain = stripColours(text).trimEnd();
      const planWarning = severity === "warning" && !ephemeral ? findPlanWarning?.(plain) : undefined;
      const message: Message = {
        severity,
        // The provider quotes the end of a failed container's log.
        text: planWarning ?? clean(toTextLog(stripColours(text))).trimEnd(),
        ...(urn ? { urn } : {}),
        ...(ephemeral ? { transient: true } : {}),
      };
      // Ephemeral messages report a provider's progress while it waits, so they are shown live but not stored.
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
    }),
  };
}
