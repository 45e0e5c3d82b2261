/** Strimzi fixtures for a cluster named `events` with three brokers, and temporary folders to read them from. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

export type Tree = Record<string, unknown>;

export interface Specs {
  readonly Kafka: { kafka: Tree } & Tree;
  readonly KafkaNodePool: Tree;
  readonly KafkaTopic: Tree;
  readonly KafkaUser: Tree;
}

/** Returns one spec of each kind, with the minimum that it needs to be imported without any notes. */
export const specs = (): Specs => ({
  Kafka: {
    kafka: {
      listeners: [
        { name: "inside", port: 9092, type: "internal", tls: true, authentication: { type: "scram-sha-512" } },
      ],
      authorization: { type: "simple" },
      config: { "auto.create.topics.enable": false, "min.insync.replicas": 2 },
    },
  },
  KafkaNodePool: {
    replicas: 3,
    roles: ["broker"],
    storage: { type: "jbod", volumes: [{ id: 0, type: "persistent-claim", size: "100Gi" }] },
    resources: { requests: { cpu: "1", memory: "8Gi" }, limits: { memory: "8Gi" } },
  },
  KafkaTopic: { partitions: 6, replicas: 3 },
  KafkaUser: {
    authentication: { type: "scram-sha-512" },
    authorization: {
      type: "simple",
      acls: [{ resource: { type: "topic", name: "orders" }, operations: ["Read"] }],
    },
  },
});

const NAMES: Readonly<Record<string, string>> = { Kafka: "events", KafkaNodePool: "main", KafkaTopic: "orders" };

/**
 * Returns a resource as JSON, which is also valid YAML.
 * @param metadata overrides the default name for the kind, or the label of the cluster `events`
 */
export function resource(kind: string, spec: unknown, metadata: Tree = {}): string {
  const usual = { name: NAMES[kind] ?? "billing", labels: { "strimzi.io/cluster": "events" } };
  return JSON.stringify({ apiVersion: "kafka.strimzi.io/v1", kind, metadata: { ...usual, ...metadata }, spec });
}

export const documents = (...texts: readonly string[]): string => texts.join("\n---\n");

/** Returns a pool of controllers, unless one of the pools already has that role. */
export function quorumFor(pools: readonly Tree[], metadata: Tree = {}): string[] {
  if (pools.some(({ roles }) => Array.isArray(roles) && roles.includes("controller"))) return [];
  const storage = { type: "persistent-claim", size: "10Gi" };
  const spec = {
    replicas: 3,
    roles: ["controller"],
    storage,
    resources: { limits: { memory: "1Gi" } },
    jvmOptions: { "-Xmx": "512m" },
  };
  return [resource("KafkaNodePool", spec, { name: "quorum", ...metadata })];
}

/**
 * Returns the resources for all specs as one text.
 * @param pools further KafkaNodePools by name
 */
export function cluster(all: Partial<Specs> = {}, pools: Readonly<Record<string, Tree>> = {}): string {
  const chosen = { ...specs(), ...all };
  return documents(
    ...Object.entries(chosen).map(([kind, spec]) => resource(kind, spec)),
    ...Object.entries(pools).map(([name, spec]) => resource("KafkaNodePool", spec, { name })),
    ...quorumFor([chosen.KafkaNodePool, ...Object.values(pools)]),
  );
}

/** Returns a Kafka resource with a single pool that has both roles. */
export const smallCluster = (name: string, metadata: Tree = {}): string =>
  documents(
    resource("Kafka", specs().Kafka, { name, ...metadata }),
    resource(
      "KafkaNodePool",
      { ...specs().KafkaNodePool, roles: ["broker", "controller"] },
      { labels: { "strimzi.io/cluster": name }, ...metadata },
    ),
  );

/** Calls `work` with a temporary folder that contains these files, and deletes the folder afterwards. */
export function inFolder<T>(files: Readonly<Record<string, string | Uint8Array>>, work: (folder: string) => T): T {
  const folder = mkdtempSync(join(tmpdir(), "import-"));
  try {
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), content);
    }
    return work(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
