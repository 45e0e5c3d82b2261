/** Generates the changes that people make with kubectl and with Kafka's tools. */
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import { isPartOfPlatform, keyOf, type LiveObject, type Snapshot } from "../observations/snapshot.ts";
import type { Step } from "../steps.ts";
import type { Random } from "./random.ts";
import { TOPICS, USERS } from "./start.ts";

interface KubectlChange {
  /** The kinds to which the change applies. By default, it applies to all. */
  readonly kinds?: readonly string[];
  readonly words: (target: string, object: LiveObject, random: Random) => string[];
}

const WORKLOADS = ["StatefulSet", "Deployment"];
const firstContainer = (workload: LiveObject): string =>
  String(getAtPath(workload, ["spec", "template", "spec", "containers", 0, "name"]));
const patch = (target: string, change: object): string[] => [
  "patch",
  target,
  "--type=merge",
  "-p",
  JSON.stringify(change),
];

export const KUBECTL_CHANGES: Readonly<Record<string, KubectlChange>> = {
  delete: { words: (target) => ["delete", target, "--wait=false"] },
  "delete --cascade=orphan": { kinds: ["StatefulSet"], words: (target) => ["delete", target, "--cascade=orphan"] },
  label: { words: (target) => ["label", "--overwrite", target, "kafka-platform/environment=staging"] },
  annotate: { words: (target) => ["annotate", "--overwrite", target, "note=incident"] },
  scale: {
    kinds: WORKLOADS,
    words: (target, { spec }, random) => [
      "scale",
      target,
      `--replicas=${Math.max(0, random.pick([0, 0, (spec?.replicas ?? 0) - 1, (spec?.replicas ?? 0) + 1]))}`,
    ],
  },
  "set resources": {
    kinds: WORKLOADS,
    words: (target, object) => ["set", "resources", target, "-c", firstContainer(object), "--limits=memory=1200Mi"],
  },
  "set env": {
    kinds: WORKLOADS,
    words: (target, object) => ["set", "env", target, "-c", firstContainer(object), "INCIDENT=1"],
  },
  "rollout restart": { kinds: WORKLOADS, words: (target) => ["rollout", "restart", target] },
  suspend: { kinds: ["CronJob"], words: (target) => patch(target, { spec: { suspend: true } }) },
  "relax a budget": {
    kinds: ["PodDisruptionBudget"],
    words: (target) => patch(target, { spec: { minAvailable: null, maxUnavailable: 2 } }),
  },
};

/** Deleting a namespace or a claim destroys data by itself, and the other kinds come and go anyway. */
const UNTOUCHED_KINDS = ["Namespace", "PersistentVolumeClaim", "Pod", "Job"];

export function generateKubectlStep(random: Random, snapshot: Snapshot): Step | undefined {
  const name = random.pick(random.chance(0.4) ? ["delete", "scale"] : Object.keys(KUBECTL_CHANGES));
  const change = KUBECTL_CHANGES[name];
  const objects = [...snapshot.values()].filter(
    (object) =>
      isPartOfPlatform(object) &&
      object.metadata.managedFields?.some(({ manager }) => manager.startsWith("pulumi")) &&
      object.spec?.replicas !== 0 &&
      (change?.kinds?.includes(object.kind) ?? !UNTOUCHED_KINDS.includes(object.kind)),
  );
  if (change === undefined || objects.length === 0) return undefined;
  const kind = random.pick([...new Set(objects.map((object) => object.kind))]);
  const object = random.pick(objects.filter((each) => each.kind === kind));
  const { namespace = "default", name: objectName } = object.metadata;
  return {
    kind: "kubectl",
    object: keyOf(object),
    words: ["-n", namespace, ...change.words(`${kind.toLowerCase()}/${objectName}`, object, random)],
  };
}

const alterConfig = (entity: readonly string[], config: string): string[] => [
  "kafka-configs.sh",
  "--alter",
  ...entity,
  "--add-config",
  config,
];
const ALL_BROKERS = ["--entity-type", "brokers", "--entity-default"];

export const KAFKA_TOOL_CHANGES: Readonly<Record<string, (random: Random) => string[]>> = {
  "topic config": (random) =>
    alterConfig(
      ["--topic", random.pick(TOPICS)],
      random.pick(["retention.ms=2592000000", "retention.ms=86400000", "max.message.bytes=500000"]),
    ),
  "broker config": (random) =>
    alterConfig(ALL_BROKERS, random.pick(["log.retention.ms=2592000000", "num.io.threads=6"])),
  "new topic": (random) => [
    "kafka-topics.sh",
    "--create",
    "--topic",
    `manual-${random.integer(1, 3)}`,
    "--partitions",
    "3",
    "--replication-factor",
    String(random.integer(2, 3)),
  ],
  "more partitions": (random) => ["kafka-topics.sh", "--alter", "--topic", random.pick(TOPICS), "--partitions", "6"],
  "removed ACL": (random) => [
    "kafka-acls.sh",
    "--remove",
    "--force",
    "--allow-principal",
    `User:${random.pick(USERS)}`,
    "--operation",
    "Write",
    "--topic",
    "orders",
  ],
};

export const generateKafkaToolStep = (random: Random): Step => ({
  kind: "kafkaTool",
  words: random.pick(Object.values(KAFKA_TOOL_CHANGES))(random),
});
