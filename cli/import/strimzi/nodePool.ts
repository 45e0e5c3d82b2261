/** Describes a KafkaNodePool, and resolves what it inherits from the Kafka resource. */
import { isDeepStrictEqual } from "node:util";
import { type NodeLabels, readRequiredLabels } from "../affinity.ts";
import type { FieldReader } from "../fields.ts";

export interface StrimziNodePool {
  readonly name: string;
  readonly spec: FieldReader;
  /** The ids that Strimzi has given to the pool's nodes. Only an export from a running cluster has them. */
  readonly nodeIds?: readonly number[];
}

export interface TemplateSection {
  readonly fields: FieldReader;
  /** What precedes a field's path in messages. It is empty for the Kafka resource. */
  readonly owner: string;
}

/** The nodes of a Kafka resource without pools are brokers. */
export function readRoles({ spec }: StrimziNodePool): string[] {
  const roles = spec.texts("roles");
  if (roles.some((role) => role !== "broker" && role !== "controller"))
    spec.field("roles").reportInvalid("broker, controller or both");
  return roles.length === 0 ? ["broker"] : roles;
}

/**
 * Returns the section of a template that applies to a pool. Since Strimzi 0.49, a pool's section replaces only the same
 * section of the cluster's template.
 * @param kafka the Kafka resource's `spec.kafka`
 */
export function findTemplateSection(
  kafka: FieldReader,
  { name, spec }: StrimziNodePool,
  section: "pod" | "kafkaContainer",
): TemplateSection {
  const own = spec.field(`template.${section}`);
  return own.isPresent && spec !== kafka
    ? { fields: own, owner: `KafkaNodePool ${name} ` }
    : { fields: kafka.field(`template.${section}`), owner: "" };
}

export interface PoolPlacement {
  readonly labels: NodeLabels;
  /** The conditions of the node affinity that a node selector cannot express. */
  readonly droppedConditions: readonly string[];
  /** The section that contains `tolerations`. */
  readonly tolerationsOwner: TemplateSection;
}

export function readPlacement(kafka: FieldReader, pool: StrimziNodePool): PoolPlacement {
  const pod = findTemplateSection(kafka, pool, "pod");
  // Strimzi's v1beta1 also had these fields directly in `spec.kafka`.
  const ownerOf = (key: string): TemplateSection =>
    pod.fields.field(key).isEmpty && pool.spec === kafka ? { fields: kafka, owner: "" } : pod;
  const droppedConditions: string[] = [];
  const labels = readRequiredLabels(ownerOf("affinity").fields.field("affinity"), droppedConditions);
  return { labels, droppedConditions, tolerationsOwner: ownerOf("tolerations") };
}

export function haveMixedTolerations(placements: readonly PoolPlacement[]): boolean {
  const [first, ...others] = placements
    .map(({ tolerationsOwner }) => tolerationsOwner.fields.field("tolerations"))
    .map((list) => (list.isEmpty ? [] : list.value));
  return others.some((tolerations) => !isDeepStrictEqual(tolerations, first));
}
