/**
 * Lists the Services that more than one component refers to. A Service that only one component uses is defined in that
 * component's folder.
 */
import { type NamespaceDnsSettings, serviceHostname } from "../../kafka/listeners.ts";

/** The name and port of each Service. The name is also the `app` label of its pods. */
export const SHARED_SERVICES = {
  schemaRegistry: { app: "schema-registry", port: 8081 },
  connect: { app: "kafka-connect", port: 8083 },
  mirrorMaker: { app: "kafka-mirror-maker", port: 8083 },
  ksqldb: { app: "ksqldb", port: 8088 },
  ui: { app: "kafka-ui", port: 8080 },
} as const;

/** The supported schema registry distributions. */
export const SCHEMA_REGISTRY_KINDS = ["apicurio", "confluent"] as const;
export type SchemaRegistryKind = (typeof SCHEMA_REGISTRY_KINDS)[number];
/** The Secret with the key that the registry's proxy requires for write requests. */
export const REGISTRY_KEY_SECRET = `${SHARED_SERVICES.schemaRegistry.app}-key`;
export const REGISTRY_KEY_FILE = "key";

/** Returns the in-cluster URL of a Service. */
export const serviceUrl = (service: keyof typeof SHARED_SERVICES, namespace: NamespaceDnsSettings): string =>
  `http://${serviceHostname(SHARED_SERVICES[service].app, namespace)}:${SHARED_SERVICES[service].port}`;

type EnabledFlags = Readonly<
  Record<Exclude<keyof typeof SHARED_SERVICES, "ui" | "mirrorMaker">, { readonly enabled: boolean }>
>;

/** Returns the URLs of the schema registry, Kafka Connect and ksqlDB. The URL of a disabled component is undefined. */
export function enabledServiceUrls(stack: EnabledFlags & { readonly namespace: NamespaceDnsSettings }) {
  const url = (service: keyof EnabledFlags) =>
    stack[service].enabled ? serviceUrl(service, stack.namespace) : undefined;
  return { schemaRegistry: url("schemaRegistry"), connect: url("connect"), ksqldb: url("ksqldb") };
}
