/** Reads `extraEnvVars`. Bitnami's image turns variables into broker properties, but a stack's image does not. */
import type { FieldReader } from "../fields.ts";
import type { Pool } from "./pools.ts";

export const PROPERTY_VARIABLE_PREFIX = "KAFKA_CFG_";

/** Returns the pool's variables in the order of the pod's spec, in which a later variable wins. */
export const listVariables = ({ sections }: Pool): FieldReader[] =>
  sections.flatMap((section) => (section.field("extraEnvVars").isList ? section.list("extraEnvVars") : []));

export const findVariable = (pool: Pool, name: string): FieldReader | undefined =>
  listVariables(pool).findLast((variable) => variable.peekRaw("name") === name);

export const propertyOfVariable = (name: string): string =>
  name.slice(PROPERTY_VARIABLE_PREFIX.length).toLowerCase().replaceAll("_", ".");

/** Returns why a variable is of no use to a stack's nodes, or undefined if it may be. */
export function describeImageVariable(name: string): string | undefined {
  if (/^KAFKA_(?:OPTS|JVM_PERFORMANCE_OPTS|GC_LOG_OPTS)$|^EXTRA_ARGS$/.test(name))
    return "use kafka.jvmOptions for JVM flags";
  if (/^(?:KAFKA_)?JMX_/.test(name)) return "use monitoring.enabled for metrics";
  return /^(?:KAFKA_|BITNAMI_|ALLOW_PLAINTEXT_LISTENER$)/.test(name)
    ? "the stack does not run the start script of Bitnami's image; use kafka.config for broker properties"
    : undefined;
}
