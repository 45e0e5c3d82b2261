/** The broker checks that only `verify` runs. They cover disk space, throttled producers and internal topics. */

import type { LiveBroker } from "../../../kafka/admin/clusterState.ts";
import { currentDiskGuardProducerRate } from "../../../kafka/admin/guardQuotas.ts";
import { readBrokerVolume, totalReplicaBytes } from "../../../kafka/admin/logDirs.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { assertNoKafkaError } from "../../../kafka/client/retry.ts";
import { formatBytes } from "../../../kafka/values/units.ts";
import { formatDataSizeSettings } from "../../balance/job/brokerVolumes.ts";
import { freeSpaceThreshold, needsReplicaSizes, type VolumeUsage } from "../../balance/job/guard/decision.ts";
import { readClientQuotas } from "../../balance/job/guard/guard.ts";
import type { HealthCheckExpectations } from "../health.ts";
import type { VerifyCheck } from "./checks.ts";

const UNKNOWN_TOPIC = 3;
const diskSpaceRemedy = (settings: string): string =>
  `Raise ${settings} or lower the retention of large topics, and deploy`;

export function createHealthChecks(expected: HealthCheckExpectations): VerifyCheck[] {
  return [
    { id: "disk space", title: "disks have room", run: ({ cluster }) => checkDiskSpace(cluster, expected) },
    {
      id: "disk guard",
      title: "producers are not throttled",
      run: ({ cluster }) => checkProducersNotThrottled(cluster, expected),
    },
    {
      id: "internal topics",
      title: "internal topics replicated",
      run: ({ cluster }) => checkInternalTopics(cluster, expected.internalTopics),
    },
  ];
}

/**
 * Checks free space against the disk guard's threshold. That threshold ignores unrelated files, so a large shared disk
 * is judged by the space that Kafka could use.
 */
async function checkDiskSpace(cluster: KafkaClusterClient, expected: HealthCheckExpectations): Promise<string> {
  const percent = expected.minFreePercent;
  const { brokers } = await cluster.call("any", "Metadata", [], false, false);
  const nodes = brokers.map(({ nodeId: id, host, port }) => ({ id, host, port })).sort((a, b) => a.id - b.id);
  const volumes = await Promise.all(nodes.map((node) => readUsage(cluster, node, percent)));
  const full = volumes.filter((volume) => volume.free < freeSpaceThreshold(volume, percent));
  if (full.length > 0) {
    const found = full.map(
      (volume) => `${describeFree(volume)}, expected at least ${formatBytes(freeSpaceThreshold(volume, percent))}`,
    );
    const settings = formatDataSizeSettings(
      expected.volumes,
      full.map(({ id }) => id),
    );
    throw new Error(`${found.join("; ")}. ${diskSpaceRemedy(settings)}`);
  }
  const [fullest] = volumes.toSorted((a, b) => a.free - b.free);
  return fullest ? `${describeFree(fullest)}, and no broker has less` : "no broker is registered";
}

function describeFree({ id, free }: VolumeUsage): string {
  return `broker ${id} has ${formatBytes(free)} free`;
}

/** Listing all replica sizes makes the response large, so they are requested only if the result depends on them. */
async function readUsage(
  cluster: KafkaClusterClient,
  node: Omit<LiveBroker, "rack">,
  percent: number,
): Promise<VolumeUsage> {
  const brief = await readBrokerVolume(cluster, node, false);
  const withSizes = brief !== undefined && needsReplicaSizes(brief, percent);
  const volume = withSizes ? await readBrokerVolume(cluster, node, true) : brief;
  if (!volume) throw new Error(`broker ${node.id} reports no usable log directory. Check the broker's log`);
  const { id, total, free } = volume;
  return { id, total, free, replicas: withSizes ? totalReplicaBytes(volume) : total - free };
}

async function checkProducersNotThrottled(
  cluster: KafkaClusterClient,
  { volumes }: HealthCheckExpectations,
): Promise<string> {
  const rate = currentDiskGuardProducerRate(await readClientQuotas(cluster));
  if (rate === undefined) return "the disk guard has set no limit";
  const settings = volumes ? "storage.data of the full broker's pool" : "kafka.storage.data";
  throw new Error(
    `the disk guard limits producers to ${formatBytes(rate)}/s until every broker has room again. ${diskSpaceRemedy(settings)}`,
  );
}

async function checkInternalTopics(
  cluster: KafkaClusterClient,
  expected: HealthCheckExpectations["internalTopics"],
): Promise<string> {
  const { topics } = await cluster.call("any", "Metadata", Object.keys(expected), false, false);
  const existing = topics.filter(({ errorCode }) => errorCode !== UNKNOWN_TOPIC);
  const problems = existing.flatMap(({ name, errorCode, partitions }) => {
    const topic = name ?? "";
    assertNoKafkaError(errorCode, topic);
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
