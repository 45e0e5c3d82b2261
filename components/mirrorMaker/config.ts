/**
 * Validates and translates the extra MirrorMaker properties of a stack, which use the key names of MirrorMaker's
 * properties file.
 */
import { knownClientConfigKeys } from "../../kafka/catalogue/catalogue.ts";
import { suggestSimilarDottedKeys } from "../../kafka/values/suggestions.ts";

/**
 * The connector properties that a stack may set, because they do not conflict with any property that the platform sets.
 */
const ALLOWED_CONNECTOR_KEYS = [
  "admin.timeout.ms",
  "config.properties.exclude",
  "emit.checkpoints.interval.seconds",
  "emit.heartbeats.interval.seconds",
  "groups.exclude",
  "offset.lag.max",
  "refresh.groups.interval.seconds",
  "refresh.topics.interval.seconds",
  "sync.group.offsets.enabled",
  "sync.group.offsets.interval.seconds",
  "sync.topic.configs.enabled",
  "sync.topic.configs.interval.seconds",
  "topics.exclude",
];
/** These keys cannot be set, because every flow has a checkpoint connector and a heartbeat connector. */
const ALWAYS_ENABLED_KEYS = /^emit\.(?:checkpoints|heartbeats)\.enabled$/;
/**
 * The prefixes of a connector's properties for the producer that writes to the target and the consumer that reads the
 * source.
 */
const CLIENT_PREFIXES = { producer: "producer.override.", consumer: "source.consumer." } as const;
const CLIENT_KEY_PATTERN = /^(producer|consumer)\.(.+)$/;
/**
 * The platform manages these client properties, because the connection and the record format follow from the cluster's
 * settings.
 */
const MANAGED_CLIENT_KEYS =
  /^(?:bootstrap\.servers|security\.|sasl\.|ssl\.|client\.id|group\.|key\.|value\.|enable\.auto\.commit|transactional\.id)/;

/** Returns the problem with a config key, or undefined if the stack may set the key. */
export function mirrorConfigKeyProblem(
  key: string,
): { readonly expected: string; readonly remedy: string } | undefined {
  const [, client, property = ""] = CLIENT_KEY_PATTERN.exec(key) ?? [];
  if (client === "producer" || client === "consumer") {
    const known = knownClientConfigKeys(client).filter((clientKey) => !MANAGED_CLIENT_KEYS.test(clientKey));
    if (known.includes(property)) return undefined;
    if (MANAGED_CLIENT_KEYS.test(property)) {
      const expected = "a key that the platform does not derive from the cluster's settings";
      return { expected, remedy: "remove it, and use the cluster's secret, mechanism and protocol settings" };
    }
    const [guess] = suggestSimilarDottedKeys(property, known);
    const remedy = guess === undefined ? "remove it" : `did you mean ${client}.${guess}?`;
    return { expected: `a known ${client} property`, remedy };
  }
  if (ALLOWED_CONNECTOR_KEYS.includes(key)) return undefined;
  if (ALWAYS_ENABLED_KEYS.test(key)) return { expected: "no value", remedy: "remove it, because it is always enabled" };
  const bare = (["producer", "consumer"] as const).find(
    (clientType) => knownClientConfigKeys(clientType).includes(key) && !MANAGED_CLIENT_KEYS.test(key),
  );
  const [guess] = bare === undefined ? suggestSimilarDottedKeys(key, ALLOWED_CONNECTOR_KEYS) : [`${bare}.${key}`];
  return {
    expected: `producer.<key>, consumer.<key>, or one of ${ALLOWED_CONNECTOR_KEYS.join(", ")}`,
    remedy: guess === undefined ? "remove it" : `did you mean ${guess}?`,
  };
}

/** Rewrites the `producer.` and `consumer.` keys to the names that a connector expects. */
export const toMirrorConnectorConfig = (config: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(config).map(([key, value]) => [
      key.replace(
        CLIENT_KEY_PATTERN,
        (_, client: keyof typeof CLIENT_PREFIXES, property: string) => `${CLIENT_PREFIXES[client]}${property}`,
      ),
      value,
    ]),
  );
