/**
 * Converts a Strimzi listener of type `route` to `externalAccess`. A router gives each host to the oldest Route that
 * claims it, so the stack's hosts get the same prefix as those of load balancers.
 */
import { SOURCE_RANGE_ANNOTATIONS } from "../../../components/externalAccess/openshiftRoutes.ts";
import { platformLabels } from "../../../components/shared/labels.ts";
import type { JsonObject } from "../../../components/shared/settings/path.ts";
import { ipVersion } from "../../../kafka/values/ipVersion.ts";
import type { FieldReader } from "../fields.ts";
import { findHostTemplate } from "../hostTemplate.ts";
import {
  findAdvertisedPort,
  groupAnnotations,
  type LoadBalancerContext,
  matchBrokerEntries,
  PLACEHOLDER_DOMAIN,
  PREFIX,
  renameIdentities,
  translatePlaceholders,
} from "./loadBalancers.ts";

type Metadata = Readonly<Record<string, string>>;

interface Route {
  readonly host: string | undefined;
  readonly labels: Metadata;
  readonly annotations: Metadata;
}

const ROUTER_PORT = 443;
const PLATFORM_LABEL_KEYS = Object.keys(platformLabels("", { system: "", environment: "" }));

export function convertRoutes(
  name: string,
  configuration: FieldReader,
  context: LoadBalancerContext,
): { settings: JsonObject; changes: string[] } {
  const changes: string[] = [];
  const template = (key: string) => translatePlaceholders(configuration.text(key) ?? "") || undefined;
  const [host, advertisedHost, port] = ["hostTemplate", "advertisedHostTemplate", "advertisedPortTemplate"].map(
    template,
  );
  const brokers = matchBrokerEntries(configuration, context, changes).map(({ id, entry }, index) => {
    const read = (key: string, templateKey: string): Metadata => {
      const own = entry?.properties(key) ?? {};
      const shared = Object.entries(configuration.properties(templateKey));
      return {
        ...context.brokerTemplate("Route", index).at("metadata").properties(key),
        // In Strimzi, a broker's own entries replace the listener's whole template.
        ...(Object.keys(own).length > 0
          ? own
          : Object.fromEntries(shared.map(([name, value]) => [name, translatePlaceholders(value)]))),
      };
    };
    // The router selects a Route by the advertised host, so that is the Route's host too.
    const hosts = [entry?.text("host"), host, entry?.text("advertisedHost"), advertisedHost];
    return {
      id,
      host: hosts.find((one) => one !== undefined),
      port: entry?.text("advertisedPort") ?? port,
      labels: read("labels", "perBrokerLabelsTemplate"),
      annotations: read("annotations", "perBrokerAnnotationsTemplate"),
    };
  });
  const bootstrap = readBootstrap(name, configuration.at("bootstrap"), context);
  const routes = [bootstrap, ...brokers];
  const hosts = chooseHosts(name, findHostTemplate(brokers), bootstrap.host, changes);
  const advertisedPort = findAdvertisedPort(brokers, changes);
  const sourceRanges = findSourceRanges(routes, changes);
  const annotationsOf = (route: Route): Metadata =>
    Object.fromEntries(
      Object.entries(renameIdentities(route)).filter(([key]) => !sourceRanges || !isSourceRangeKey(key)),
    );
  return {
    settings: {
      ...hosts,
      advertisedPort: advertisedPort === ROUTER_PORT ? undefined : advertisedPort,
      routeLabels: mergeLabels(routes, changes),
      sourceRanges,
      ...groupAnnotations(brokers.map(annotationsOf), annotationsOf(bootstrap), context.brokerIds),
    },
    changes,
  };
}

function readBootstrap(name: string, bootstrap: FieldReader, context: LoadBalancerContext): Route {
  const read = (key: string): Metadata => ({
    ...context.bootstrapTemplate("Route").at("metadata").properties(key),
    ...bootstrap.properties(key),
  });
  return {
    host: bootstrap.text("host") ?? context.bootstrapHosts.get(name),
    labels: read("labels"),
    annotations: read("annotations"),
  };
}

/** One known host is enough, because the router's wildcard DNS record covers the other names in its domain. */
function chooseHosts(name: string, template: string | undefined, bootstrap: string | undefined, changes: string[]) {
  const known = bootstrap ?? template?.replaceAll("{id}", "bootstrap");
  const host = known ?? `${name}.apps.${PLACEHOLDER_DOMAIN}`;
  const hostTemplate = PREFIX + (template ?? host.replace(/\.|$/, "-{id}$&"));
  const bootstrapHost = PREFIX + host;
  changes.push(
    known === undefined
      ? `replace the placeholders ${hostTemplate} and ${bootstrapHost} with hosts in the router's domain that no other Route has, because the files do not show the hosts that OpenShift has generated`
      : `clients bootstrap from ${bootstrapHost}, and brokers advertise ${hostTemplate}, because the old Routes still hold their hosts`,
  );
  return { hostTemplate, bootstrapHost };
}

const isSourceRangeKey = (key: string): boolean => SOURCE_RANGE_ANNOTATIONS.includes(key);

/** If the Routes admit different networks, the annotations stay, so that a rule refuses the listener as a whole. */
function findSourceRanges(routes: readonly Route[], changes: string[]): string[] | undefined {
  const perRoute = routes.map(({ annotations }) =>
    Object.entries(annotations)
      .filter(([key]) => isSourceRangeKey(key))
      .map(([, value]) => value.trim().split(/\s+/).sort().join(" ")),
  );
  const [list, ...others] = new Set(perRoute.flat());
  if (!list || others.length > 0) return undefined;
  if (perRoute.some((lists) => lists.length === 0))
    changes.push("sourceRanges applies to all Routes, although only some of the old Routes have the annotation");
  const toRange = (text: string): string => (text.includes("/") ? text : `${text}/${ipVersion(text) === 6 ? 128 : 32}`);
  return list.split(" ").map(toRange);
}

/** All Routes of a stack have the same labels. */
function mergeLabels(routes: readonly Route[], changes: string[]): Metadata | undefined {
  const all = routes.flatMap(({ labels }) => Object.entries(labels));
  const merged = new Map(all);
  const lost = new Set(
    all
      .filter(
        ([key, value]) => merged.get(key) !== value || value.includes("{id}") || PLATFORM_LABEL_KEYS.includes(key),
      )
      .map(([key]) => key),
  );
  for (const key of lost) merged.delete(key);
  if (lost.size > 0)
    changes.push(
      `it lacks the labels ${[...lost].join(", ")}, which differ between Routes or which the stack sets itself`,
    );
  return merged.size > 0 ? Object.fromEntries(merged) : undefined;
}
