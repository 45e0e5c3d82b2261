/**
 * Stops a deployment that waits for pods which admission keeps refusing. The Kubernetes provider would wait until its
 * timeout, which is 15 minutes or more.
 */
import type { EngineEvent } from "@pulumi/pulumi/automation/index.js";
import { SKIP_AWAIT_ANNOTATION } from "../../components/shared/commonObjects.ts";
import type { AwaitedWorkload } from "../cluster/diagnosis/forbiddenPods.ts";
import type { FailedResource } from "./errors.ts";

/** A lasting refusal must be found by two polls in a row, so the wait ends after about a minute. */
export const ADMISSION_POLL_MS = 15_000;
const WORKLOAD_TYPE = /^kubernetes:(?:apps|batch)\/v1:(StatefulSet|Deployment|Job)$/;
const AWAITING_OPS = ["create", "update", "create-replacement"];

export interface AdmissionWatcher {
  /** Must be called with every engine event. */
  readonly onEvent: (event: EngineEvent) => void;
  /** Aborts when the deployment should stop. */
  readonly signal: AbortSignal;
  /** Returns the workloads because of which `signal` has aborted, each with the words of its refusal. */
  readonly refused: () => readonly FailedResource[];
  /** Returns the URNs of the steps that failed by themselves, as opposed to those that the stop has interrupted. */
  readonly failedBeforeStop: () => readonly string[];
  readonly stop: () => void;
}

interface Metadata {
  readonly name?: unknown;
  readonly namespace?: unknown;
  readonly annotations?: Readonly<Record<string, unknown>>;
}

interface Wait {
  readonly workload: AwaitedWorkload;
  readonly resource: Omit<FailedResource, "message">;
  wasRefused: boolean;
}

/**
 * Only the workloads of running steps are checked. Any other workload may still have the template that this deployment
 * is about to correct. Pulumi does not wait for the StatefulSets of Kafka's nodes, and their restart Job reports a
 * rejected pod itself.
 */
export function watchForRefusedPods(
  readRefusal: (workload: AwaitedWorkload) => Promise<string | undefined>,
  period = ADMISSION_POLL_MS,
): AdmissionWatcher {
  const controller = new AbortController();
  const waits = new Map<string, Wait>();
  const refused: FailedResource[] = [];
  const failedBeforeStop: string[] = [];
  let isStopped = false;
  const check = async (wait: Wait): Promise<void> => {
    // If the deployer may not read events, the provider's timeout still applies.
    const message = await readRefusal(wait.workload).catch(() => undefined);
    const isStillWaiting = waits.get(wait.resource.urn) === wait;
    if (message !== undefined && wait.wasRefused && isStillWaiting) refused.push({ ...wait.resource, message });
    wait.wasRefused = message !== undefined;
  };
  const poll = async (): Promise<void> => {
    await Promise.all([...waits.values()].map(check));
    if (isStopped) return;
    if (refused.length > 0) controller.abort();
    else timer = setTimeout(() => void poll(), period);
  };
  let timer = setTimeout(() => void poll(), period);
  return {
    onEvent: ({ resourcePreEvent, resOutputsEvent, resOpFailedEvent }) => {
      if (resOpFailedEvent && !controller.signal.aborted) failedBeforeStop.push(resOpFailedEvent.metadata.urn);
      const ended = resOutputsEvent ?? resOpFailedEvent;
      if (ended && AWAITING_OPS.includes(ended.metadata.op)) waits.delete(ended.metadata.urn);
      if (!resourcePreEvent || !AWAITING_OPS.includes(resourcePreEvent.metadata.op)) return;
      const { urn, type, new: state } = resourcePreEvent.metadata;
      const [, kind] = WORKLOAD_TYPE.exec(type) ?? [];
      const { name, namespace, annotations } = (state?.inputs["metadata"] ?? {}) as Metadata;
      if (Object.entries(SKIP_AWAIT_ANNOTATION).every(([key, value]) => annotations?.[key] === value)) return;
      if (kind === undefined || typeof name !== "string" || typeof namespace !== "string") return;
      waits.set(urn, {
        workload: { kind, namespace, name, since: Date.now() },
        resource: { urn, type, name: urn.slice(urn.lastIndexOf("::") + 2), namespace },
        wasRefused: false,
      });
    },
    signal: controller.signal,
    refused: () => (controller.signal.aborted ? refused : []),
    failedBeforeStop: () => failedBeforeStop,
    stop: () => {
      isStopped = true;
      clearTimeout(timer);
    },
  };
}
