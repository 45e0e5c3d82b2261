/**
 * The list of verification checks. Each entry has a title, an optional condition for skipping it, and the function that
 * runs it.
 */

import { once } from "node:events";
import { connect } from "node:net";
import type { KafkaClusterClient, KafkaClusterClientOptions } from "../../../kafka/client/connection.ts";
import { describeQuorum, findLaggingVoterIds } from "../../../kafka/client/quorum.ts";
import { describeErrorCode, type RetryOptions, TransientError } from "../../../kafka/client/retry.ts";
import { describeTopicConfigs } from "../../../kafka/client/topicConfigs.ts";
import { MIN_ISR_KEY } from "../../../kafka/properties.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { getErrorMessage, pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import { ConnectRestClient } from "../../connect/job/rest.ts";
import { SchemaRegistryClient } from "../../schemaRegistry/job/api.ts";
import { SHARED_SERVICES } from "../../shared/services.ts";
import { planApprovedChanges } from "../../topics/job/approvedPlan.ts";
import { formatDifferences, formatUnapprovedLoss } from "../../topics/job/differences.ts";
import { readActualTopics } from "../../topics/job/observe.ts";
import type { VerifySpec } from "../spec.ts";
import { produceAndReadBack } from "./roundTrip.ts";
import { ensureRoundTripTopic, findVerifyGroupCoordinator } from "./setup.ts";

export interface VerifyContext {
  readonly cluster: KafkaClusterClient;
  readonly options: KafkaClusterClientOptions;
  readonly spec: VerifySpec;
  /** The declared topics, or undefined if the caller did not provide any. */
  readonly topics: readonly TopicSpec[] | undefined;
  readonly retry: RetryOptions;
  /** If this is set, a check with `needsAllNodes` waits only this long, and then warns. By default it fails. */
  readonly downNodeWaitMs?: number | undefined;
}
export interface VerifyCheck {
  /** Identifies the check in the `--json` output. It is stable across releases. */
  readonly id: string;
  readonly title: string;
  /** Returns the reason why the check does not apply to this stack. Omit it if the check always applies. */
  readonly skip?: (context: VerifyContext) => string | undefined;
  /** Set if the check cannot pass while a node is down or catching up, although clients can still work. */
  readonly needsAllNodes?: true;
  /**
   * Runs the check.
   * @returns a short description of what was found
   * @throws TransientError for a problem that may resolve by itself, and Error for any other problem
   */
  readonly run: (context: VerifyContext) => Promise<string>;
}

/** A check throws this for a finding that does not fail the verification. */
export class CheckWarning extends Error {}

const MAX_VOTER_LAG_MS = 30_000;
const CONNECT_TIMEOUT_MS = 5_000;
const NO_REGISTRY = "not part of this stack";

const skipWithZooKeeper = ({ spec }: VerifyContext) =>
  spec.mode === "zookeeper" ? "the metadata is in ZooKeeper, which has its own probes" : undefined;
const skippedCheck = (id: string, title: string, reason: string): VerifyCheck => ({
  id,
  title,
  skip: () => reason,
  run: () => Promise.resolve(reason),
});

export const VERIFY_CHECKS: readonly VerifyCheck[] = [
  skippedCheck("R-VAL-01", "namespace", "this Job runs in the namespace, so it exists"),
  { id: "R-VAL-02", title: "quorum has a leader and its voters", skip: skipWithZooKeeper, run: checkQuorumVoters },
  { id: "R-VAL-03", title: "brokers registered", needsAllNodes: true, run: checkBrokersRegistered },
  skippedCheck("R-VAL-04", "Schema Registry pods", "this Job starts only after these pods are ready"),
  skippedCheck("R-VAL-05", "Connect pods", "this Job starts only after these pods are ready"),
  {
    id: "R-VAL-06",
    title: "quorum's voters keep up",
    skip: skipWithZooKeeper,
    needsAllNodes: true,
    run: checkQuorumLag,
  },
  { id: "R-VAL-07", title: "brokers answer at their advertised addresses", run: checkAdvertisedAddresses },
  { id: "R-VAL-08", title: "topics as declared", skip: skipWithoutTopicFolder, run: checkDeclaredTopics },
  { id: "R-VAL-09", title: "critical topics replicated", skip: skipWithoutCriticalTopics, run: checkCriticalTopics },
  { id: "R-VAL-10", title: "Schema Registry reachable", skip: skipWithoutRegistry, run: checkSchemaRegistry },
  { id: "R-VAL-11", title: "Connect reachable", skip: skipWithoutConnect, run: checkConnect },
  { id: "R-VAL-12", title: "a transaction written and read back", run: checkTransaction },
  { id: "R-VAL-13", title: "no under-replicated partition", needsAllNodes: true, run: checkReplicasInSync },
  skippedCheck("R-VAL-14", "volumes bound", "brokers cannot start without their volumes"),
  { id: "R-VAL-15", title: "services reachable", skip: skipWithoutServices, run: checkServices },
];

async function readQuorum(cluster: KafkaClusterClient) {
  const { errorCode, errorMessage, quorum: found } = await describeQuorum(cluster);
  if (errorCode !== 0) throw new Error(describeErrorCode(errorCode, errorMessage));
  if (!found || found.leaderId < 0) throw new TransientError("the quorum has no leader");
  return found;
}

async function checkQuorumVoters({ cluster, spec }: VerifyContext): Promise<string> {
  const { leaderId, currentVoters } = await readQuorum(cluster);
  const found = currentVoters.map((voter) => voter.replicaId).toSorted(ascending);
  const wanted = spec.controllers.toSorted(ascending);
  if (found.join() !== wanted.join())
    throw new Error(`found voters ${formatIds(found)}, expected ${formatIds(wanted)}`);
  return `leader ${leaderId}, voters ${formatIds(found)}`;
}

async function checkQuorumLag({ cluster }: VerifyContext): Promise<string> {
  const { currentVoters } = await readQuorum(cluster);
  const late = findLaggingVoterIds(currentVoters, MAX_VOTER_LAG_MS);
  if (late.length > 0) throw new TransientError(`voters ${formatIds(late)} lag behind`);
  return `${currentVoters.length}/${currentVoters.length}`;
}

async function checkBrokersRegistered({ cluster, spec }: VerifyContext): Promise<string> {
  const { brokers } = await cluster.call("any", "Metadata", [], false, false);
  const registered = new Set(brokers.map(({ nodeId }) => nodeId));
  const ids = spec.brokerIds ?? Array.from({ length: spec.brokers }, (_, id) => id);
  const missing = ids.filter((id) => !registered.has(id));
  // With pools, a broker that is being removed must not stand in for a missing broker.
  const found = spec.brokerIds ? ids.length - missing.length : brokers.length;
  const text = `${found}/${spec.brokers}`;
  if (found >= spec.brokers) return text;
  throw new TransientError(`${text}, missing ${missing.map((id) => `broker ${id}`).join(", ")}`);
}

async function checkAdvertisedAddresses({ cluster }: VerifyContext): Promise<string> {
  const { brokers } = await cluster.call("any", "Metadata", [], false, false);
  for (const broker of brokers) await cluster.call(broker, "Metadata", [], false, false);
  const addresses = brokers.toSorted((a, b) => a.nodeId - b.nodeId).map(({ host, port }) => `${host}:${port}`);
  return summarizeList(addresses, 1);
}

async function checkDeclaredTopics({ cluster, topics = [] }: VerifyContext): Promise<string> {
  const observed = await readActualTopics(cluster, new Set(topics.map((topic) => topic.name)));
  const { plan, unapproved } = await planApprovedChanges(cluster, { topics, observed, approvals: [] });
  const lines = [...plan.actions.flatMap(formatDifferences), ...unapproved.map(formatUnapprovedLoss)];
  if (lines.length === 0) return `${topics.length}/${topics.length}`;
  const detail = [pluralize(lines.length, "difference"), ...lines].join("\n");
  const onlyKeepsMore = plan.actions.length === 0 && !unapproved.some(({ isRefused }) => isRefused);
  throw onlyKeepsMore ? new CheckWarning(detail) : new Error(detail);
}

async function checkCriticalTopics({ cluster, spec }: VerifyContext): Promise<string> {
  const names = spec.criticalTopics.map((topic) => topic.name);
  const { topics } = await readActualTopics(cluster, new Set());
  const described = await describeTopicConfigs(
    cluster,
    names.filter((name) => topics.has(name)),
    [MIN_ISR_KEY],
  );
  const minIsr = new Map(described.map(({ resourceName, configs }) => [resourceName, Number(configs[0]?.value)]));
  const problems = spec.criticalTopics.flatMap(({ name, replicationFactor, minInSyncReplicas }) => {
    const topic = topics.get(name);
    if (!topic) return [`${name} does not exist`];
    const rows = [
      ["replication factor", topic.replicationFactor, replicationFactor],
      [MIN_ISR_KEY, minIsr.get(name) ?? Number.NaN, minInSyncReplicas],
    ] as const;
    return rows.flatMap(([label, found, wanted]) =>
      found === wanted ? [] : [`${name}: found ${label} ${found}, expected ${wanted}`],
    );
  });
  if (problems.length > 0) throw new Error(problems.join("; "));
  return names.join(", ");
}

async function checkTransaction({ cluster, options, spec, retry }: VerifyContext): Promise<string> {
  // Unlike ZooKeeper's controller, a KRaft controller also places replicas on a broker that is down.
  await ensureRoundTripTopic(cluster, spec.roundTripTopic, retry, spec.mode === "kraft" ? spec.brokers : undefined);
  const { wrote, read } = await produceAndReadBack(cluster, options, spec.roundTripTopic, 3, retry);
  const coordinator = await findVerifyGroupCoordinator(cluster, retry);
  return `wrote ${wrote}, read ${read} on ${spec.roundTripTopic}; consumer groups coordinated by broker ${coordinator}`;
}

async function checkReplicasInSync({ cluster }: VerifyContext): Promise<string> {
  const { topics } = await cluster.call("any", "Metadata", null, false, false);
  const partitions = topics.flatMap(({ name, partitions: topicPartitions }) =>
    topicPartitions.map((partition) => ({ name, ...partition })),
  );
  const behind = partitions.filter(({ isrNodes, replicaNodes }) => isrNodes.length < replicaNodes.length);
  const [first] = behind;
  if (first) {
    const example = `${first.name ?? ""}-${first.partitionIndex} with in-sync replicas ${formatIds(first.isrNodes)} of ${formatIds(first.replicaNodes)}`;
    throw new TransientError(
      `found ${behind.length} among ${pluralize(partitions.length, "partition")}, such as ${example}`,
    );
  }
  return `0 of ${pluralize(partitions.length, "partition")}`;
}

async function checkServices({ spec }: VerifyContext): Promise<string> {
  for (const { name, host, port } of spec.services) {
    const socket = connect({ host, port, timeout: CONNECT_TIMEOUT_MS });
    try {
      socket.once("timeout", () => socket.destroy(new Error(`no connection within ${CONNECT_TIMEOUT_MS} ms`)));
      await once(socket, "connect");
    } catch (error) {
      throw new TransientError(`${name} at ${host}:${port}: ${getErrorMessage(error)}`);
    } finally {
      socket.destroy();
    }
  }
  return spec.services.map(({ name, port }) => `${name}:${port}`).join(", ");
}

const findConnectService = ({ spec }: VerifyContext) =>
  spec.services.find(({ name }) => name === SHARED_SERVICES.connect.app);

async function checkConnect(context: VerifyContext): Promise<string> {
  const { host, port } = findConnectService(context) ?? { host: "", port: 0 };
  const url = `http://${host}:${port}`;
  const connectors = [...(await new ConnectRestClient(url).connectors())];
  const failed = connectors.filter(([, { state, tasks }]) =>
    [{ state }, ...tasks].some((status) => status.state === "FAILED"),
  );
  if (failed.length > 0) throw new TransientError(`failed: ${failed.map(([name]) => name).join(", ")}`);
  return `${url}, ${pluralize(connectors.length, "connector")}`;
}

function skipWithoutConnect(context: VerifyContext): string | undefined {
  return findConnectService(context) === undefined ? "not part of this stack" : undefined;
}

async function checkSchemaRegistry({ spec: { schemaRegistry } }: VerifyContext): Promise<string> {
  if (!schemaRegistry) return NO_REGISTRY;
  const { url, compatibility, subjects } = schemaRegistry;
  const api = new SchemaRegistryClient(url);
  const known = await api.subjects();
  const missing = subjects.filter((subject) => !known.includes(subject));
  if (missing.length > 0) throw new TransientError(`no schema is registered for ${missing.join(", ")}`);
  const level = await api.compatibility();
  if (level !== compatibility) throw new Error(`found compatibility ${level ?? "none"}, expected ${compatibility}`);
  return `${url}, ${level}, ${pluralize(known.length, "subject")}`;
}

function skipWithoutRegistry({ spec }: VerifyContext): string | undefined {
  return spec.schemaRegistry === undefined ? NO_REGISTRY : undefined;
}

function skipWithoutCriticalTopics({ spec }: VerifyContext): string | undefined {
  return spec.criticalTopics.length === 0 ? "no topic is marked critical" : undefined;
}

function skipWithoutTopicFolder({ topics }: VerifyContext): string | undefined {
  return topics === undefined ? "no folder of declared topics was given" : undefined;
}

function skipWithoutServices({ spec }: VerifyContext): string | undefined {
  return spec.services.length === 0 ? "the stack has no services to check" : undefined;
}

const ascending = (a: number, b: number) => a - b;
const formatIds = (ids: readonly number[]) => `[${ids.join(", ")}]`;
