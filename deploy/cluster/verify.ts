/** Whether a running platform is healthy: its verification, run again as the last `up` left it. No engine takes part. */
import { formatProblem } from "../../components/shared/settings/problem.ts";
import type { EngineOptions } from "../engine/engine.ts";
import { agentPodOf, runOnce } from "./cluster.ts";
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

/**
 * Runs every check of the verification once, in the cluster, by the login that the platform has for it.
 *
 * @throws Error where the stack has no verification: it is not up, or `verify.enabled` is false
 */
export async function verify(stack: string, options: EngineOptions = {}): Promise<Verification> {
  const { access, settings, warnings } = stackAccess(stack, options);
  const { namespace, names } = settings;
  const pod = await agentPodOf(access, namespace.name, names.verifyJob);
  // It helps the reader, so that an account that may not look is no failure.
  const { stuck } = await lookAtPods(access, [namespace.name]).catch(() => ({ stuck: [] }));
  if (stuck.length > 0) for (const one of pod.containers) one.command = [...(one.command ?? []), ...SHORT];
  const job = { namespace: namespace.name, name: "verify", pod, seconds: SECONDS, tailLines: WHOLE_LOG };
  const [{ succeeded, log }, failing] = await Promise.all([runOnce(access, job), failingParts(stack, options)]);
  const waiting = waitingParts(warnings.map(formatProblem));
  // The checks run inside the cluster, and don't pass the gateway.
  const refused = settings.externalAccess.gateway ? await refusedRoutes(access, [namespace.name]) : [];
  const lines = [...log.split("\n"), ...refused.map((line) => `failed: ${line}`)];
  const others = [...stuck, ...waiting, ...failing].filter((line) => !refused.includes(line));
  return { stack, healthy: succeeded && refused.length === 0, lines, warnings: others };
}
