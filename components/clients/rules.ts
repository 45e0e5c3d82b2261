/** Rules for the recommended client properties, which must be valid for clients and must not expose passwords. */

import {
  clientsSupportingKey,
  type JavaClientKind,
  knownClientConfigKeys,
  versionsSupportingKey,
} from "../../kafka/catalogue/catalogue.ts";
import { validateClientConfigValue } from "../../kafka/catalogue/validateValue.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { exposesSecret, isConfigProviderReference, REDACTED_PLACEHOLDER } from "../../kafka/values/redaction.ts";
import { editDistance } from "../../kafka/values/suggestions.ts";
import { ALWAYS_WARNING, type SettingsRule } from "../rule.ts";
import type { Settings } from "../settings.ts";
import { formatSettingPath } from "../shared/settings/path.ts";
import { formatRedacted, type RuleFinding } from "../shared/settings/problem.ts";

interface RecommendedProperty {
  readonly client: JavaClientKind;
  readonly path: string;
  readonly key: string;
  readonly value: string;
}

const recommendedProperties = ({ clients }: Settings): RecommendedProperty[] =>
  (["producer", "consumer"] as const).flatMap((client) =>
    Object.entries(clients[client]).map(([key, value]) => ({
      client,
      path: formatSettingPath(["clients", client, key]),
      key,
      value,
    })),
  );

/** Checks each recommended value. `expected` is set for values that Java clients would fail on. */
export const checkClientPropertyValues = (
  settings: Settings,
): { path: string; key: string; value: string; expected: string | undefined }[] =>
  recommendedProperties(settings).map(({ client, path, key, value }) => ({
    path,
    key,
    value,
    expected: isConfigProviderReference(value) ? undefined : validateClientConfigValue(client, key, value),
  }));

/** A key such as `KAFKA_SECRET` may contain the name of a Secret rather than a secret value. */
const SECRET_NAME_KEY = /(?<!client)(?:^|[._-])secret$/i;

/** Finds secrets that would be exposed in the ConfigMap of a client namespace. */
export function findPlaintextClientSecrets(settings: Settings): RuleFinding[] {
  const variables = Object.entries(settings.clients.namespaces).flatMap(([namespace, { env = {} }]) =>
    Object.entries(env)
      .filter(([key]) => !SECRET_NAME_KEY.test(key))
      .map(([key, value]) => ({
        path: formatSettingPath(["clients", "namespaces", namespace, "env", key]),
        key,
        value,
      })),
  );
  return [...recommendedProperties(settings), ...variables]
    .filter(({ key, value }) => exposesSecret(key, value))
    .map(({ path }) => ({
      path,
      found: REDACTED_PLACEHOLDER,
      expected: "no secret, because the value would be stored in a ConfigMap in every client namespace",
      remedy:
        "remove it; applications can add it from a Secret, or use a reference such as ${file:/etc/kafka/login:password}",
    }));
}

/** The maximum edit distance that counts as a typo. */
const MAX_TYPO_DISTANCE = 2;
/** Valid librdkafka keys that differ from Java client keys by one letter. */
const LIBRDKAFKA_KEYS = ["sasl.mechanisms", "ssl.providers"];

/** Matches the configs that brokers keep for each group. They come from `GroupConfig`. */
const GROUP_CONFIG_KEY = /^(?:share\.|streams\.|consumer\.(?:session\.timeout|heartbeat\.interval)\.ms$)/;

/** Suggests the right section or spelling for a key that this client does not know, if possible. */
function suggestFix(client: JavaClientKind, key: string, value: string): string | undefined {
  const [other] = clientsSupportingKey(key);
  if (other !== undefined) return `move it to clients.${other}, because it is a ${other} property`;
  if (versionsSupportingKey("broker", key).length > 0)
    return "move it to kafka.config, because it is a broker property";
  if (versionsSupportingKey("topic", key).length > 0)
    return "move it to the config of topics in topics.items, because it is a topic config";
  const meant = knownClientConfigKeys(client).find((known) => editDistance(key, known) <= MAX_TYPO_DISTANCE);
  if (meant !== undefined) return `did you mean ${meant}?`;
  const tool = `kafka-configs.sh --alter --entity-type groups --entity-name <group> --add-config ${key}=${value}`;
  return GROUP_CONFIG_KEY.test(key)
    ? `remove it, because it is a group config, which clients ignore; set it for each group with \`${commandLine(`exec <stack> -- ${tool}`)}\``
    : undefined;
}

export const CLIENT_RULES: readonly SettingsRule[] = [
  {
    id: "client-property-misspelt",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The client properties that the stack recommends should be spelt correctly and belong to that client, because Java clients ignore unknown properties. Properties of other clients and of interceptors are allowed.",
    check: (settings) => {
      return recommendedProperties(settings)
        .filter(({ client, key }) => !clientsSupportingKey(key).includes(client) && !LIBRDKAFKA_KEYS.includes(key))
        .flatMap(({ client, path, key, value }) => {
          const remedy = suggestFix(client, key, value);
          return remedy === undefined
            ? []
            : [{ path, found: formatRedacted(key), expected: `a known ${client} property`, remedy }];
        });
    },
  },
];
