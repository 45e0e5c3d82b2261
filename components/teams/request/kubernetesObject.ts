/** Objects of Kubernetes where the text of a request belongs: what to write in their place. */
import { ownedTopicKey } from "../../../kafka/ownedKeys.ts";
import { humanDuration } from "../../../kafka/values/units.ts";
import { type RequestProblem, refusal } from "./problem.ts";
import { inFlow } from "./values.ts";

/** Key of a request's ConfigMap that has the text. */
export const REQUEST_KEY = "kafka.yaml";

type Tree = Readonly<Record<string, unknown>>;

const below = (tree: Tree, key: string): Tree => {
  const value = tree[key];
  return typeof value === "object" && value !== null ? (value as Tree) : {};
};

/** Undefined where the text is none. */
export function kubernetesObject(tree: Tree): RequestProblem | undefined {
  const { apiVersion, kind } = tree;
  if (typeof apiVersion !== "string" || typeof kind !== "string") return undefined;
  return refusal("request-unreadable", [], {
    found: `an object of Kubernetes, a ${kind}`,
    expected: "topics and users, each with its entries",
    remedy: remedyFor(kind, tree),
  });
}

function remedyFor(kind: string, tree: Tree): string {
  const spec = below(tree, "spec");
  const name = spec["topicName"] ?? below(tree, "metadata")["name"];
  if (kind === "KafkaTopic" && typeof name === "string")
    return `write topics: ${inFlow({ [name]: topicOf(spec) })}, which is the same topic`;
  if (kind === "KafkaUser" && typeof name === "string")
    return `write users: ${inFlow({ [name]: { reads: [], writes: [] } })}, with the topics that it reads and writes`;
  return kind === "ConfigMap"
    ? `write here what it has in data, below ${REQUEST_KEY}`
    : "write what is wanted of Kafka alone";
}

/** A topic of Strimzi's; copies and what else has no setting of a team are the platform's. */
function topicOf(spec: Tree): Tree {
  const {
    "retention.ms": time,
    "retention.bytes": bytes,
    "cleanup.policy": policy,
    "compression.type": compression,
    ...others
  } = below(spec, "config");
  const config = Object.fromEntries(Object.entries(others).filter(([key]) => ownedTopicKey(key) === undefined));
  const topic = {
    partitions: spec["partitions"],
    retention: time === undefined ? undefined : humanDuration(Number(time)),
    retentionBytes: Number(bytes) < 0 ? "unlimited" : bytes,
    cleanupPolicy: policy,
    compression,
    config: Object.keys(config).length === 0 ? undefined : config,
  };
  return Object.fromEntries(Object.entries(topic).filter(([, value]) => value !== undefined));
}
