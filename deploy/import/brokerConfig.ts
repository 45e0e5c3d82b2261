/** Properties of running brokers: what they have alike, and in what they differ. */
import { ConfigResourceTypes, ConfigSources } from "@platformatic/kafka";
import type { Answer, Cluster } from "../../kafka/client/connection.ts";
import { explainCode } from "../../kafka/client/retry.ts";
import { ownedBrokerKey } from "../../kafka/ownedKeys.ts";
import { shownText } from "../../kafka/values/plainSecrets.ts";
import { BROKER_SETTINGS } from "./brokerSettings.ts";

export interface BrokerConfig {
  readonly config: Readonly<Record<string, string>>;
  /** What can't be taken over, a line each. */
  readonly notes: readonly string[];
}

/** Where somebody has set it, in whatever way. */
const SET: readonly unknown[] = [
  ConfigSources.STATIC_BROKER_CONFIG,
  ConfigSources.DYNAMIC_DEFAULT_BROKER_CONFIG,
  ConfigSources.DYNAMIC_BROKER_CONFIG,
];
/** What newer releases do otherwise where nobody sets it. */
const DIFFERS: readonly string[] = ["log.message.timestamp.difference.max.ms", "log.message.timestamp.after.max.ms"];

/** By name; null where nobody may read the value. */
type Properties = ReadonlyMap<string, string | null>;

export async function configOf(cluster: Cluster, brokers: Answer<"Metadata">["brokers"]): Promise<BrokerConfig> {
  const each = await Promise.all(
    brokers.map(async (broker): Promise<Properties> => {
      // Each tells of itself alone.
      const resource = {
        resourceType: ConfigResourceTypes.BROKER,
        resourceName: String(broker.nodeId),
        configurationKeys: null,
      };
      const [answer] = (await cluster.call(broker, "DescribeConfigs", [resource], false, false)).results;
      if (!answer || answer.errorCode !== 0)
        throw new Error(
          `configs of broker ${broker.nodeId}: ${explainCode(answer?.errorCode ?? -1, answer?.errorMessage)}`,
        );
      const told = answer.configs.filter(
        ({ name, configSource }) =>
          SET.includes(configSource) || Object.hasOwn(BROKER_SETTINGS, name) || DIFFERS.includes(name),
      );
      return new Map(told.map(({ name, value, isSensitive }) => [name, isSensitive ? null : (value ?? null)]));
    }),
  );
  return alike(each);
}

/** @param brokers properties of each */
export function alike(brokers: readonly Properties[]): BrokerConfig {
  const config: Record<string, string> = {};
  const [hidden, unlike]: [string[], string[]] = [[], []];
  for (const key of new Set(brokers.flatMap((one) => [...one.keys()]))) {
    const values = new Set(brokers.map((one) => one.get(key)));
    const [value] = values;
    const isOwned = ownedBrokerKey(key) !== undefined && !Object.hasOwn(BROKER_SETTINGS, key);
    // Of what a stack sets itself the name is enough.
    if (isOwned) config[key] = brokers.map((one) => one.get(key)).find((one) => one != null) ?? "";
    else if (values.size > 1)
      unlike.push(`${key} (${[...values].map((one) => (one == null ? "unset" : shownText(key, one))).join(", ")})`);
    else if (typeof value === "string") config[key] = value;
    else if (!Object.hasOwn(BROKER_SETTINGS, key)) hidden.push(key);
  }
  return {
    config,
    notes: [
      ...(unlike.length > 0 ? [`broker properties that aren't the same on all brokers: ${unlike.join(", ")}`] : []),
      ...(hidden.length > 0 ? [`broker properties whose values brokers don't tell: ${hidden.join(", ")}`] : []),
    ],
  };
}
