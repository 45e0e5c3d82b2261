/** Connects the watchers of a running deployment to the stack's cluster. */
import type { KubernetesClient } from "../../stacks/apiServer/client.ts";
import { type StuckPodWatcher, watchForStuckPods } from "../cluster/diagnosis/podWatch.ts";
import { type ActivityWatcher, watchActivity } from "../progress/activityWatch.ts";
import { ADMISSION_POLL_MS, type AdmissionWatcher, watchForRefusedPods } from "./admissionWatch.ts";
import type { EngineOptions } from "./engine.ts";
import type { DeployEvent } from "./results.ts";

export interface WatchOptions extends EngineOptions {
  /** Receives progress events as they happen. */
  readonly onEvent?: (event: DeployEvent) => void;
  /**
   * How long admission may keep refusing a workload's pods before `up` stops. Defaults to 20. With `Infinity`, `up` waits
   * until the workload's timeout.
   */
  readonly admissionGraceSeconds?: number;
}

/** Reports the pods that a deployment is waiting for, as message events. */
export function startPodWatcher(
  stack: string,
  options: WatchOptions,
  clean: (text: string) => string,
): StuckPodWatcher {
  return watchForStuckPods(
    async (namespaces) => {
      // These imports are lazy, because the Kubernetes client takes half a second to load and most operations finish
      // before the first poll.
      const [{ resolveStackAccess }, { diagnosePods }, { checkRoutesIfAllowed }, { findRejectedLoadBalancers }] =
        await Promise.all([
          import("../cluster/stackAccess.ts"),
          import("../cluster/diagnosis/podDiagnosis.ts"),
          import("../cluster/rejectedRoutes.ts"),
          import("../cluster/network/warnings.ts"),
        ]);
      const { access, settings } = resolveStackAccess(stack, options);
      const [pods, routes, loadBalancers] = await Promise.all([
        diagnosePods(access, namespaces),
        checkRoutesIfAllowed(access, settings),
        findRejectedLoadBalancers(access, settings),
      ]);
      return { ...pods, stuck: [...pods.stuck, ...routes.problems, ...loadBalancers] };
    },
    (message) => options.onEvent?.({ kind: "message", message: { ...message, text: clean(message.text) } }),
  );
}

/** A request that is still open delays the exit of the process, and the next poll asks again anyway. */
const ACTIVITY_REQUESTS = { timeoutMs: 5_000, retryMs: 0 };

/** Reports how far the Jobs and rollouts of a deployment have come, as message events. */
export function startActivityWatcher(
  stack: string,
  options: WatchOptions,
  clean: (text: string) => string,
): ActivityWatcher {
  let client: KubernetesClient | undefined;
  return watchActivity(
    async (workload) => {
      const [{ resolveStackAccess }, { createKubernetesClient }, { readWorkloadActivity }] = await Promise.all([
        import("../cluster/stackAccess.ts"),
        import("../../stacks/apiServer/client.ts"),
        import("../progress/activityReader.ts"),
      ]);
      client ??= createKubernetesClient(resolveStackAccess(stack, options).access, ACTIVITY_REQUESTS);
      return readWorkloadActivity(client, workload, clean);
    },
    (message) => options.onEvent?.({ kind: "message", message }),
  );
}

/** Stops a deployment whose pods admission keeps refusing. */
export function startAdmissionWatcher(stack: string, options: WatchOptions): AdmissionWatcher {
  const graceMs = options.admissionGraceSeconds === undefined ? undefined : options.admissionGraceSeconds * 1000;
  // Polling more than once a second gains nothing, because events have whole seconds.
  const period = graceMs !== undefined && graceMs < ADMISSION_POLL_MS ? Math.max(graceMs, 1000) : ADMISSION_POLL_MS;
  return watchForRefusedPods(async (workload) => {
    const [{ resolveStackAccess }, { createKubernetesClient }, { readLastingRefusal }] = await Promise.all([
      import("../cluster/stackAccess.ts"),
      import("../../stacks/apiServer/client.ts"),
      import("../cluster/diagnosis/forbiddenPods.ts"),
    ]);
    return readLastingRefusal(createKubernetesClient(resolveStackAccess(stack, options).access), workload, graceMs);
  }, period);
}
