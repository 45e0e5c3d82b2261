/** The components beside the brokers that others connect to. All are told each other's address, so it stands here and not in one's folder. */
import { type NamespaceAddress, serviceHost } from "../../kafka/listeners.ts";

/** Name of the Service, which is the value of the pods' label `app` too, and its port. */
export const SERVICES = {
  schemaRegistry: { app: "schema-registry", port: 8081 },
  connect: { app: "kafka-connect", port: 8083 },
  ksqldb: { app: "ksqldb", port: 8088 },
  ui: { app: "kafka-ui", port: 8080 },
} as const;

/** Where pods of the cluster find it. */
export const serviceUrl = (service: keyof typeof SERVICES, namespace: NamespaceAddress): string =>
  `http://${serviceHost(SERVICES[service].app, namespace)}:${SERVICES[service].port}`;

type Switches = Readonly<Record<Exclude<keyof typeof SERVICES, "ui">, { readonly enabled: boolean }>>;

/** Addresses of what else the stack has; undefined for what is off. */
export function servicesOn(stack: Switches & { readonly namespace: NamespaceAddress }) {
  const url = (service: keyof Switches) => (stack[service].enabled ? serviceUrl(service, stack.namespace) : undefined);
  return { schemaRegistry: url("schemaRegistry"), connect: url("connect"), ksqldb: url("ksqldb") };
}
