/** Hints for the variables of brokers and controllers. */
import {
  findBrokerConfigKey,
  suggestConfigKeys,
  versionsSupportingKey,
} from "../../../../kafka/catalogue/catalogue.ts";
import { findConfigKeySynonym } from "../../../../kafka/catalogue/keySynonyms.ts";
import { managedBrokerKeyReason } from "../../../../kafka/managedKeys.ts";
import { editDistance } from "../../../../kafka/values/suggestions.ts";
import { findKafkaVersionInfo } from "../../../../kafka/versions.ts";
import { remedyForBrokerProperty, remedyForProtocols } from "../brokerProperty.ts";
import { CLIENT_CA_ADVICE, MECHANISM_ADVICE, PASSWORD_FROM_ADVICE } from "../loginKeys.ts";
import { remedyForClientProperty } from "../misplacedKeys.ts";

import {
  heapInstead,
  logLevelHint,
  METRICS_REMEDY,
  unescapeProperty,
  type VariableCheck,
  type VariableHint,
} from "./hints.ts";

/** A plugin or Java agent may well read these to connect its own client. */
const CLIENT_CONNECTION_KEY = /^(?:bootstrap\.servers|client\.id|group\.id|security\.protocol)$/;

/** A name that differs more from a property, for example by a whole word, is not a misspelling of that property. */
const MAX_TYPOS = 3;

const checkBrokerProperty: VariableCheck = ({ name, value }, { kafka: { version, distribution } }) => {
  if (findKafkaVersionInfo(version) === undefined) return undefined;
  const written = unescapeProperty(name.replace(/^KAFKA_(?:CFG_)?/, ""));
  const isUsable = (key: string): boolean =>
    managedBrokerKeyReason(key) !== undefined || findBrokerConfigKey(version, key, distribution) !== undefined;
  const key = [written, findConfigKeySynonym("broker", written) ?? written].find(isUsable);
  if (key === "metric.reporters" && value?.startsWith("io.confluent.") === true) return METRICS_REMEDY;
  if (key !== undefined) return remedyForBrokerProperty(key, value);
  if (/^(?:confluent|kafka\.rest)\./.test(written)) return `remove it, because only Confluent Server knows ${written}`;
  if (versionsSupportingKey("broker", written).length > 0)
    return `remove it, because Kafka ${version} does not know ${written}`;
  const client = CLIENT_CONNECTION_KEY.test(written) ? undefined : remedyForClientProperty(written);
  if (client !== undefined) return `write it as ${written} and ${client}`;
  const similar = CLIENT_CONNECTION_KEY.test(written) ? [] : suggestConfigKeys(version, written);
  const guess = similar.find((candidate) => editDistance(written, candidate) <= MAX_TYPOS);
  // Any other name that starts with KAFKA_ may belong to a plugin.
  if (guess === undefined && !name.startsWith("KAFKA_CFG_")) return undefined;
  return `remove it, because Kafka ${version} does not know ${written}${guess === undefined ? "" : `; did you mean ${guess} in kafka.config?`}`;
};

export const kafkaNodeHints = (section: "kafka" | "controllers"): VariableHint[] => [
  logLevelHint(section),
  [/^(?:KAFKA_)?CREATE_TOPICS(?:_SEPARATOR)?$/, "remove it, and declare the topics in topics.items"],
  [
    /^KAFKA_(?:CLIENT|BROKER)_(?:USERS?|PASSWORDS?)(?:_FILE)?$/,
    `remove it, set security.mode=scram-tls, and declare the users in users.items; ${PASSWORD_FROM_ADVICE}`,
  ],
  [
    /^KAFKA_(?:INTER_BROKER|CONTROLLER|ZOOKEEPER)_(?:USER|PASSWORD|CLIENT_ID|CLIENT_SECRET)(?:_FILE)?$/,
    "remove it, because the platform generates the credentials of its nodes",
  ],
  [/^KAFKA_TLS_(?:\w+_)?CLIENT_AUTH$/, `remove it; ${CLIENT_CA_ADVICE}`],
  [/^KAFKA_CLIENT_SASL_MECHANISM$/, `remove it, because ${MECHANISM_ADVICE}`],
  [
    /^(?:ALLOW_PLAINTEXT_LISTENER|KAFKA_(?:TLS_\w+|CERTIFICATE_PASSWORD|CLIENT_LISTENER_NAME))$/,
    "remove it, because security.mode decides how clients connect",
  ],
  [
    /^(?:KAFKA_(?:KRAFT_)?)?CLUSTER_ID$/,
    "remove it, because the platform generates the id; only for existing volumes, use coordination.clusterId",
  ],
  [/^(?:KAFKA_(?:ENABLE_KRAFT|KRAFT_MODE)|ZOOKEEPER_CONNECT)$/, "use coordination.mode instead"],
  [
    /^(?:(?:BROKER|NODE|KAFKA_MIN)_ID|BROKER_ID_COMMAND)$/,
    "remove it, because each pod derives its id from its ordinal; for other broker ids, use the firstId of a pool in kafka.pools",
  ],
  [/^NODE_ROLE$/, "use controllers.mode instead"],
  [/^KAFKA_INITIAL_CONTROLLERS(?:_FILE)?$/, "use controllers.replicas instead"],
  [/^RACK_COMMAND$/, "use rackAwareness.enabled instead"],
  [/^(?:HOSTNAME_COMMAND|PORT_COMMAND|ADVERTISED_(?:HOST_NAME|PORT))$/, "use externalAccess instead"],
  [/^HEAP_OPTS$/, heapInstead(section)],
  [/^KAFKA_(?:CFG_)?SECURITY_INTER_BROKER_PROTOCOL$/, ({ value }) => remedyForProtocols(value)],
  [/^KAFKA_/, checkBrokerProperty],
];
