/**
 * Checks the health of a running platform by rerunning the verification from its last deployment. It does not need the
 * Pulumi engine.
 */
import type { V1PodSpec } from "@kubernetes/client-node";
import { formatProblem } from "../../components/shared/settings/problem.ts";
import { type HealthCheckExpectations, VERIFY_HEALTH_FLAG } from "../../components/verify/health.ts";
import { type VerifyInput, verifyCommand } from "../../components/verify/job/index.ts";
import { addResultsToVerifyLog } from "../../components/verify/job/results.ts";
import { isUnenforcedPoliciesWarning } from "../../components/verify/policyProbe.ts";
import { type BrokerZones, extractZoneReport } from "../../components/verify/zoneReport.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import { describeApiError } from "../../stacks/apiServer/retry.ts";
import type { EngineOptions } from "../engine/engine.ts";
import { findFailingComponents, selectBlockedComponentWarnings } from "./blockedComponents.ts";
import { readJobPodSpec, runOneOffJob } from "./cluster.ts";
import { checkKubernetesObjects, checkLoadBalancers } from "./objectChecks.ts";
import { diagnosePods } from "./podDiagnosis.ts";
import { describeRejectedRoutes } from "./rejectedRoutes.ts";
import { resolveStackAccess } from "./stackAccess.ts";
import { checkZones, needsReplicaZoneReport } from "./zones/checks.ts";
import { brokerZonesOf, readPodZones } from "./zones/podZones.ts";

export interface Verification {
  readonly stack: string;
  readonly healthy: boolean;
  /** One line per check, followed by a summary. A line that starts with `warn` does not affect `healthy`. */
  readonly lines: readonly string[];
  /** Pods that need intervention before they can run, and optional components that do not work yet. */
  readonly warnings: readonly string[];
}

/** This is longer than the timeout of the checks inside the Job. */
const JOB_DEADLINE_SECONDS = 330;
const FULL_LOG_LINES = 10_000;
/** Used when pods are stuck, because a pod on a dead Kubernetes node will not come back while the checks wait. */
const SHORT_TIMEOUT_ARGS = ["--timeout", "10s"];
const EARLIER_RELEASE_WARNING =
  "Disks, throttling, internal topics, claims and the brokers' Services were not checked, because an earlier release deployed this stack. Run `up` to enable these checks.";

/**
 * Runs every verification check once in the cluster, with the platform's verification credentials. It adds the checks
 * that a deployment skips (see components/verify/health.ts).
 *
 * @throws Error if the stack has no verification Job, because it is not deployed or `verify.enabled` is false
 */
export async function verify(stack: string, options: EngineOptions = {}): Promise<Verification> {
  const { access, settings, warnings } = resolveStackAccess(stack, options);
  const { namespace, names } = settings;
  const pod = await readJobPodSpec(access, namespace.name, names.verifyJob);
  const expected = readHealthExpectations(pod);
  const diagnosis = await diagnosePods(access, [namespace.name]).then(
    ({ stuck }) => ({ stuck, warnings: stuck }),
    // The diagnosis is only informational, so an account that cannot list pods can still verify.
    (error: unknown) => ({
      stuck: [],
      warnings: [`Pods that cannot start were not looked for: ${describeApiError(error)}`],
    }),
  );
  const { core } = createKubernetesClient(access);
  const placement = await readPodZones(core, settings);
  if (needsReplicaZoneReport(placement, settings)) requestZoneReport(pod, brokerZonesOf(placement));
  // The agent of an earlier release has no health expectations in its input, and would reject the flag.
  const flags = [...(expected ? [VERIFY_HEALTH_FLAG] : []), ...(diagnosis.stuck.length > 0 ? SHORT_TIMEOUT_ARGS : [])];
  for (const container of pod.containers) container.command = [...(container.command ?? []), ...flags];
  const job = {
    namespace: namespace.name,
    name: "verify",
    pod,
    seconds: JOB_DEADLINE_SECONDS,
    tailLines: FULL_LOG_LINES,
  };
  const [{ succeeded, log }, failing, objectResults, loadBalancers] = await Promise.all([
    runOneOffJob(access, job),
    findFailingComponents(stack, options),
    expected ? checkKubernetesObjects(core, namespace.name, expected) : [],
    checkLoadBalancers(core, settings),
  ]);
  const objects = [...objectResults, ...loadBalancers.results];
  const unenforced = log.split("\n").filter(isUnenforcedPoliciesWarning);
  const checkLines = log.split("\n").filter((line) => !unenforced.includes(line));
  const waiting = selectBlockedComponentWarnings(warnings.map(formatProblem));
  // Routes are checked separately, because the checks run inside the cluster and do not go through the gateway.
  const routeProblems = settings.externalAccess.gateway ? await describeRejectedRoutes(access, [namespace.name]) : [];
  const { log: agentLines, outcome } = extractZoneReport(checkLines);
  const results = [...objects, ...checkZones(placement, outcome, settings)];
  const lines = [...addResultsToVerifyLog(agentLines, results), ...routeProblems.map((line) => `failed: ${line}`)];
  const others = [...diagnosis.warnings, ...waiting, ...failing, ...loadBalancers.warnings, ...unenforced].filter(
    (line) => !routeProblems.includes(line),
  );
  const healthy = succeeded && routeProblems.length === 0 && objects.every(({ state }) => state !== "FAIL");
  return { stack, healthy, lines, warnings: expected ? others : [...others, EARLIER_RELEASE_WARNING] };
}

const isJsonInput = (argument: string): boolean => argument.startsWith("{");

/** Adds the brokers' zones to the agent's input. */
function requestZoneReport({ containers: [agent] }: V1PodSpec, brokerZones: BrokerZones): void {
  if (!agent?.command) return;
  agent.command = agent.command.flatMap((argument) =>
    isJsonInput(argument)
      ? verifyCommand.withInput({ ...(JSON.parse(argument) as VerifyInput), brokerZones }).args
      : [argument],
  );
}

function readHealthExpectations(pod: V1PodSpec): HealthCheckExpectations | undefined {
  const inputJson = pod.containers[0]?.command?.find(isJsonInput);
  return inputJson === undefined ? undefined : (JSON.parse(inputJson) as VerifyInput).health;
}
