/**
 * Checks that the brokers are in the right state to begin a phase of the migration from ZooKeeper to KRaft. The Pulumi
 * program only compares with the last applied phase. A deployment that failed halfway has got further than that, and
 * only the brokers can tell how far.
 */

import { fetchApiVersions, type KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeErrorCode, TransientError } from "../../../../kafka/client/retry.ts";
import type { MigrationPhase } from "../../../../kafka/coordination.ts";

/**
 * Where a running broker gets its metadata. `migrating` means that it still uses ZooKeeper but is ready for a KRaft
 * controller.
 */
type MetadataSource = "zookeeper" | "migrating" | "kraft";

/** Only brokers on KRaft support this request (KIP-595). They advertise it on every listener. */
const DESCRIBE_QUORUM = 55;

interface PhasePrecondition {
  readonly fits: (sources: readonly MetadataSource[]) => boolean;
  /** The explanation and remedy to report if `fits` returns false. */
  readonly else: string;
}

const noBrokerOn = (source: MetadataSource) => (sources: readonly MetadataSource[]) => !sources.includes(source);
/** The metadata has not been copied as long as at least one broker does not know about the quorum. */
const BEFORE_METADATA_COPY: PhasePrecondition = {
  fits: (sources) => noBrokerOn("kraft")(sources) && sources.some((source) => source !== "migrating"),
  else: "a KRaft quorum already controls the brokers, so they would have no controller with ZooKeeper alone; continue with coordination.phase=dual-write, or go back with coordination.phase=rollback",
};
const PHASE_PRECONDITIONS: Readonly<Record<MigrationPhase, PhasePrecondition | null>> = {
  zookeeper: BEFORE_METADATA_COPY,
  controllers: BEFORE_METADATA_COPY,
  "dual-write": null,
  "brokers-kraft": {
    fits: noBrokerOn("zookeeper"),
    else: "the rollback to ZooKeeper has begun; finish it with coordination.phase=rollback",
  },
  kraft: {
    fits: (sources) => noBrokerOn("zookeeper")(sources) && noBrokerOn("migrating")(sources),
    else: "finish coordination.phase=brokers-kraft first",
  },
  rollback: {
    fits: noBrokerOn("kraft"),
    else: "brokers on KRaft need the controllers that this phase stops; bring them back with coordination.phase=dual-write first",
  },
};

/** Returns whether the phase may only begin after the brokers have reported their migration state. */
export const phaseNeedsLiveBrokers = (phase: MigrationPhase | null): boolean => phase === "rollback";

/** Returns the reason why the phase cannot begin, or undefined if it can. Brokers that are down are ignored. */
export async function findMigrationPhaseBlocker(
  cluster: KafkaClusterClient,
  phase: MigrationPhase | null,
): Promise<string | undefined> {
  const precondition = phase === null ? null : PHASE_PRECONDITIONS[phase];
  if (precondition === null) return undefined;
  const { brokers } = await cluster.call("any", "Metadata", [], false, false);
  if (brokers.length === 0) return undefined;
  const sources = await Promise.all(brokers.map((broker) => readMetadataSource(cluster, broker)));
  if (precondition.fits(sources)) return undefined;
  const descriptions = brokers.map(({ nodeId }, index) => `${nodeId} (${sources[index] ?? ""})`);
  return `coordination.phase=${phase ?? ""} cannot begin with brokers ${descriptions.join(", ")}: ${precondition.else}`;
}

async function readMetadataSource(
  cluster: KafkaClusterClient,
  { host, port }: { host: string; port: number },
): Promise<MetadataSource> {
  const answer = await fetchApiVersions(cluster, { host, port });
  if (answer.errorCode !== 0) throw new TransientError(describeErrorCode(answer.errorCode, null));
  if (answer.apiKeys.some(({ apiKey }) => apiKey === DESCRIBE_QUORUM)) return "kraft";
  // A broker sets this flag if it has migration enabled (KIP-866).
  return answer.zkMigrationReady ? "migrating" : "zookeeper";
}
