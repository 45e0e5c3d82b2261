/** Collects the status of a stack from Kubernetes, Kafka and the Pulumi state at the same time. It changes nothing. */

import type { V1Pod } from "@kubernetes/client-node";
import { pluralize } from "../../kafka/values/messageText.ts";
import { brokerIdOfPod, podOfBrokerHost, poolOfPod } from "../cluster/brokerPods.ts";
import { readCertificateCopies } from "../cluster/clientCertificates/copies.ts";
import { describeCertificateCopies, findExpiringCompanyCas } from "../cluster/clientCertificates/findings.ts";
import { BrokerUnreachableError, isAccessError } from "../cluster/direct/errors.ts";
import { checkRoutes } from "../cluster/rejectedRoutes.ts";
import { resolveStackAccess } from "../cluster/stackAccess.ts";
import type { EngineOptions } from "../engine/engine.ts";
import { StackNotFoundError } from "../engine/errors.ts";
import { createStatusContext, describeFailure, type StatusContext } from "./context.ts";
import { type Deployment, readDeployment } from "./deployed.ts";
import { describeUnfinishedDeployment, explainAbsence } from "./deploymentFindings.ts";
import { findFailedJobs } from "./failedJobs.ts";
import { findProblems, findWarnings, type StatusFacts } from "./findings.ts";
import { type KafkaView, readKafka } from "./kafka.ts";
import { findUnusableListenerSecrets } from "./listenerSecrets.ts";
import { describeMissingObjects, findMissingObjects } from "./missingObjects.ts";
import { listNeededObjects, type NeededObject } from "./neededObjects.ts";
import { listMissingNodes, readNodes, ZONES } from "./nodes.ts";
import { countReplicas, summarizePartitions } from "./partitions.ts";
import { findDueDeployment, summarizePending } from "./pending.ts";
import { readZooKeeperQuorum, withMissingMembers } from "./quorum.ts";
import { findRepairProblems, findRepairWarnings, readRepairView, summarizeRepair } from "./repair.ts";
import type { ChangeStatus, NodeStatus, PlatformStatus, StatusFinding, ThrottlingStatus } from "./report.ts";
import { describeFailedRestarts, describeOutdatedPods } from "./restarts.ts";
import { readSecretCertificates } from "./secretCertificates.ts";
import { listPlatformPods, nodeRoleOf, readWorkloads } from "./workloads.ts";

const DEFAULT_TIMEOUT_MS = 4_000;
const ROLE_ORDER: readonly NodeStatus["role"][] = ["broker", "controller", "zookeeper"];

export interface StatusOptions extends EngineOptions {
  /** The time that a broker gets to respond. Defaults to 4 seconds. */
  readonly timeoutMs?: number | undefined;
}

/**
 * Returns the status of a stack. Parts that cannot be read are listed in `unseen`.
 * @throws Error if the stack's pods cannot be listed
 * @throws StackNotFoundError if neither the cluster nor the state has the stack
 */
export function status(stack: string, options: StatusOptions = {}): Promise<PlatformStatus> {
  const { access, settings } = resolveStackAccess(stack, options);
  const { target: flags, timeoutMs = DEFAULT_TIMEOUT_MS } = options;
  const context = createStatusContext({ stack, access, settings, flags, timeoutMs });
  return collectStatus(context, readDeployment(context, options));
}

export async function collectStatus(
  context: StatusContext,
  readingDeployment: Promise<Deployment | undefined>,
): Promise<PlatformStatus> {
  const { stack, namespace, skip } = context;
  const readingState = Promise.allSettled([readingDeployment]);
  // This request goes first, because requests that start together would each run the kubeconfig's credential plugin.
  const pods = await listPlatformPods(context);
  const readServers = async () => {
    const existing = await readNodes(context, pods);
    return { existing, ensemble: await readZooKeeperQuorum(context, sortNodes(existing)) };
  };
  const [
    workloads,
    { existing, ensemble },
    kafka,
    secretCertificates,
    listeners,
    { copies, errors },
    repairView,
    [state],
  ] = await Promise.all([
    readWorkloads(context, pods),
    readServers(),
    readKafka(context),
    readSecretCertificates(context, pods),
    findUnusableListenerSecrets(context, pods),
    readCertificateCopies(context.kubernetes, context.settings),
    readRepairView(context),
    readingState,
  ]);
  for (const error of errors) skip("the delivery of client certificates")(error);
  const deployment = state.status === "fulfilled" ? state.value : undefined;
  // A table of missing pods would hide that this may be the wrong cluster.
  const isPresent = existing.length > 0 || workloads.statefulSets.some((set) => nodeRoleOf(set) !== undefined);
  const known = isPresent ? sortNodes([...existing, ...listMissingNodes(context, workloads, deployment?.applied)]) : [];
  if (state.status === "rejected") {
    if (known.length === 0 && state.reason instanceof StackNotFoundError) throw state.reason;
    const isUnknown = state.reason instanceof StackNotFoundError;
    skip("the last deployment and multi-step changes")(
      isUnknown ? new Error(`The Pulumi backend has no stack "${stack}".`) : state.reason,
    );
  }
  const pools = known.map(({ role, pod }) => (role === "broker" ? poolOfPod(context.settings, pod) : undefined));
  const nodes = known.map((node, index) => {
    if (node.role !== "broker") return node;
    const id = findBrokerId(node.pod, kafka, deployment, context);
    const identified = pools.some(Boolean) ? { ...node, id, pool: pools[index] } : node;
    return withBrokerView(identified, id, kafka, context);
  });
  const facts: StatusFacts = {
    stack,
    namespace,
    checkedAt: new Date().toISOString(),
    deployment: deployment?.progress ?? "unknown",
    version: deployment?.applied?.kafka.version,
    security: deployment?.applied?.security.mode,
    nodes,
    quorums: [kafka.quorum, withMissingMembers(ensemble, nodes)].filter((quorum) => quorum !== undefined),
    partitions: kafka.metadata && summarizePartitions(kafka.metadata, kafka.minIsr, kafka.reassignments),
    throttling: summarizeThrottling(kafka, context),
    lag: kafka.lag,
    certificates: [...workloads.certificates, ...secretCertificates],
    ...(copies.length > 0 ? { certificateCopies: copies } : {}),
    backups: workloads.backups,
    components: workloads.components,
    changes: [...workloads.changes, ...describeReassignments(kafka), ...(deployment?.changes ?? [])],
    pause: repairView.pause,
    repair: summarizeRepair(repairView, workloads.cronJobs, deployment?.progress ?? "unknown"),
    pending: summarizePending(deployment?.heldChanges, context.settings.maintenance, new Date()),
  };
  const delivery = describeCertificateCopies(isPresent ? copies : [], context);
  // A missing copy of a client certificate is already one of the delivery's problems.
  const isCopy = (object: NeededObject): boolean =>
    object.kind === "Secret" &&
    copies.some((copy) => copy.namespace === object.namespace && copy.secret === object.name);
  const needed = isPresent
    ? listNeededObjects(context.settings, workloads, deployment).filter((object) => !isCopy(object))
    : [];
  const missing = describeMissingObjects(
    await findMissingObjects(needed, context),
    { ...facts, certificates: workloads.certificates },
    context,
  );
  const routes = await describeRoutes(context, deployment);
  const failedJobs = findFailedJobs(workloads, deployment, context);
  const problems =
    nodes.length === 0
      ? [await explainAbsence(facts.deployment, context), ...routes.problems, ...failedJobs]
      : [
          ...findProblems(facts, context),
          ...listeners.problems,
          ...routes.problems,
          ...delivery.problems,
          ...explainKafkaFailures(kafka, nodes, context),
          ...missing.problems,
          ...describeFailedRestarts(workloads, facts.deployment),
          ...failedJobs,
          ...describeUnfinishedDeployment(facts.deployment, context),
          ...findRepairProblems(facts, context),
        ];
  const health =
    problems.length > 0 ? "unhealthy" : kafka.metadata && missing.warnings.length === 0 ? "healthy" : "unknown";
  const warnings = [
    ...missing.warnings,
    ...findOtherEnvironment(pods, context),
    ...findWarnings(facts, context),
    ...findRepairWarnings(facts, repairView, context),
    ...findDueDeployment(facts, context),
    ...describeOutdatedPods(workloads, facts.deployment, deployment?.heldChanges?.nodeSets ?? [], context),
    ...listeners.warnings,
    ...routes.warnings,
    ...delivery.warnings,
    ...findExpiringCompanyCas(context.settings).map((message) => ({ message })),
  ];
  // The brokers' racks stand in for the zones of the Kubernetes nodes.
  const hasZones = nodes.some(({ zone }) => zone !== undefined);
  const unseen = context.unseen.filter(({ what }) => what !== ZONES || !hasZones);
  return { health, ...facts, problems, warnings, unseen };
}

async function describeRoutes(
  { kubernetes, settings, skip }: StatusContext,
  deployment: Deployment | undefined,
): Promise<{ problems: StatusFinding[]; warnings: StatusFinding[] }> {
  // The stack file may be ahead of the cluster, so only the deployed settings can show that a Route is missing.
  const applied = deployment?.applied;
  const options = { reportMissing: applied !== undefined };
  const report = await checkRoutes(kubernetes, applied ?? settings, options).catch(
    skip("whether the routes of external clients are accepted"),
  );
  const toFindings = (lines: readonly string[] = []): StatusFinding[] => lines.map((message) => ({ message }));
  return { problems: toFindings(report?.problems), warnings: toFindings(report?.warnings) };
}

/** Stacks in different clusters often share a namespace's name, so the wrong context may well have healthy brokers. */
function findOtherEnvironment(pods: readonly V1Pod[], { stack, settings }: StatusContext): StatusFinding[] {
  const { environment } = settings;
  const found = pods.flatMap((pod) => (nodeRoleOf(pod) && pod.metadata?.labels?.["kafka-platform/environment"]) ?? []);
  if (found.length === 0 || found.includes(environment)) return [];
  const message = `These brokers belong to environment ${found[0]}, but stack ${stack} is for ${environment}.`;
  return [{ message, detail: "Select the stack's cluster with --context or --local." }];
}

const sortNodes = (nodes: readonly NodeStatus[]): NodeStatus[] =>
  nodes.toSorted(
    (a, b) =>
      ROLE_ORDER.indexOf(a.role) - ROLE_ORDER.indexOf(b.role) || a.pod.localeCompare(b.pod, "en", { numeric: true }),
  );

const isBrokerDown = (error: unknown): boolean => error instanceof BrokerUnreachableError && !isAccessError(error);

/** The stack file comes last, because it may have been edited since the deployment. */
function findBrokerId(
  pod: string,
  { metadata }: KafkaView,
  deployment: Deployment | undefined,
  { settings }: StatusContext,
): number | undefined {
  const alive = metadata?.brokers.find(({ host }) => podOfBrokerHost(settings, host) === pod);
  return (
    alive?.nodeId ?? (deployment?.applied && brokerIdOfPod(deployment.applied, pod)) ?? brokerIdOfPod(settings, pod)
  );
}

/** Adds what Kafka knows about a broker. Kubernetes takes about 20 seconds to notice a broker that hangs. */
function withBrokerView(
  node: NodeStatus,
  id: number | undefined,
  kafka: KafkaView,
  context: StatusContext,
): NodeStatus {
  const { pod, ready, zone } = node;
  const { metadata, brokers } = kafka;
  const unready = (state: string, reason: StatusFinding) => ({
    ready: false,
    state,
    reason: { ...reason, command: context.kubectl(`logs ${pod} -c kafka`) },
  });
  const hanging = unready("not responding", {
    message: "Kafka does not respond",
    detail: "Kubernetes still reports the pod as ready. If your connection is slow, raise --timeout.",
  });
  if (!metadata) return ready && isBrokerDown(kafka.error) ? { ...node, ...hanging } : node;
  const registered = metadata.brokers.find(({ nodeId }) => nodeId === id);
  const { error, disk } = (registered && brokers.get(registered.nodeId)) ?? {};
  const counts = id === undefined ? {} : countReplicas(metadata, id);
  const detailed = { ...node, zone: zone ?? registered?.rack ?? undefined, disk, ...counts };
  if (ready && !registered)
    return { ...detailed, ...unready("fenced", { message: "the controllers do not list the broker as alive" }) };
  if (error === undefined) return detailed;
  context.skip(`the disk and consumer groups of ${pod}`)(error);
  return ready && !isAccessError(error) ? { ...detailed, ...hanging } : detailed;
}

/** Records what Kafka did not tell, and returns the failures that the state of the pods does not already explain. */
function explainKafkaFailures(
  { error, metadata, quorumError }: KafkaView,
  nodes: readonly NodeStatus[],
  { skip, kubectl }: StatusContext,
): StatusFinding[] {
  if (metadata) {
    if (quorumError === undefined) return [];
    skip("the quorum and reassignments")(quorumError);
    return [{ message: "The controllers do not respond, so the quorum may have no leader." }];
  }
  skip("the quorum, partitions, disks, throttling and lag")(
    isBrokerDown(error) ? new Error("No broker responds.") : error,
  );
  const ready = nodes.find((node) => node.role === "broker" && node.ready);
  if (!ready || isAccessError(error)) return [];
  return [{ message: describeFailure(error), command: kubectl(`logs ${ready.pod} -c kafka`) }];
}

function summarizeThrottling(
  { producerRate, brokers, metadata }: KafkaView,
  { podOf }: StatusContext,
): ThrottlingStatus | undefined {
  if (producerRate === undefined) return undefined;
  const hostOf = (id: number): string | undefined => metadata?.brokers.find(({ nodeId }) => nodeId === id)?.host;
  const replication = [...brokers]
    .sort(([a], [b]) => a - b)
    .flatMap(([id, { replicationThrottle: bytesPerSecond }]) =>
      bytesPerSecond === undefined ? [] : [{ pod: podOf(id, hostOf(id)), bytesPerSecond }],
    );
  return { producerBytesPerSecond: producerRate, replication };
}

const describeReassignments = ({ reassignments }: KafkaView): ChangeStatus[] =>
  reassignments?.size
    ? [{ kind: "reassignment", message: `Reassignment of ${pluralize(reassignments.size, "partition")}.` }]
    : [];
