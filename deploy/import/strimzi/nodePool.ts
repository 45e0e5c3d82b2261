/** Describes a KafkaNodePool, and resolves what it inherits from the Kafka resource. */
import { isDeepStrictEqual } from "node:util";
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

export function readRoles({ spec }: StrimziNodePool): string[] {
  const roles = spec.texts("roles");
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

export function haveMixedTolerations(pods: readonly TemplateSection[]): boolean {
  const [first, ...others] = pods
    .map(({ fields }) => fields.field("tolerations"))
    .map((list) => (list.isEmpty ? [] : list.value));
  return others.some((tolerations) => !isDeepStrictEqual(tolerations, first));
}
