/**
 * Reads the properties of running brokers, and separates the values that all brokers share from the values that differ.
 */
import { ConfigResourceTypes, ConfigSources } from "@platformatic/kafka";
import type { KafkaClusterClient, KafkaResponse } from "../../kafka/client/connection.ts";
import { describeErrorCode } from "../../kafka/client/retry.ts";
import { managedBrokerKeyReason } from "../../kafka/managedKeys.ts";
import { redactPropertyValue } from "../../kafka/values/redaction.ts";
import { BROKER_PROPERTY_MAPPINGS } from "./brokerSettings.ts";
import { isTlsOptionProperty } from "./listenerOptions.ts";

export interface SharedBrokerConfig {
  readonly config: Readonly<Record<string, string>>;
  /** One line for each group of properties that cannot be imported. */
  readonly notes: readonly string[];
}

/** The config sources that mean a property was set explicitly, either statically or dynamically. */
const EXPLICIT_SOURCES: readonly unknown[] = [
  ConfigSources.STATIC_BROKER_CONFIG,
  ConfigSources.DYNAMIC_DEFAULT_BROKER_CONFIG,
  ConfigSources.DYNAMIC_BROKER_CONFIG,
];
/** These properties have a different default in newer Kafka releases. */
const CHANGED_DEFAULT_KEYS: readonly string[] = [
  "log.message.timestamp.difference.max.ms",
  "log.message.timestamp.after.max.ms",
];

/** A broker's properties by name. The value is null if the broker hides it. */
type Properties = ReadonlyMap<string, string | null>;

export async function readSharedBrokerConfig(
  cluster: KafkaClusterClient,
  brokers: KafkaResponse<"Metadata">["brokers"],
): Promise<SharedBrokerConfig> {
  const perBroker = await Promise.all(
    brokers.map(async (broker): Promise<Properties> => {
      // Each broker describes only its own config.
      const resource = {
        resourceType: ConfigResourceTypes.BROKER,
        resourceName: String(broker.nodeId),
        configurationKeys: null,
      };
      const [answer] = (await cluster.call(broker, "DescribeConfigs", [resource], false, false)).results;
      if (!answer || answer.errorCode !== 0)
        throw new Error(
          `Could not read the configs of broker ${broker.nodeId}: ${describeErrorCode(answer?.errorCode ?? -1, answer?.errorMessage)}`,
        );
      const relevant = answer.configs.filter(
        ({ name, configSource }) =>
          EXPLICIT_SOURCES.includes(configSource) ||
          Object.hasOwn(BROKER_PROPERTY_MAPPINGS, name) ||
          CHANGED_DEFAULT_KEYS.includes(name),
      );
      return new Map(relevant.map(({ name, value, isSensitive }) => [name, isSensitive ? null : (value ?? null)]));
    }),
  );
  return mergeBrokerConfigs(perBroker);
}

/**
 * Returns the properties that have the same value on all brokers.
 * @param brokers the properties of each broker
 */
export function mergeBrokerConfigs(brokers: readonly Properties[]): SharedBrokerConfig {
  const config: Record<string, string> = {};
  const [hidden, differing]: [string[], string[]] = [[], []];
  for (const key of new Set(brokers.flatMap((entry) => [...entry.keys()]))) {
    const values = new Set(brokers.map((entry) => entry.get(key)));
    const [value] = values;
    const isOwned =
      managedBrokerKeyReason(key) !== undefined &&
      !Object.hasOwn(BROKER_PROPERTY_MAPPINGS, key) &&
      !isTlsOptionProperty(key);
    // Any value will do for a property that the stack manages, because only its name is reported.
    if (isOwned) config[key] = brokers.map((entry) => entry.get(key)).find((entry) => entry != null) ?? "";
    else if (values.size > 1)
      differing.push(
        `${key} (${[...values].map((variant) => (variant == null ? "unset" : redactPropertyValue(key, variant))).join(", ")})`,
      );
    else if (typeof value === "string") config[key] = value;
    else if (!Object.hasOwn(BROKER_PROPERTY_MAPPINGS, key)) hidden.push(key);
  }
  return {
    config,
    notes: [
      ...(differing.length > 0
        ? [`broker properties that aren't the same on all brokers: ${differing.join(", ")}`]
        : []),
      ...(hidden.length > 0 ? [`broker properties whose values the brokers hide: ${hidden.join(", ")}`] : []),
    ],
  };
}
