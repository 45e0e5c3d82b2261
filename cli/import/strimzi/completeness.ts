/** Checks that the resources describe a whole cluster, because a missing part would silently get the stack's defaults. */
import type { FieldReader } from "../fields.ts";
import { CLUSTER_LABEL, EXPORT_COMMAND } from "./kinds.ts";
import type { StrimziNodePool } from "./nodePool.ts";
import type { StrimziResource } from "./resources.ts";

export const NODE_POOLS_ANNOTATION = "strimzi.io/node-pools";
const INCOMPLETE = "add it, or import the whole resource if this file is a patch or was cut off";

function requireFields(parent: FieldReader, expected: Readonly<Record<string, string>>): void {
  for (const [key, what] of Object.entries(expected))
    if (parent.field(key).isEmpty) parent.field(key).reportInvalid(what, "nothing", INCOMPLETE);
}

/**
 * Reports each missing field that Strimzi requires and the import needs.
 * @param spec the Kafka resource's `spec`
 */
export function reportMissingFields(spec: FieldReader, pools: readonly StrimziNodePool[]): void {
  const kafka = spec.field("kafka");
  requireFields(kafka, { listeners: "at least one listener" });
  if (kafka.field("listeners").isList)
    for (const listener of kafka.list("listeners"))
      requireFields(listener, {
        name: "a name",
        port: "a port",
        type: "a type such as internal",
        tls: "true or false",
      });
  for (const pool of pools) requireFields(pool.spec, { roles: "broker, controller or both" });
  for (const nodes of pools.length > 0 ? pools.map((pool) => pool.spec) : [kafka]) {
    requireFields(nodes, { replicas: "the number of nodes", storage: "the nodes' volumes" });
    const storage = nodes.field("storage");
    if (storage.isEmpty) continue;
    const isJbod = storage.peek("type") === "jbod";
    if (isJbod) requireFields(storage, { volumes: "at least one volume" });
    for (const volume of isJbod ? storage.list("volumes") : [storage])
      if (volume.peek("type") !== "ephemeral") requireFields(volume, { size: "a size such as 100Gi" });
  }
}

/** The releases of Strimzi that support ZooKeeper use node pools only if the Kafka resource opts in. */
export const ignoresPools = ({ annotations }: StrimziResource, spec: FieldReader): boolean =>
  annotations[NODE_POOLS_ANNOTATION] !== "enabled" &&
  ["zookeeper", "kafka.replicas", "kafka.storage"].every((path) => spec.field(path).isPresent);

/** @throws Error if the cluster has KafkaNodePools that are not in the input */
export function assertPoolsArePresent(
  cluster: StrimziResource,
  spec: FieldReader,
  pools: readonly StrimziNodePool[],
): void {
  const missing = describeMissingPools(cluster, spec, pools);
  if (missing !== undefined)
    throw new Error(
      `${cluster.file}: Kafka ${cluster.name}: found ${missing}, expected all of its KafkaNodePools, with the label ${CLUSTER_LABEL}: ${cluster.name}. Add their files with another --strimzi, or import the output of "${EXPORT_COMMAND}".`,
    );
}

function describeMissingPools(
  { apiVersion, annotations, poolNames = [] }: StrimziResource,
  spec: FieldReader,
  pools: readonly StrimziNodePool[],
): string | undefined {
  const names = new Set(pools.map(({ name }) => name));
  const absent = poolNames.filter((name) => !names.has(name));
  if (absent.length > 0) return `no KafkaNodePool ${absent.join(", ")}, which its status lists`;
  const kafka = spec.field("kafka");
  if (pools.length === 0) {
    // With node pools, Strimzi ignores the replicas and storage that are left in the Kafka resource.
    const needsPools =
      !kafka.field("replicas").isPresent ||
      apiVersion.endsWith("/v1") ||
      Number.parseInt(kafka.peek("version") ?? "", 10) >= 4 ||
      [NODE_POOLS_ANNOTATION, "strimzi.io/kraft"].some((key) => annotations[key] === "enabled");
    return needsPools ? "no KafkaNodePool" : undefined;
  }
  // A pool without valid roles is reported with its other fields.
  if (pools.some((pool) => pool.spec.texts("roles").length === 0)) return undefined;
  const roles = new Set(pools.flatMap((pool) => pool.spec.texts("roles")));
  if (!roles.has("broker")) return "no KafkaNodePool with the role broker";
  const usesZooKeeper = spec.field("zookeeper").isPresent && annotations["strimzi.io/kraft"] !== "enabled";
  return roles.has("controller") || usesZooKeeper ? undefined : "no KafkaNodePool with the role controller";
}
