/** Asks the brokers for everything that `status` shows. A part that fails leaves the other parts intact. */
import { freeSpaceThreshold, needsReplicaSizes } from "../../components/balance/job/guard/decision.ts";
import { currentDiskGuardProducerRate } from "../../kafka/admin/guardQuotas.ts";
import { readBrokerVolume, totalReplicaBytes } from "../../kafka/admin/logDirs.ts";
import { readClientQuotas } from "../../kafka/admin/quotaRequests.ts";
import { readThrottleRates } from "../../kafka/admin/throttle.ts";
import type { KafkaClusterClient } from "../../kafka/client/connection.ts";
import type { StatusContext } from "./context.ts";
import { readLag } from "./lag.ts";
import { type Metadata, readMinIsr } from "./partitions.ts";
import { type Reassignments, readKraftQuorum, readReassignments } from "./quorum.ts";
import type { DiskStatus, LagStatus, QuorumStatus } from "./report.ts";

/** The percentages of free space below which a disk is `full` and `low`. They match the two alerts on disk usage. */
const [FULL_BELOW_PERCENT, LOW_BELOW_PERCENT] = [10, 20];

export interface BrokerView {
  /** Why the broker did not respond. */
  readonly error?: unknown;
  readonly disk?: DiskStatus | undefined;
  readonly replicationThrottle?: number | undefined;
}

/** The fields are filled as the responses arrive, so that they survive the deadline. */
export interface KafkaView {
  /** Why there is no metadata. */
  error?: unknown;
  metadata?: Metadata;
  /** The brokers that the metadata lists as alive, by id. */
  readonly brokers: Map<number, BrokerView>;
  minIsr?: ReadonlyMap<string, number> | undefined;
  /** Null if the disk guard does not throttle. */
  producerRate?: number | null | undefined;
  lag?: LagStatus | undefined;
  quorum?: QuorumStatus | undefined;
  /** Why a broker that responds could not describe the quorum. */
  quorumError?: unknown;
  reassignments?: Reassignments | undefined;
}

export async function readKafka(context: StatusContext): Promise<KafkaView> {
  const { withBrokers, skip } = context;
  const view: KafkaView = { brokers: new Map() };
  // The questions for the controllers get their own connection. A broker answers the requests of a connection in order,
  // so without a quorum they would hold up all others.
  const [brokers, controllers] = await Promise.allSettled([
    withBrokers((client) => askBrokers(client, context, view)),
    withBrokers((client) => askControllers(client, context, view)),
  ]);
  if (!view.metadata) return { ...view, error: brokers.status === "rejected" ? brokers.reason : undefined };
  if (brokers.status === "rejected") skip("some details of the brokers")(brokers.reason);
  if (controllers.status === "rejected") skip("the quorum and reassignments")(controllers.reason);
  return view;
}

async function askControllers(client: KafkaClusterClient, context: StatusContext, view: KafkaView): Promise<void> {
  try {
    view.quorum = await readKraftQuorum(client, context);
  } catch (error) {
    view.quorumError = error;
    return;
  }
  view.reassignments = await readReassignments(client, context.timeoutMs).catch(context.skip("reassignments"));
}

async function askBrokers(client: KafkaClusterClient, context: StatusContext, view: KafkaView): Promise<void> {
  const { skip } = context;
  const metadata = await client.call("any", "Metadata", null, false, false);
  view.metadata = metadata;
  const askEachBroker = metadata.brokers.map(async ({ nodeId: id, host, port }) => {
    view.brokers.set(id, await askBroker(client, { id, host, port }, context).catch((error: unknown) => ({ error })));
  });
  await Promise.all(askEachBroker);
  // These come second, because a broker that has lost ZooKeeper leaves them unanswered, along with all later requests.
  view.minIsr = await readMinIsr(client, metadata).catch(skip("min.insync.replicas"));
  const quotas = await readClientQuotas(client).catch(skip("throttling"));
  view.producerRate = quotas && (currentDiskGuardProducerRate(quotas) ?? null);
  const responding = metadata.brokers.filter(({ nodeId }) => view.brokers.get(nodeId)?.error === undefined);
  view.lag = await readLag(client, { ...metadata, brokers: responding }, context).catch(skip("consumer lag"));
}

async function askBroker(
  client: KafkaClusterClient,
  broker: { readonly id: number; readonly host: string; readonly port: number },
  { settings, skip, podOf }: StatusContext,
): Promise<BrokerView> {
  const rates = (await readThrottleRates(client, [broker])).map(({ value }) => Number(value));
  const fullBelow = Math.max(FULL_BELOW_PERCENT, settings.kafka.diskGuard?.free ?? 0);
  const lowBelow = Math.max(LOW_BELOW_PERCENT, fullBelow);
  const readDisk = async (): Promise<DiskStatus> => {
    let volume = await readBrokerVolume(client, broker, false);
    // The sizes of the replicas make a large response, and only matter if space is short.
    if (volume && needsReplicaSizes(volume, lowBelow)) volume = await readBrokerVolume(client, broker, true);
    if (!volume) throw new Error("The broker reports no usable log directory.");
    const usage = { ...volume, replicas: totalReplicaBytes(volume) };
    const isBelow = (percent: number): boolean => usage.free < freeSpaceThreshold(usage, percent);
    const level = isBelow(fullBelow) ? "full" : isBelow(lowBelow) ? "low" : "ok";
    return { totalBytes: usage.total, freeBytes: usage.free, level };
  };
  return {
    disk: await readDisk().catch(skip(`the disk of ${podOf(broker.id, broker.host)}`)),
    replicationThrottle: rates.length > 0 ? Math.min(...rates) : undefined,
  };
}
