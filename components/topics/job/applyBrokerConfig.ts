/** Reads, validates and changes the cluster-wide broker configuration, and waits until every broker uses it. */
import { ConfigResourceTypes, ConfigSources, IncrementalAlterConfigOperationTypes } from "@platformatic/kafka";
import type { BrokerTarget, KafkaClusterClient } from "../../../kafka/client/connection.ts";
import type { AdminRequestOutcome } from "../../../kafka/client/outcome.ts";
import {
  describeErrorCode,
  isRetriableErrorCode,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../kafka/client/retry.ts";
import { redactPropertyValue } from "../../../kafka/values/redaction.ts";
import {
  type BrokerConfigValue,
  isThreadCountKey,
  nextThreadCountStep,
  planBrokerConfig,
  resolveConfigResets,
} from "./brokerConfig.ts";
import type { ConfigChange } from "./configChange.ts";
import { unlessBrokerIsDown } from "./departedBrokers.ts";
import type { ObservedTopics } from "./observe.ts";
import { isSameConfigValue } from "./plan.ts";

type Broker = ObservedTopics["brokers"][number];

/** Kafka uses the empty resource name for the cluster-wide configuration. */
const CLUSTER_WIDE = "";
/** A listener's key has no default under its own name, but only under the name without this prefix. */
const LISTENER_PREFIX = /^listener\.name\.[^.]+\./;
/** Doubling reaches any thread count in fewer steps than this. */
const MAX_STEPS = 32;
/**
 * A broker follows the metadata log, so it normally applies a change within milliseconds. If it has not after this
 * time, it has rejected the change.
 */
const PROPAGATION_TIMEOUT_MS = 30_000;
const BACKOFF_MS = { first: 50, longest: 1_000 };

/** Returns the configs of one broker, or the cluster-wide configs. */
async function describeConfigs(cluster: KafkaClusterClient, target: BrokerTarget, name: string, keys: string[] | null) {
  const resource = { resourceType: ConfigResourceTypes.BROKER, resourceName: name, configurationKeys: keys };
  const { results } = await cluster.call(target, "DescribeConfigs", [resource], true, false);
  const [result] = results;
  if (!result || result.errorCode !== 0) {
    throw new Error(`configs of broker "${name}": ${describeErrorCode(result?.errorCode ?? -1, result?.errorMessage)}`);
  }
  return result.configs;
}

/** Returns no values for a broker that has gone down. */
async function describeBroker(
  cluster: KafkaClusterClient,
  broker: Broker,
  keys: readonly string[],
): Promise<Map<string, BrokerConfigValue>> {
  const configs = await unlessBrokerIsDown(cluster, broker.id, () =>
    describeConfigs(cluster, broker, String(broker.id), [...keys]),
  );
  return new Map(
    (configs ?? []).map(({ name, value, configSource, synonyms }) => {
      const synonymFrom = (source: number, key = name) =>
        synonyms.find((synonym) => synonym.source === source && synonym.name === key);
      const isPerBroker = configSource === ConfigSources.DYNAMIC_BROKER_CONFIG;
      const inFile = synonymFrom(ConfigSources.STATIC_BROKER_CONFIG) !== undefined;
      return [
        name,
        {
          value: value ?? null,
          own: isPerBroker,
          inFile,
          fallback: synonymFrom(ConfigSources.DEFAULT_CONFIG, name.replace(LISTENER_PREFIX, ""))?.value ?? null,
        },
      ];
    }),
  );
}

/**
 * Returns the changes that bring the cluster to the declared configuration.
 * @param rewriteHidden see {@link planBrokerConfig}
 */
export async function findBrokerConfigChanges(
  cluster: KafkaClusterClient,
  wanted: Readonly<Record<string, string>>,
  brokers: readonly Broker[],
  rewriteHidden = true,
): Promise<ConfigChange[]> {
  const configs = await describeConfigs(cluster, "any", CLUSTER_WIDE, null);
  const found = Object.fromEntries(configs.map(({ name, value }) => [name, value ?? null]));
  const changes = planBrokerConfig(wanted, found, rewriteHidden);
  const resets = changes.filter(({ to }) => to === null).map(({ key }) => key);
  if (resets.length === 0) return changes;
  return resolveConfigResets(
    changes,
    await Promise.all(brokers.map((broker) => describeBroker(cluster, broker, resets))),
  );
}

/**
 * Applies the changes, and waits until every broker uses them. Thread counts are changed in steps.
 * @param validateOnly only ask the brokers whether they would accept the first step
 */
export async function applyBrokerConfigChanges(
  cluster: KafkaClusterClient,
  changes: readonly ConfigChange[],
  brokers: readonly Broker[],
  retry: RetryOptions,
  validateOnly = false,
): Promise<AdminRequestOutcome> {
  const threads = changes.flatMap(({ key }) => (isThreadCountKey(key) ? [key] : []));
  let pending = changes;
  for (let step = 0; step < MAX_STEPS && pending.length > 0; step += 1) {
    const current = await retryUntilDeadline("configs of every broker", retry, () =>
      Promise.all(threads.length === 0 ? [] : brokers.map((broker) => describeBroker(cluster, broker, threads))),
    );
    const next = pending.map((change) => {
      const brokerValues = current.flatMap((broker) => broker.get(change.key) ?? []);
      return { ...change, to: nextThreadCountStep(brokerValues, change.to) };
    });
    const rejection = await sendChanges(cluster, next, retry, validateOnly);
    if (rejection !== undefined) return { failures: [{ topic: "brokers", message: rejection }], raced: false };
    if (validateOnly) break;
    const wanted = pending;
    pending = wanted.filter((change, index) => next[index]?.to !== change.to);
    if (pending.length > 0) retry.say(`brokers: ${pending.map((change) => describeStep(change, next)).join(", ")}`);
    await waitForBrokersToApply(cluster, next, brokers, retry);
  }
  return { failures: [], raced: false };
}

const describeStep = ({ key, to }: ConfigChange, next: readonly ConfigChange[]) =>
  `${key} at ${next.find((change) => change.key === key)?.to ?? ""} as a step towards ${to ?? "its default"}`;

/** @returns the broker's error message if it rejects a change */
async function sendChanges(
  cluster: KafkaClusterClient,
  changes: readonly ConfigChange[],
  retry: RetryOptions,
  validateOnly: boolean,
): Promise<string | undefined> {
  const configs = changes.map(({ key, to }) =>
    to === null
      ? { name: key, configOperation: IncrementalAlterConfigOperationTypes.DELETE }
      : { name: key, configOperation: IncrementalAlterConfigOperationTypes.SET, value: to },
  );
  const resource = { resourceType: ConfigResourceTypes.BROKER, resourceName: CLUSTER_WIDE, configs };
  return retryUntilDeadline("brokers to apply their configuration", retry, async () => {
    const { responses } = await cluster.call("controller", "IncrementalAlterConfigs", [resource], validateOnly);
    const { errorCode, errorMessage } = responses[0] ?? { errorCode: -1, errorMessage: null };
    if (errorCode === 0) return undefined;
    const message = describeErrorCode(errorCode, errorMessage);
    if (isRetriableErrorCode(errorCode)) throw new TransientError(`brokers: ${message}`);
    return message;
  });
}

/** @throws TransientError that names the broker and the key if a broker does not apply a change */
async function waitForBrokersToApply(
  cluster: KafkaClusterClient,
  changes: readonly ConfigChange[],
  brokers: readonly Broker[],
  retry: RetryOptions,
): Promise<void> {
  const wanted = changes.filter(({ to }) => to !== null);
  const deadline = Math.min(retry.deadline, Date.now() + PROPAGATION_TIMEOUT_MS);
  await Promise.all(
    brokers.map((broker) =>
      retryUntilDeadline(
        `broker ${broker.id} to run with its configuration`,
        { ...retry, deadline },
        async () => {
          const values = await describeBroker(
            cluster,
            broker,
            wanted.map(({ key }) => key),
          );
          for (const { key, to } of wanted) {
            const found = values.get(key);
            if (!found || found.own || found.value === null || isSameConfigValue(found.value, to ?? "")) continue;
            throw new TransientError(
              `broker ${broker.id} runs with ${key}=${redactPropertyValue(key, found.value)} although the cluster has ${redactPropertyValue(key, to ?? "")}; see the broker's log`,
            );
          }
        },
        BACKOFF_MS,
      ),
    ),
  );
}
