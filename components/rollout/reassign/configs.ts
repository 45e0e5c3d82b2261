/** Configs that a reassignment sets for a while, on topics and on single brokers. */
import { ConfigResourceTypes, ConfigSources, type IncrementalAlterConfigOperationTypes } from "@platformatic/kafka";
import { chunks } from "../../../kafka/client/chunks.ts";
import type { Cluster, Target } from "../../../kafka/client/connection.ts";
import { explainCode, TransientError } from "../../../kafka/client/retry.ts";
import type { BrokerNode } from "./state.ts";

type Operations = typeof IncrementalAlterConfigOperationTypes;
const RESOURCES_PER_REQUEST = 500;
const UNKNOWN_TOPIC = 3;

export interface Change {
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

const resourceOf = (id: number) => ({ resourceType: ConfigResourceTypes.BROKER, resourceName: String(id) });

/** Of these keys, the values that are set on this one broker, the values in effect, and the keys that it knows. */
export async function configsOf(
  cluster: Cluster,
  { id, host, port }: Omit<BrokerNode, "rack">,
  keys: readonly string[],
) {
  const asked = [{ ...resourceOf(id), configurationKeys: [...keys] }];
  const { results } = await cluster.call({ host, port }, "DescribeConfigs", asked, false, false);
  const found = results.flatMap(({ configs }) => configs);
  const set = found.filter(({ configSource }) => configSource === ConfigSources.DYNAMIC_BROKER_CONFIG);
  return {
    set: new Map(set.map(({ name, value }) => [name, value])),
    values: new Map(found.map(({ name, value }) => [name, value])),
    known: new Set(found.map(({ name }) => name)),
  };
}

/** Changes the configs of one broker, which accepts only its own. */
export async function alterBroker(
  cluster: Cluster,
  { id, host, port }: Omit<BrokerNode, "rack">,
  configs: Change["configs"],
): Promise<void> {
  if (configs.length > 0) await alter(cluster, { host, port }, [{ ...resourceOf(id), configs }]);
}

/**
 * Changes configs that are set on single brokers; each broker takes its own only.
 * @param change gets the keys that are set there, and those that the broker knows
 * @returns how many brokers were changed
 */
export async function onBrokers(
  cluster: Cluster,
  brokers: readonly Omit<BrokerNode, "rack">[],
  keys: readonly string[],
  change: (set: ReadonlyMap<string, unknown>, known: ReadonlySet<string>) => Change["configs"],
): Promise<number> {
  const changed = await Promise.all(
    brokers.map(async (broker) => {
      const { set, known } = await configsOf(cluster, broker, keys);
      const configs = change(set, known);
      await alterBroker(cluster, broker, configs);
      return configs.length > 0 ? 1 : 0;
    }),
  );
  return changed.reduce<number>((sum, one) => sum + one, 0);
}

/** @throws TransientError with the broker's words; a topic that is gone meanwhile is left out */
export async function alter(cluster: Cluster, target: Target, changes: readonly Change[]): Promise<void> {
  for (const batch of chunks(changes, RESOURCES_PER_REQUEST)) {
    const { responses } = await cluster.call(target, "IncrementalAlterConfigs", batch, false);
    const refused = responses.find(({ errorCode }) => errorCode !== 0 && errorCode !== UNKNOWN_TOPIC);
    if (refused) {
      const { resourceName, errorCode, errorMessage } = refused;
      throw new TransientError(`configs of ${resourceName}: ${explainCode(errorCode, errorMessage)}`);
    }
  }
}
