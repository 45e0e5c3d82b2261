/** Lets deployments finish without running a pod, for tests of the engine that do not need Kafka. */
import { setTimeout as sleep } from "node:timers/promises";
import { PatchStrategy, setHeaderOptions } from "@kubernetes/client-node";
import type { SettingsInput } from "../../../components/schema.ts";
import type { StackUnderTest } from "./stackUnderTest.ts";

/** No Kubernetes node has this architecture, so every pod stays pending. Jobs would ignore any other label. */
export const UNSCHEDULABLE: SettingsInput = { scheduling: { nodeSelector: { "kubernetes.io/arch": "s390x" } } };

/**
 * Marks the pending pods of the stack's Jobs as succeeded.
 * @param onJob is called for each Job when its pod is first seen
 * @returns a function that stops doing so
 */
export function completePendingJobs({ core, namespace }: StackUnderTest, onJob: (name: string) => void) {
  const stopped = new AbortController();
  const asMergePatch = setHeaderOptions("Content-Type", PatchStrategy.MergePatch);
  const complete = async (): Promise<void> => {
    const query = { namespace, labelSelector: "job-name", fieldSelector: "status.phase=Pending" };
    for (const { metadata } of (await core.listNamespacedPod(query)).items) {
      onJob(metadata?.labels?.["job-name"] ?? "");
      const body = { status: { phase: "Succeeded" } };
      await core.patchNamespacedPodStatus({ namespace, name: metadata?.name ?? "", body }, asMergePatch);
    }
  };
  const loop = async (): Promise<void> => {
    // A pod may be deleted between the two requests.
    while (!stopped.signal.aborted) await Promise.all([complete().catch(() => undefined), sleep(150)]);
  };
  const running = loop();
  return async (): Promise<void> => {
    stopped.abort();
    await running;
  };
}
