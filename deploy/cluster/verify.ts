/**
 * Checks the health of a running platform by rerunning the verification from its last deployment. It does not need the
 * Pulumi engine.
 */

import type { V1PodSpec } from "@kubernetes/client-node";
import { POLICY_PROBE_LABEL } from "../../components/shared/labels.ts";
import { formatProblem } from "../../components/shared/settings/problem.ts";
import { type HealthCheckExpectations, VERIFY_HEALTH_FLAG } from "../../components/verify/health.ts";
import { type VerifyInput, verifyCommand } from "../../components/verify/job/index.ts";
import {
  addResultsToVerifyLog,
  formatVerifySummary,
  type UntimedCheckResult,
} from "../../components/verify/job/results.ts";
import { isUnenforcedPoliciesWarning } from "../../components/verify/policyProbe.ts";
import { extractZoneReport } from "../../components/verify/zoneReport.ts";
import { completeCommands } from "../../kafka/values/commandLine.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { describeApiError } from "../../stacks/apiServer/retry.ts";
import type { EngineOptions } from "../engine/engine.ts";
import { findFailingComponents, selectBlockedComponentWarnings } from "./blockedComponents.ts";
import { checkClientCertificates } from "./clientCertificates/checks.ts";
import { type JobWatchOptions, type PodRunResult, readJobPodSpec, runOneOffJob } from "./cluster.ts";
import { diagnosePods } from "./diagnosis/podDiagnosis.ts";
import { checkListenerCertificates } from "./network/listenerChecks.ts";
import { checkKubernetesObjects, checkLoadBalancers } from "./objectChecks.ts";
import { checkRoutesIfAllowed } from "./rejectedRoutes.ts";
import { resolveStackAccess } from "./stackAccess.ts";
import {
  createWaitReporter,
  isProgressLine,
  parseAgentChecks,
  type VerificationCheck,
} from "./verification/agentLog.ts";
import { checkServerPods, type ServerPodChecks } from "./verification/unreadyPods.ts";
import { checkZones, needsReplicaZoneReport } from "./zones/checks.ts";
import { brokerZonesOf, readPodZones } from "./zones/podZones.ts";

export interface Verification {
  readonly stack: string;
  readonly healthy: boolean;
  /** The lines of the checks, followed by a summary. A line that starts with `warn` does not affect `healthy`. */
  readonly lines: readonly string[];
  /** The results without the checks that do not apply to the stack, such as those of a component that it lacks. */
  readonly checks: readonly VerificationCheck[];
  /** Pods that need intervention before they can run, and optional components that do not work yet. */
  readonly warnings: readonly string[];
}

export interface VerifyOptions extends EngineOptions {
  /** The flags that suggested commands need to select the same cluster, such as `--local`. */
  readonly flags?: string | undefined;
  /** Is called for each broker, controller and ZooKeeper member that is not ready, before the Job starts. */
  readonly onUnreadyPod?: (check: VerificationCheck) => void;
  /** Receives a line when the Job starts, and when it has to retry a check although all pods are ready. */
  readonly onProgress?: (text: string) => void;
}

/** How long the Job's checks may take. */
interface Patience extends Pick<JobWatchOptions, "seconds" | "schedulingSeconds"> {
  readonly args: readonly string[];
  readonly input?: Pick<VerifyInput, "requestTimeoutMs">;
}

/** The deadline is longer than the timeout of the checks, which the Job of a deployment specifies. */
const AS_DEPLOYED: Patience = { seconds: 330, args: [] };
/** A pod on a dead Kubernetes node, for example, will not come back while the checks wait. */
const WITH_STUCK_PODS: Patience = { ...AS_DEPLOYED, args: ["--timeout", "10s"] };
/** The verification has already failed, so the Job only has to show what still works. */
const WITH_UNREADY_SERVERS: Patience = {
  seconds: 35,
  schedulingSeconds: 10,
  args: ["--timeout", "1s"],
  input: { requestTimeoutMs: 5_000 },
};

const FULL_LOG_LINES = 10_000;
const NO_READY_BROKER: VerificationCheck = { title: "checks of Kafka", state: "skip", detail: "no broker is ready" };
const NO_ZONE_REPORT = "the Job did not report the replicas";
const EARLIER_RELEASE_WARNING =
  "Disks, throttling, internal topics, claims and the brokers' Services were not checked, because an earlier release deployed this stack. Run `up` to enable these checks.";

/**
 * Runs every verification check once in the cluster, with the platform's verification credentials. It adds the checks
 * that a deployment skips (see components/verify/health.ts). Unlike a deployment, it does not wait for pods.
 *
 * @throws Error if the stack has no verification Job, because it is not deployed or `verify.enabled` is false
 */
export async function verify(stack: string, options: VerifyOptions = {}): Promise<Verification> {
  const { access, settings, warnings } = resolveStackAccess(stack, options);
  const namespace = settings.namespace.name;
  const pod = await readJobPodSpec(access, namespace, settings.names.verifyJob);
  const expected = readHealthExpectations(pod);
  const deployedBrokers = expected?.dataClaims.map((claim) => claim.replace(/^data-/, ""));
  // If the pods cannot be listed, the diagnosis reports that, and the Job still finds a broker that is down.
  const inspectServers = (): Promise<ServerPodChecks> =>
    checkServerPods({ stack, access, settings, flags: options.flags }, deployedBrokers).catch(() => ({
      failures: [],
      allBrokersDown: false,
    }));
  const servers = await inspectServers();
  for (const check of servers.failures) options.onUnreadyPod?.(check);
  const diagnosis = await diagnosePods(access, [namespace]).then(
    ({ stuck }) => ({ stuck, warnings: stuck }),
    // The diagnosis is only informational, so an account that cannot list pods can still verify.
    (error: unknown) => ({
      stuck: [],
      warnings: [`Could not check for pods that cannot start: ${describeApiError(error)}`],
    }),
  );
  const kubernetes = createKubernetesClient(access);
  const { core } = kubernetes;
  const placement = await readPodZones(core, settings);
  if (needsReplicaZoneReport(placement, settings)) addAgentInput(pod, { brokerZones: brokerZonesOf(placement) });
  // The agent of an earlier release has no health expectations in its input, and would reject the flag.
  if (expected) addAgentArguments(pod, [VERIFY_HEALTH_FLAG]);
  const otherwise = diagnosis.stuck.length > 0 ? WITH_STUCK_PODS : AS_DEPLOYED;
  const patience = servers.failures.length > 0 ? WITH_UNREADY_SERVERS : otherwise;
  const [job, failing, objectResults, loadBalancers, listeners, clientCertificates] = await Promise.all([
    servers.allBrokersDown ? undefined : runChecks(access, namespace, pod, patience, options.onProgress),
    findFailingComponents(stack, options),
    expected ? checkKubernetesObjects(core, namespace, expected) : [],
    checkLoadBalancers(core, settings),
    checkListenerCertificates(kubernetes, settings),
    checkClientCertificates(kubernetes, settings, { stack, flags: options.flags }),
  ]);
  // Kubernetes needs a few seconds to notice a failure, so a pod may have looked ready when the Job started.
  const unready =
    job?.succeeded === false && servers.failures.length === 0 ? (await inspectServers()).failures : servers.failures;
  const log = (job?.log.split("\n") ?? [formatVerifySummary([])])
    .filter((line) => !isProgressLine(line))
    .map((line) => completeCommands(line, stack, options.flags));
  const unenforced = log.filter(isUnenforcedPoliciesWarning);
  const { log: agentLines, outcome } = extractZoneReport(log.filter((line) => !unenforced.includes(line)));
  // Without the report of a Job that did not finish, the zone checks would blame an earlier release.
  const zones = checkZones(placement, outcome ?? (job?.succeeded ? undefined : { error: NO_ZONE_REPORT }), settings);
  const results = [
    ...(job ? [] : [NO_READY_BROKER]),
    ...objectResults,
    ...loadBalancers.results,
    ...listeners,
    ...clientCertificates.results,
    ...zones,
  ];
  // Routes are checked separately, because the checks run inside the cluster and bypass the gateway or router.
  const { problems: routeProblems } = await checkRoutesIfAllowed(access, settings, { reportMissing: true });
  const checks: VerificationCheck[] = [
    ...unready,
    ...(job ? parseAgentChecks(agentLines, job.succeeded) : []),
    ...results.filter(isApplicable).map(({ title, state, detail }) => ({ title, state, detail })),
    ...routeProblems.map((detail) => ({ title: "routes are accepted", state: "FAIL", detail }) as const),
  ];
  const waiting = selectBlockedComponentWarnings(warnings.map(formatProblem));
  const others = [
    ...diagnosis.warnings,
    ...waiting,
    ...failing,
    ...loadBalancers.warnings,
    ...clientCertificates.warnings,
    ...unenforced,
  ].filter((line) => !routeProblems.includes(line));
  return {
    stack,
    healthy: checks.every(({ state }) => state !== "FAIL"),
    lines: [
      ...addResultsToVerifyLog(agentLines, [...unready, ...results]),
      ...routeProblems.map((line) => `failed: ${line}`),
    ],
    checks,
    warnings: expected ? others : [...others, EARLIER_RELEASE_WARNING],
  };
}

const isApplicable = ({ isInapplicable }: UntimedCheckResult): boolean => isInapplicable !== true;

function runChecks(
  access: KubeconfigSource,
  namespace: string,
  pod: V1PodSpec,
  patience: Patience,
  onProgress: VerifyOptions["onProgress"],
): Promise<PodRunResult> {
  const { seconds, schedulingSeconds, args, input } = patience;
  if (input) addAgentInput(pod, input);
  addAgentArguments(pod, args);
  // The agent has nothing to clean up, and as process 1 it ignores the SIGTERM at its deadline.
  pod.terminationGracePeriodSeconds = 1;
  const isBrief = patience === WITH_UNREADY_SERVERS;
  onProgress?.(isBrief ? `Checking what still works, for up to ${seconds} s…` : "Running the checks in a Job…");
  const onLog = onProgress && !isBrief ? createWaitReporter(onProgress) : undefined;
  return runOneOffJob(access, {
    namespace,
    name: "verify",
    pod,
    podLabels: { [POLICY_PROBE_LABEL]: "true" },
    seconds,
    schedulingSeconds,
    tailLines: FULL_LOG_LINES,
    onLog,
  });
}

const isJsonInput = (argument: string): boolean => argument.startsWith("{");

function addAgentArguments({ containers }: V1PodSpec, args: readonly string[]): void {
  for (const container of containers) container.command = [...(container.command ?? []), ...args];
}

/** The agent of an earlier release ignores input that it does not know. */
function addAgentInput({ containers: [agent] }: V1PodSpec, added: Partial<VerifyInput>): void {
  if (!agent?.command) return;
  agent.command = agent.command.flatMap((argument) =>
    isJsonInput(argument)
      ? verifyCommand.withInput({ ...(JSON.parse(argument) as VerifyInput), ...added }).args
      : [argument],
  );
}

function readHealthExpectations(pod: V1PodSpec): HealthCheckExpectations | undefined {
  const inputJson = pod.containers[0]?.command?.find(isJsonInput);
  return inputJson === undefined ? undefined : (JSON.parse(inputJson) as VerifyInput).health;
}
