/** Whether a running platform is healthy: its verification, run again as the last `up` left it. No engine takes part. */
import type { V1PodSpec } from "@kubernetes/client-node";
import { formatProblem } from "../../components/shared/settings/problem.ts";
import { HEALTH_FLAG, type HealthExpectations } from "../../components/verify/health.ts";
import type { VerifyOrder } from "../../components/verify/job.ts";
import { withResults } from "../../components/verify/results.ts";
import { apiServer } from "../../stacks/apiServer/client.ts";
import { problemOf } from "../../stacks/apiServer/retry.ts";
import type { EngineOptions } from "../engine/engine.ts";
import { agentPodOf, runOnce } from "./cluster.ts";
import { checkObjects } from "./objectChecks.ts";
import { lookAtPods } from "./podLook.ts";
import { refusedRoutes } from "./refusedRoutes.ts";
import { stackAccess } from "./stackAccess.ts";
import { failingParts, waitingParts } from "./waitingParts.ts";

export interface Verification {
  readonly stack: string;
  readonly healthy: boolean;
  /** A line a check, and their sum. */
  readonly lines: readonly string[];
  /** Pods that cannot run before something is done, and what parts beside the brokers cannot do yet. */
  readonly warnings: readonly string[];
}

/** Longer than the Job gives its checks. */
const SECONDS = 330;
const WHOLE_LOG = 10_000;
/** What is not there on a dead node does not come while the checks wait for it. */
const SHORT = ["--timeout", "10s"];
const EARLIER_RELEASE =
  "Disks, throttling, internal topics, claims and the brokers' Services were not checked, because an earlier release deployed this stack. Run `up` to enable these checks.";

/**
 * Runs every check of the verification once, in the cluster, by the login that the platform has for it. Adds the checks that a
 * deployment leaves out, see components/verify/health.ts.
 *
 * @throws Error where the stack has no verification: it is not up, or `verify.enabled` is false
 */
export async function verify(stack: string, options: EngineOptions = {}): Promise<Verification> {
  const { access, settings, warnings } = stackAccess(stack, options);
  const { namespace, names } = settings;
  const pod = await agentPodOf(access, namespace.name, names.verifyJob);
  const expected = healthExpectationsOf(pod);
  const look = await lookAtPods(access, [namespace.name]).then(
    ({ stuck }) => ({ stuck, warnings: stuck }),
    // The look only helps the reader, so an account that may not list pods can still verify.
    (error: unknown) => ({ stuck: [], warnings: [`Pods that cannot start were not looked for: ${problemOf(error)}`] }),
  );
  // The agent of an earlier release has no expectations in its order, and would reject the flag.
  const flags = [...(expected ? [HEALTH_FLAG] : []), ...(look.stuck.length > 0 ? SHORT : [])];
  for (const one of pod.containers) one.command = [...(one.command ?? []), ...flags];
  const job = { namespace: namespace.name, name: "verify", pod, seconds: SECONDS, tailLines: WHOLE_LOG };
  const [{ succeeded, log }, failing, objects] = await Promise.all([
    runOnce(access, job),
    failingParts(stack, options),
    expected ? checkObjects(apiServer(access).core, namespace.name, expected) : [],
  ]);
  const waiting = waitingParts(warnings.map(formatProblem));
  // The checks run inside the cluster, and don't pass the gateway.
  const refused = settings.externalAccess.gateway ? await refusedRoutes(access, [namespace.name]) : [];
  const lines = [...withResults(log.split("\n"), objects), ...refused.map((line) => `failed: ${line}`)];
  const others = [...look.warnings, ...waiting, ...failing].filter((line) => !refused.includes(line));
  const healthy = succeeded && refused.length === 0 && objects.every(({ state }) => state !== "FAIL");
  return { stack, healthy, lines, warnings: expected ? others : [...others, EARLIER_RELEASE] };
}

function healthExpectationsOf(pod: V1PodSpec): HealthExpectations | undefined {
  const order = pod.containers[0]?.command?.find((argument) => argument.startsWith("{"));
  return order === undefined ? undefined : (JSON.parse(order) as VerifyOrder).health;
}
