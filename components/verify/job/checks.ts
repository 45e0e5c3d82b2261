/** The checks as data: what each asks, when it does not apply, and how it is answered. */

import { once } from "node:events";
import { connect } from "node:net";
import type { Cluster, ClusterOptions } from "../../../kafka/client/connection.ts";
import { describeQuorum, lateVoters } from "../../../kafka/client/quorum.ts";
import { explainCode, type RetryOptions, TransientError } from "../../../kafka/client/retry.ts";
import { describeTopics } from "../../../kafka/client/topicConfigs.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { count, messageOf } from "../../../kafka/values/words.ts";
import { ConnectApi } from "../../connect/job/rest.ts";
import { RegistryApi } from "../../schemaRegistry/job/api.ts";
import { SERVICES } from "../../shared/services.ts";
import { formatAction } from "../../topics/job/format.ts";
import { observe } from "../../topics/job/observe.ts";
import { planTopics } from "../../topics/job/plan.ts";
import type { VerifySpec } from "../spec.ts";
import { roundTrip } from "./roundTrip.ts";
import { ensureTopic, groupCoordinator } from "./setup.ts";

export interface Context {
  readonly cluster: Cluster;
  readonly options: ClusterOptions;
  readonly spec: VerifySpec;
  /** Declared topics; absent where the caller gave none. */
  readonly topics: readonly TopicSpec[] | undefined;
  readonly retry: RetryOptions;
}
export interface Check {
  /** Names the check in `--json`, in every release. */
  readonly id: string;
  readonly title: string;
  /** Why the check does not apply to this stack; absent where it always applies. */
  readonly skip?: (context: Context) => string | undefined;
  /**
   * @returns what was found, in a few words
   * @throws TransientError for what may settle by itself, Error for what will not
   */
  readonly run: (context: Context) => Promise<string>;
}

const MIN_ISR = "min.insync.replicas";
const CATCH_UP = 30_000;
const CONNECT_MS = 5_000;
const NO_REGISTRY = "not part of this stack";

const zookeeper = ({ spec }: Context) =>
  spec.mode === "zookeeper" ? "metadata lives in ZooKeeper, whose own probes tell of its health" : undefined;
const elsewhere = (id: string, title: string, reason: string): Check => ({
  id,
  title,
  skip: () => reason,
  run: () => Promise.resolve(reason),
});

export const CHECKS: readonly Check[] = [
  elsewhere("R-VAL-01", "namespace", "the API server knows; this Job runs in it"),
  { id: "R-VAL-02", title: "quorum has a leader and its voters", skip: zookeeper, run: quorumVoters },
  { id: "R-VAL-03", title: "brokers registered", run: brokersRegistered },
  elsewhere("R-VAL-04", "Schema Registry pods", "this Job runs once they are ready, where there are some"),
  elsewhere("R-VAL-05", "Connect pods", "this Job runs once they are ready, where there are some"),
  { id: "R-VAL-06", title: "quorum's voters keep up", skip: zookeeper, run: quorumKeepsUp },
  { id: "R-VAL-07", title: "brokers answer at their advertised addresses", run: brokersAnswer },
  { id: "R-VAL-08", title: "topics as declared", skip: noFolder, run: topicsAsDeclared },
  { id: "R-VAL-09", title: "critical topics replicated", skip: noCriticalTopics, run: criticalTopics },
  { id: "R-VAL-10", title: "Schema Registry reachable", skip: noRegistry, run: registryAnswers },
  { id: "R-VAL-11", title: "Connect reachable", skip: noConnect, run: connectAnswers },
  { id: "R-VAL-12", title: "a transaction written and read back", run: transaction },
  { id: "R-VAL-13", title: "no under-replicated partition", run: inSync },
  elsewhere("R-VAL-14", "volumes bound", "the API server knows; brokers would not start without"),
  { id: "R-VAL-15", title: "services reachable", skip: noServices, run: servicesReachable },
];

async function quorum(cluster: Cluster) {
  const { errorCode, errorMessage, quorum: found } = await describeQuorum(cluster);
  if (errorCode !== 0) throw new Error(explainCode(errorCode, errorMessage));
  if (!found || found.leaderId < 0) throw new TransientError("the quorum has no leader");
  return found;
}

async function quorumVoters({ cluster, spec }: Context): Promise<string> {
  const { leaderId, currentVoters } = await quorum(cluster);
  const found = currentVoters.map((voter) => voter.replicaId).toSorted(ascending);
  const wanted = spec.controllers.toSorted(ascending);
  if (found.join() !== wanted.join()) throw new Error(`found voters ${list(found)}, expected ${list(wanted)}`);
  return `leader ${leaderId}, voters ${list(found)}`;
}

async function quorumKeepsUp({ cluster }: Context): Promise<string> {
  const { currentVoters } = await quorum(cluster);
  const late = lateVoters(currentVoters, CATCH_UP);
  if (late.length > 0) throw new TransientError(`voters ${list(late)} lag behind`);
  return `${count(currentVoters.length, "voter")} keep up with the leader`;
}

async function brokersRegistered({ cluster, spec }: Context): Promise<string> {
  const { brokers } = await cluster.call("any", "Metadata", [], false, false);
  const text = `${brokers.length}/${spec.brokers}`;
  if (brokers.length >= spec.brokers) return text;
  const there = new Set(brokers.map(({ nodeId }) => nodeId));
  const missing = Array.from({ length: spec.brokers }, (_, id) => id).filter((id) => !there.has(id));
  throw new TransientError(`${text} brokers, without ${missing.join(", ")}`);
}

async function brokersAnswer({ cluster }: Context): Promise<string> {
  const { brokers } = await cluster.call("any", "Metadata", [], false, false);
  for (const broker of brokers) await cluster.call(broker, "Metadata", [], false, false);
  return brokers.map(({ nodeId, host, port }) => `${nodeId} at ${host}:${port}`).join(", ");
}

async function topicsAsDeclared({ cluster, topics = [] }: Context): Promise<string> {
  const { topics: actual } = await observe(cluster, new Set(topics.map((topic) => topic.name)));
  const { actions } = planTopics(topics, actual);
  const [first] = actions;
  if (first) throw new Error(`${count(actions.length, "difference")}, such as ${formatAction(first)}`);
  return `${topics.length}/${topics.length}`;
}

async function criticalTopics({ cluster, spec }: Context): Promise<string> {
  const names = spec.criticalTopics.map((topic) => topic.name);
  const { topics } = await observe(cluster, new Set());
  const described = await describeTopics(
    cluster,
    names.filter((name) => topics.has(name)),
    [MIN_ISR],
  );
  const minIsr = new Map(described.map(({ resourceName, configs }) => [resourceName, Number(configs[0]?.value)]));
  const problems = spec.criticalTopics.flatMap(({ name, replicationFactor, minInSyncReplicas }) => {
    const topic = topics.get(name);
    if (!topic) return [`${name} does not exist`];
    const rows = [
      ["replication factor", topic.replicationFactor, replicationFactor],
      [MIN_ISR, minIsr.get(name) ?? Number.NaN, minInSyncReplicas],
    ] as const;
    return rows.flatMap(([what, found, wanted]) =>
      found === wanted ? [] : [`${name}: found ${what} ${found}, expected ${wanted}`],
    );
  });
  if (problems.length > 0) throw new Error(problems.join("; "));
  return names.join(", ");
}

async function transaction({ cluster, options, spec, retry }: Context): Promise<string> {
  await ensureTopic(cluster, spec.roundTripTopic, retry);
  const { wrote, read } = await roundTrip(cluster, options, spec.roundTripTopic, 3, retry);
  const coordinator = await groupCoordinator(cluster, retry);
  return `wrote ${wrote}, read ${read} on ${spec.roundTripTopic}; consumer groups coordinated by broker ${coordinator}`;
}

async function inSync({ cluster }: Context): Promise<string> {
  const { topics } = await cluster.call("any", "Metadata", null, false, false);
  const partitions = topics.flatMap(({ name, partitions: own }) => own.map((partition) => ({ name, ...partition })));
  const behind = partitions.filter(({ isrNodes, replicaNodes }) => isrNodes.length < replicaNodes.length);
  const [first] = behind;
  if (first) {
    const which = `${first.name ?? ""}-${first.partitionIndex} with in-sync replicas ${list(first.isrNodes)} of ${list(first.replicaNodes)}`;
    throw new TransientError(`${behind.length} of ${count(partitions.length, "partition")}, such as ${which}`);
  }
  return `0 of ${count(partitions.length, "partition")}`;
}

async function servicesReachable({ spec }: Context): Promise<string> {
  for (const { name, host, port } of spec.services) {
    const socket = connect({ host, port, timeout: CONNECT_MS });
    try {
      socket.once("timeout", () => socket.destroy(new Error(`no connection within ${CONNECT_MS} ms`)));
      await once(socket, "connect");
    } catch (error) {
      throw new TransientError(`${name} at ${host}:${port}: ${messageOf(error)}`);
    } finally {
      socket.destroy();
    }
  }
  return spec.services.map(({ name, port }) => `${name}:${port}`).join(", ");
}

const connectOf = ({ spec }: Context) => spec.services.find(({ name }) => name === SERVICES.connect.app);

async function connectAnswers(context: Context): Promise<string> {
  const { host, port } = connectOf(context) ?? { host: "", port: 0 };
  const url = `http://${host}:${port}`;
  const connectors = [...(await new ConnectApi(url).connectors())];
  const failed = connectors.filter(([, { state, tasks }]) =>
    [{ state }, ...tasks].some((one) => one.state === "FAILED"),
  );
  if (failed.length > 0) throw new TransientError(`failed: ${failed.map(([name]) => name).join(", ")}`);
  return `${url}, ${count(connectors.length, "connector")}`;
}

function noConnect(context: Context): string | undefined {
  return connectOf(context) === undefined ? "not part of this stack" : undefined;
}

async function registryAnswers({ spec: { schemaRegistry } }: Context): Promise<string> {
  if (!schemaRegistry) return NO_REGISTRY;
  const { url, compatibility, subjects } = schemaRegistry;
  const api = new RegistryApi(url);
  const known = await api.subjects();
  const missing = subjects.filter((subject) => !known.includes(subject));
  if (missing.length > 0) throw new TransientError(`no schema of ${missing.join(", ")}`);
  const level = await api.compatibility();
  if (level !== compatibility) throw new Error(`found compatibility ${level ?? "none"}, expected ${compatibility}`);
  return `${url}, ${level}, ${count(known.length, "subject")}`;
}

function noRegistry({ spec }: Context): string | undefined {
  return spec.schemaRegistry === undefined ? NO_REGISTRY : undefined;
}

function noCriticalTopics({ spec }: Context): string | undefined {
  return spec.criticalTopics.length === 0 ? "no topic is marked critical" : undefined;
}

function noFolder({ topics }: Context): string | undefined {
  return topics === undefined ? "no folder of declared topics was given" : undefined;
}

function noServices({ spec }: Context): string | undefined {
  return spec.services.length === 0 ? "no service is named" : undefined;
}

const ascending = (a: number, b: number) => a - b;
const list = (ids: readonly number[]) => `[${ids.join(", ")}]`;
