/** The checks that only `deploy verify` asks the brokers for: room on their disks, throttled producers, and internal topics. */
import type { Cluster } from "../../../kafka/client/connection.ts";
import { checkCode } from "../../../kafka/client/retry.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { needsSizes, threshold, type Usage } from "../../balance/guard/decision.ts";
import { readQuotas } from "../../balance/guard/guard.ts";
import { guardRate } from "../../balance/guard/quotas.ts";
import type { BrokerNode } from "../../rollout/reassign/state.ts";
import { readVolume, replicaBytes } from "../../rollout/reassign/volumes.ts";
import type { HealthExpectations } from "../health.ts";
import type { Check } from "./checks.ts";

const UNKNOWN_TOPIC = 3;
const MAKE_ROOM = "Raise kafka.storage.data or lower the retention of large topics, and deploy";

export function healthChecks({ minFreePercent, internalTopics }: HealthExpectations): Check[] {
  return [
    { id: "disk space", title: "disks have room", run: ({ cluster }) => disksHaveRoom(cluster, minFreePercent) },
    { id: "disk guard", title: "producers are not throttled", run: ({ cluster }) => producersAreFree(cluster) },
    {
      id: "internal topics",
      title: "internal topics replicated",
      run: ({ cluster }) => internalTopicsAreReplicated(cluster, internalTopics),
    },
  ];
}

/** Uses the disk guard's threshold, which ignores other people's files, so a large shared disk is judged by what Kafka could use. */
async function disksHaveRoom(cluster: Cluster, percent: number): Promise<string> {
  const { brokers } = await cluster.call("any", "Metadata", [], false, false);
  const nodes = brokers.map(({ nodeId: id, host, port }) => ({ id, host, port })).sort((a, b) => a.id - b.id);
  const volumes = await Promise.all(nodes.map((node) => readUsage(cluster, node, percent)));
  const full = volumes
    .filter((volume) => volume.free < threshold(volume, percent))
    .map((volume) => `${describeFree(volume)}, expected at least ${humanBytes(threshold(volume, percent))}`);
  if (full.length > 0) throw new Error(`${full.join("; ")}. ${MAKE_ROOM}`);
  const [fullest] = volumes.toSorted((a, b) => a.free - b.free);
  return fullest ? `${describeFree(fullest)}, and no broker has less` : "no broker is registered";
}

function describeFree({ id, free }: Usage): string {
  return `broker ${id} has ${humanBytes(free)} free`;
}

/** The sizes of all replicas make a large answer, so they are requested only if the result depends on them. */
async function readUsage(cluster: Cluster, node: Omit<BrokerNode, "rack">, percent: number): Promise<Usage> {
  const brief = await readVolume(cluster, node, false);
  const withSizes = brief !== undefined && needsSizes(brief, percent);
  const volume = withSizes ? await readVolume(cluster, node, true) : brief;
  if (!volume) throw new Error(`broker ${node.id} reports no usable log directory. Check the broker's log`);
  const { id, total, free } = volume;
  return { id, total, free, replicas: withSizes ? replicaBytes(volume) : total - free };
}

async function producersAreFree(cluster: Cluster): Promise<string> {
  const rate = guardRate(await readQuotas(cluster));
  if (rate === undefined) return "the disk guard has set no limit";
  throw new Error(
    `the disk guard limits producers to ${humanBytes(rate)}/s until every broker has room again. ${MAKE_ROOM}`,
  );
}

async function internalTopicsAreReplicated(
  cluster: Cluster,
  expected: HealthExpectations["internalTopics"],
): Promise<string> {
  const { topics } = await cluster.call("any", "Metadata", Object.keys(expected), false, false);
  const existing = topics.filter(({ errorCode }) => errorCode !== UNKNOWN_TOPIC);
  const problems = existing.flatMap(({ name, errorCode, partitions }) => {
    const topic = name ?? "";
    checkCode(errorCode, topic);
    const found = Math.min(...partitions.map(({ replicaNodes }) => replicaNodes.length));
    const wanted = expected[topic] ?? 1;
    return found < wanted ? [`${topic}: found replication factor ${found}, expected ${wanted}`] : [];
  });
  if (problems.length > 0) {
    throw new Error(
      `${problems.join("; ")}. To add the replicas, allow the rule replication-factor-changed for a day and deploy`,
    );
  }
  return existing.map(({ name }) => name).join(", ") || "none exists yet";
}
