/** Services that other components connect to or refer to. A component that no other one needs keeps its `{ app, port }` in its own folder. */
import { type NamespaceAddress, serviceHost } from "../../kafka/listeners.ts";

/** Name of the Service, which is the value of the pods' label `app` too, and its port. */
export const SERVICES = {
  schemaRegistry: { app: "schema-registry", port: 8081 },
  connect: { app: "kafka-connect", port: 8083 },
  mirrorMaker: { app: "kafka-mirror-maker", port: 8083 },
  ksqldb: { app: "ksqldb", port: 8088 },
  ui: { app: "kafka-ui", port: 8080 },
} as const;

/** Distributions of the schema registry. */
export const REGISTRIES = ["apicurio", "confluent"] as const;
export type RegistryKind = (typeof REGISTRIES)[number];
/** Secret with the key that the registry's proxy requires of requests that change something. */
export const REGISTRY_KEY = `${SERVICES.schemaRegistry.app}-key`;
export const REGISTRY_KEY_FILE = "key";

/** Where pods of the cluster find it. */
export const serviceUrl = (service: keyof typeof SERVICES, namespace: NamespaceAddress): string =>
  `http://${serviceHost(SERVICES[service].app, namespace)}:${SERVICES[service].port}`;

type Switches = Readonly<Record<Exclude<keyof typeof SERVICES, "ui" | "mirrorMaker">, { readonly enabled: boolean }>>;

/** Addresses of what else the stack has; undefined for what is off. */
export function servicesOn(stack: Switches & { readonly namespace: NamespaceAddress }) {
  const url = (service: keyof Switches) => (stack[service].enabled ? serviceUrl(service, stack.namespace) : undefined);
  return { schemaRegistry: url("schemaRegistry"), connect: url("connect"), ksqldb: url("ksqldb") };
}
