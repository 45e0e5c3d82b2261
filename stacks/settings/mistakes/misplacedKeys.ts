/** Keys that people write where they stand in other tools, and where the same is said here. */

import { formatPath, type Segment, withValue } from "../../../components/shared/settings/path.ts";
import { inYaml } from "../../../components/shared/settings/problem.ts";
import { clientsOf, linesOf } from "../../../kafka/catalogue/catalogue.ts";
import { ownedBrokerKey, ownedTopicKey } from "../../../kafka/ownedKeys.ts";
import { shownText } from "../../../kafka/values/plainSecrets.ts";
import { isSetting, keysAt } from "../schemaKeys.ts";
import { parseSetPath } from "../setPath.ts";
import { foreignKey } from "./foreignKeys.ts";

/** Kafka's own properties, written beside the settings in place of below `config`. */
const OF_KAFKA = [
  {
    kind: "topic",
    isAt: ([top, map]: readonly Segment[]) => top === "topics" && map === "items",
    owned: ownedTopicKey,
  },
  { kind: "broker", isAt: ([top]: readonly Segment[]) => top === "kafka", owned: ownedBrokerKey },
] as const;
const DEPTH = { topic: 4, broker: 2 } as const;

/** What to do with a property of applications: nothing reads it where brokers or topics are configured. */
export function ofClients(key: string): string | undefined {
  const clients = clientsOf(key);
  if (clients.length === 0) return undefined;
  const [whose, where] = [clients.map((client) => `a ${client}'s`), clients.map((client) => `clients.${client}`)];
  return `it is ${whose.join(" and ")}: move it to ${where.join(" or ")}, which recommends it to applications`;
}

/**
 * Kafka's property behind a name that is spelled in another way: `logSegmentBytes`, `log-segment-bytes`, and `KAFKA_LOG_SEGMENT_BYTES` as
 * images take it from the environment.
 */
export function respelled(kind: "topic" | "broker", key: string): string | undefined {
  const words = key.replace(/^KAFKA_(?:CFG_)?/, "").replaceAll(/([a-z0-9])([A-Z])/g, "$1.$2");
  const property = words.toLowerCase().replaceAll(/[_-]/g, ".");
  return property !== key && property.includes(".") && linesOf(kind, property).length > 0 ? property : undefined;
}

/** What to do about an unknown key that is known elsewhere; `undefined` for any other. */
export function misplacedKey(path: readonly Segment[], value: unknown): string | undefined {
  return foreignKey(path) ?? ofKafka(path) ?? unsplit(path, value);
}

/** A path written as one key, as `pulumi config set` does without --path, and a key without a blank after its colon. */
function unsplit(path: readonly Segment[], value: unknown): string | undefined {
  const [above, key] = [path.slice(0, -1).map(String), String(path.at(-1))];
  const [, name = "", said = ""] = /^([\w-]+):(\S+)$/.exec(key) ?? [];
  if (value === null && keysAt(above).includes(name))
    return `put a blank after the colon: ${name}: ${shownText(name, said)}`;
  const whole = key.includes(".") ? parseSetPath([...above, key].join("."), {}) : [];
  if (whole.length > path.length && isSetting(whole))
    return `write each name on a line of its own, as in ${inYaml(withValue({}, whole.slice(above.length), value))}, or set it by pulumi config set --path`;
  const isOfBrokers = above.length === 0 && keysAt(["kafka"]).includes(key);
  return isOfBrokers ? "move it under kafka, further to the right" : undefined;
}

function ofKafka(path: readonly Segment[]): string | undefined {
  const stated = String(path.at(-1));
  const place = OF_KAFKA.find(({ kind, isAt }) => path.length === DEPTH[kind] && isAt(path));
  if (place === undefined) return undefined;
  const key = respelled(place.kind, stated) ?? stated;
  // As Kubernetes, Strimzi and Terraform have it.
  if (place.kind === "topic" && key === "replicas") return "did you mean replicationFactor?";
  const [why, instead] = place.owned(key)?.split("; ") ?? [];
  if (why !== undefined) return instead ?? `take it out: ${why}`;
  if (linesOf(place.kind, key).length === 0) return ofClients(key);
  const config = formatPath([...path.slice(0, -1), "config"]);
  return key === stated ? `move it under ${config}` : `write it as ${key} under ${config}`;
}
