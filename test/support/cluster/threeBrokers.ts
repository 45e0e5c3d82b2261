/** A small stack of three brokers, and a load that shows whether a change harmed its clients. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import type { EventName } from "../../../tools/docs/reliabilityEvents.ts";
import { assertIntactDelivery } from "../clients/deliveryCheck.ts";
import { untilInSync, watchIsr } from "../clients/kafkaAdmin.ts";
import { startLoad } from "../clients/load.ts";
import type { KafkaTestClient } from "../clients/topicReader.ts";
import { SELFMONITOR_STAGING } from "../settings/selfMonitor.ts";
import type { PlatformUnderTest } from "./platformUnderTest.ts";

export const LOAD_TOPIC = "orders";
export const BROKER_PODS = ["kafka-0", "kafka-1", "kafka-2"];
const MIN_IN_SYNC_REPLICAS = 2;

/** The brokers are small enough for five of them to fit on one machine. */
export const THREE_BROKERS = {
  ...SELFMONITOR_STAGING,
  preset: "none",
  environment: "dev",
  controllers: { ...SELFMONITOR_STAGING.controllers, mode: "dedicated", replicas: 1 },
  kafka: {
    replicas: 3,
    replicationFactor: 3,
    minInSyncReplicas: MIN_IN_SYNC_REPLICAS,
    heap: "224m",
    resources: { requests: { cpu: "50m", memory: "512Mi" }, limits: { memory: "704Mi" } },
    config: { "offsets.topic.num.partitions": 3, "transaction.state.log.num.partitions": 3 },
  },
  topics: { items: { [LOAD_TOPIC]: { partitions: 6 } } },
} satisfies SettingsInput;

export interface UnderLoadOptions {
  /** Defaults to a client without authentication. */
  readonly client?: KafkaTestClient;
  /** The largest number of brokers during the operation. Defaults to 3. */
  readonly brokers?: number;
  readonly event?: EventName;
}

/**
 * Runs an operation while a producer writes with `acks=all`. Asserts that every record arrives once, and that no
 * partition falls below `min.insync.replicas`.
 */
export async function runUnderLoad(
  platform: PlatformUnderTest,
  { client = platform.client, brokers = 3, event }: UnderLoadOptions,
  operation: () => Promise<void>,
): Promise<void> {
  const addresses = Array.from(
    { length: brokers },
    (_, id) => `kafka-${id}.kafka-headless.${platform.stack.namespace}.svc.cluster.local:9092`,
  );
  await untilInSync(client, [LOAD_TOPIC]);
  const load = await startLoad({ ...client, topic: LOAD_TOPIC, ratePerSecond: 60, maxSeconds: 1_500 });
  const isr = watchIsr({ ...client, brokers: addresses }, LOAD_TOPIC);
  try {
    await load.more(200);
    await operation();
    await untilInSync(client, [LOAD_TOPIC]);
    await load.more(200);
  } catch (error) {
    await Promise.allSettled([isr.stop(), load.stop()]);
    throw error;
  }
  const fewest = await isr.stop();
  assertIntactDelivery(await load.stop(), 400, event);
  assert.ok(Number.isFinite(fewest), "no broker has reported the in-sync replicas");
  assert.ok(fewest >= MIN_IN_SYNC_REPLICAS, `a partition had only ${fewest} in-sync replicas`);
}
