/** Reads and changes the topic and broker configs that a reassignment sets temporarily. */
import { ConfigResourceTypes, ConfigSources, type IncrementalAlterConfigOperationTypes } from "@platformatic/kafka";
import { chunkBySize } from "../client/chunks.ts";
import type { BrokerTarget, KafkaClusterClient } from "../client/connection.ts";
import { describeErrorCode, TransientError } from "../client/retry.ts";
import type { LiveBroker } from "./clusterState.ts";

type Operations = typeof IncrementalAlterConfigOperationTypes;
const RESOURCES_PER_REQUEST = 500;
const UNKNOWN_TOPIC = 3;

export interface ConfigAlteration {
  readonly resourceType: (typeof ConfigResourceTypes)["TOPIC" | "BROKER"];
  readonly resourceName: string;
  readonly configs: (
    | { readonly name: string; readonly configOperation: Operations["DELETE"] }
    | {
        readonly name: string;
        readonly configOperation: Operations["SET" | "APPEND" | "SUBTRACT"];
        readonly value: string;
      }
  )[];
}

const brokerResource = (id: number) => ({ resourceType: ConfigResourceTypes.BROKER, resourceName: String(id) });

/**
 * Reads the given keys from one broker. It returns the values that are set dynamically on this broker, the effective
 * values, and the keys that the broker supports.
 */
export async function readBrokerConfigs(
  cluster: KafkaClusterClient,
  { id, host, port }: Omit<LiveBroker, "rack">,
  keys: readonly string[],
) {
  const request = [{ ...brokerResource(id), configurationKeys: [...keys] }];
  const { results } = await cluster.call({ host, port }, "DescribeConfigs", request, false, false);
  const found = results.flatMap(({ configs }) => configs);
  const set = found.filter(({ configSource }) => configSource === ConfigSources.DYNAMIC_BROKER_CONFIG);
  return {
    set: new Map(set.map(({ name, value }) => [name, value])),
    values: new Map(found.map(({ name, value }) => [name, value])),
    known: new Set(found.map(({ name }) => name)),
  };
}

/** Changes the configs of one broker. The request must go to that broker. */
export async function alterBrokerConfigs(
  cluster: KafkaClusterClient,
  { id, host, port }: Omit<LiveBroker, "rack">,
  configs: ConfigAlteration["configs"],
): Promise<void> {
  if (configs.length > 0) await alterResourceConfigs(cluster, { host, port }, [{ ...brokerResource(id), configs }]);
}

/**
 * Changes per-broker configs on several brokers, with a separate request to each broker.
 * @param change receives the configs that are set on a broker and the keys that it supports, and returns the changes
 * @returns the number of brokers that were changed
 */
export async function alterConfigsOnBrokers(
  cluster: KafkaClusterClient,
  brokers: readonly Omit<LiveBroker, "rack">[],
  keys: readonly string[],
  change: (set: ReadonlyMap<string, unknown>, known: ReadonlySet<string>) => ConfigAlteration["configs"],
): Promise<number> {
  const changed = await Promise.all(
    brokers.map(async (broker) => {
      const { set, known } = await readBrokerConfigs(cluster, broker, keys);
      const configs = change(set, known);
      await alterBrokerConfigs(cluster, broker, configs);
      return configs.length > 0 ? 1 : 0;
    }),
  );
  return changed.reduce<number>((sum, changedCount) => sum + changedCount, 0);
}

/**
 * Applies config changes in batches, and ignores topics that have been deleted in the meantime.
 * @throws TransientError with the broker's error message
 */
export async function alterResourceConfigs(
  cluster: KafkaClusterClient,
  target: BrokerTarget,
  changes: readonly ConfigAlteration[],
): Promise<void> {
  for (const batch of chunkBySize(changes, RESOURCES_PER_REQUEST)) {
    const { responses } = await cluster.call(target, "IncrementalAlterConfigs", batch, false);
    const failure = responses.find(({ errorCode }) => errorCode !== 0 && errorCode !== UNKNOWN_TOPIC);
    if (failure) {
      const { resourceName, errorCode, errorMessage } = failure;
      throw new TransientError(`configs of ${resourceName}: ${describeErrorCode(errorCode, errorMessage)}`);
    }
  }
}
