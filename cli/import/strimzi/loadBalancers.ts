/**
 * Converts the hosts and annotations of a Strimzi listener of type `loadbalancer`.
 *
 * The stack runs beside the source until all applications have moved. With the source's hosts, it would take over their
 * DNS records and send its own clients to the old brokers. So hosts and names get a prefix, and addresses are left out.
 */
import { isIP } from "node:net";
import { annotationIdentityKind } from "../../../components/externalAccess/providerAnnotations.ts";
import type { JsonObject } from "../../../components/shared/settings/path.ts";
import type { FieldReader } from "../fields.ts";
import { findHostTemplate } from "../hostTemplate.ts";

type Annotations = Readonly<Record<string, string>>;

export type ExposedKind = "Service" | "Route";

/** The parts of the cluster that apply to the load balancers and Routes of all listeners. */
export interface LoadBalancerContext {
  /** The ids of the stack's brokers, in ascending order. */
  readonly brokerIds: readonly number[];
  /** The id that each of these brokers has in the source, if that is known. */
  readonly sourceIds: readonly number[] | undefined;
  /** The bootstrap host that the status of the Kafka resource shows for each listener. */
  readonly bootstrapHosts: ReadonlyMap<string, string>;
  /** Annotations in the template of a Service override those of a listener. For a Route, it is the other way round. */
  readonly bootstrapTemplate: (kind: ExposedKind) => FieldReader;
  /** @param index the broker's position in `brokerIds` */
  readonly brokerTemplate: (kind: ExposedKind, index: number) => FieldReader;
}

interface Broker {
  /** The broker's id in the source. */
  readonly id: number;
  readonly host: string | undefined;
  readonly port: string | undefined;
  readonly annotations: Annotations;
}

/** The prefix goes into the first label, so that a wildcard certificate still covers the host. */
export const PREFIX = "new-";
export const PLACEHOLDER_DOMAIN = "example.com";

export function convertLoadBalancers(
  name: string,
  configuration: FieldReader,
  context: LoadBalancerContext,
): { settings: JsonObject; changes: string[] } {
  const changes: string[] = [];
  const brokers = readBrokers(configuration, context, changes);
  const bootstrap = readBootstrap(configuration, context);
  const template = findHostTemplate(brokers);
  const hostTemplate = PREFIX + (template ?? `${name}-{id}.${PLACEHOLDER_DOMAIN}`);
  changes.push(
    template === undefined
      ? `replace the placeholder ${hostTemplate} in hostTemplate, because the source has no DNS names that differ only in the broker's id`
      : `brokers advertise ${hostTemplate}`,
    `hosts and the names of load balancers start with ${PREFIX}, because the old cluster still uses its own`,
  );
  const addressKeys = [...brokers, ...(bootstrap ? [bootstrap] : [])]
    .flatMap(({ annotations }) => Object.keys(annotations))
    .filter((key) => annotationIdentityKind(key) === "address");
  if (addressKeys.length > 0)
    changes.push(
      `it lacks ${[...new Set(addressKeys)].join(", ")}, because the old cluster still uses these addresses`,
    );
  if (!bootstrap) changes.push("it also has a bootstrap load balancer");
  return {
    settings: {
      advertisedPort: findAdvertisedPort(brokers, changes),
      hostTemplate,
      bootstrapHost: bootstrap?.host === undefined ? undefined : PREFIX + bootstrap.host,
      ...groupAnnotations(
        brokers.map((broker) => renameIdentities(broker)),
        bootstrap && renameIdentities(bootstrap),
        context.brokerIds,
      ),
    },
    changes,
  };
}

export function findAdvertisedPort(brokers: readonly Pick<Broker, "port">[], changes: string[]): number | undefined {
  const ports = [...new Set(brokers.map(({ port }) => port))];
  const advertisedPort = ports.length === 1 && /^\d+$/.test(ports[0] ?? "") ? Number(ports[0]) : undefined;
  if (advertisedPort === undefined && ports.some((port) => port !== undefined))
    changes.push("all brokers advertise the same port, instead of the source's advertised ports");
  return advertisedPort;
}

/** Returns the source's id and entry for each of the stack's brokers, in the order of their ids. */
export function matchBrokerEntries(
  configuration: FieldReader,
  context: LoadBalancerContext,
  changes: string[],
): { id: number; entry: FieldReader | undefined }[] {
  const { brokerIds, sourceIds } = context;
  const entries = new Map(configuration.list("brokers").map((entry) => [entry.count("broker") ?? -1, entry]));
  const listed = [...entries.keys()].filter((id) => id >= 0).sort((a, b) => a - b);
  // Node pools can give brokers any ids. Without the pools' status, the entries are the only sign of them.
  const isRenumbered = listed.length >= brokerIds.length || listed.some((id) => id >= brokerIds.length);
  const ids = sourceIds ?? brokerIds.map((_, index) => (isRenumbered ? listed[index] : index));
  const used = ids.flatMap((id, index) =>
    id !== undefined && entries.has(id) ? [{ from: id, to: brokerIds[index] }] : [],
  );
  if (used.some(({ from, to }) => from !== to))
    changes.push(
      `the entries of brokers ${used.map(({ from }) => from).join(", ")} apply to brokers ${used.map(({ to }) => to).join(", ")}`,
    );
  return ids.map((id, index) => ({ id: id ?? index, entry: id === undefined ? undefined : entries.get(id) }));
}

function readBrokers(configuration: FieldReader, context: LoadBalancerContext, changes: string[]): Broker[] {
  const host = configuration.text("advertisedHostTemplate");
  const port = configuration.text("advertisedPortTemplate");
  const perBroker = Object.entries(configuration.properties("perBrokerAnnotationsTemplate"));
  const byTemplate = Object.fromEntries(perBroker.map(([key, value]) => [key, translatePlaceholders(value)]));
  return matchBrokerEntries(configuration, context, changes).map(({ id, entry }, index) => {
    const overrides = context.brokerTemplate("Service", index).at("metadata").properties("annotations");
    const own = entry?.properties("annotations") ?? {};
    // In Strimzi, a broker's own annotations replace the whole template.
    const annotations = { ...(Object.keys(own).length > 0 ? own : byTemplate), ...overrides };
    return {
      id,
      host: entry?.text("advertisedHost") ?? (host ? translatePlaceholders(host) : findAnnotatedHost(annotations)),
      port: entry?.text("advertisedPort") ?? port,
      annotations,
    };
  });
}

/** Returns undefined if the listener has no bootstrap Service. */
function readBootstrap(
  configuration: FieldReader,
  { bootstrapTemplate }: LoadBalancerContext,
): Pick<Broker, "host" | "annotations"> | undefined {
  if (configuration.flag("createBootstrapService") === false) return undefined;
  const bootstrap = configuration.at("bootstrap");
  const annotations = {
    ...bootstrap.properties("annotations"),
    ...bootstrapTemplate("Service").at("metadata").properties("annotations"),
  };
  const names = bootstrap.list("alternativeNames");
  const host =
    findAnnotatedHost(annotations) ??
    names.map(({ value }) => String(value)).find((name) => isIP(name) === 0 && !name.includes("*"));
  names.find(({ value }) => value === host)?.markAsRead();
  return { host, annotations };
}

export const translatePlaceholders = (text: string): string =>
  text.replaceAll("{nodeId}", "{id}").replaceAll("{nodePodName}", "kafka-{id}");

/** A DNS name may end with a dot. */
const splitHosts = (list: string): string[] => list.split(",").map((host) => host.trim().replace(/\.$/, ""));

function findAnnotatedHost(annotations: Annotations): string | undefined {
  const [, hosts] = Object.entries(annotations).find(([key]) => annotationIdentityKind(key) === "host") ?? [];
  return hosts ? splitHosts(hosts)[0] : undefined;
}

/** Returns the annotations without anything that identifies a load balancer, DNS record or address of the source. */
export function renameIdentities({
  id,
  host,
  annotations,
}: Omit<Broker, "id" | "port"> & { id?: number }): Annotations {
  const render = (text: string | undefined) => text?.replaceAll("{id}", String(id));
  const rename = (name: string) => (render(name) === render(host) ? "{host}" : PREFIX + name);
  const entries = Object.entries(annotations).flatMap(([key, value]) => {
    const kind = annotationIdentityKind(key);
    if (kind === "address") return [];
    if (kind === "host") return [[key, splitHosts(value).map(rename).join(",")] as const];
    return [[key, kind === "name" ? PREFIX + value : value] as const];
  });
  return Object.fromEntries(entries);
}

/**
 * Moves what all Services have in common to `annotations`, so that it also applies to a broker that is added later. If
 * the source has no bootstrap Service, the stack's follows the brokers', for example by being internal too.
 */
export function groupAnnotations(
  brokers: readonly Annotations[],
  bootstrap: Annotations | undefined,
  brokerIds: readonly number[],
): JsonObject {
  const filter = (annotations: Annotations, keep: (key: string, value: string) => boolean): Annotations =>
    Object.fromEntries(Object.entries(annotations).filter(([key, value]) => keep(key, value)));
  const shared = filter(
    brokers[0] ?? {},
    (key, value) => brokers.every((other) => other[key] === value) && (!bootstrap || Object.hasOwn(bootstrap, key)),
  );
  const own = (annotations: Annotations) => filter(annotations, (key, value) => shared[key] !== value);
  const unlessEmpty = (annotations: Annotations) => (Object.keys(annotations).length > 0 ? annotations : undefined);
  // The list is indexed by broker id, so it has empty entries between the pools.
  const perBroker = Array.from({ length: Math.max(-1, ...brokerIds) + 1 }, (_, id) =>
    own(brokers[brokerIds.indexOf(id)] ?? {}),
  );
  return {
    annotations: unlessEmpty(shared),
    bootstrapAnnotations: unlessEmpty(own(bootstrap ?? {})),
    brokerAnnotations: perBroker.some(unlessEmpty) ? perBroker : undefined,
  };
}
