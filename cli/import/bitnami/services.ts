/** Converts a release's Services, metrics and network policy to stack settings. */
import { isJsonObject, type JsonObject } from "../../../components/shared/settings/path.ts";
import type { FieldReader } from "../fields.ts";
import { findHostTemplate } from "../hostTemplate.ts";
import { importEntries, importValue } from "../podSettings.ts";
import { SKIP_REASONS } from "../skipReasons.ts";
import type { ListenerSection, OptionalSetting } from "../source.ts";
import { type Chart, plainText, sectionAt } from "./chart.ts";
import { hasChartDefault } from "./defaults.ts";
import { convertExtraListeners } from "./extraListeners.ts";
import type { Pool } from "./pools.ts";

const EXTERNAL_TYPES: Readonly<Record<string, string>> = { LoadBalancer: "loadBalancer", NodePort: "nodePort" };
/** Network policies are enabled by default since this version. */
const FIRST_POLICY_MAJOR = 28;

const importUnlessDefault = (field: FieldReader, path: readonly string[]): OptionalSetting[] =>
  hasChartDefault(field) ? [] : importValue(field, path);

export function convertBitnamiServices(
  chart: Chart,
  pools: readonly Pool[],
): { optionalSettings: OptionalSetting[]; listenerSections: ListenerSection[] } {
  const { values } = chart;
  const clientPorts = ["service.port", "service.ports.client"].flatMap((path) =>
    importUnlessDefault(values.field(path), ["listeners", "client", "port"]),
  );
  const extra = convertExtraListeners(
    chart,
    clientPorts.map(({ value }) => Number(value)),
  );
  const optionalSettings = [
    ...importUnlessDefault(values.field("clusterDomain"), ["namespace", "clusterDomain"]),
    ...importEntries(values.field("commonLabels"), "mapping", ["labels"]),
    ...clientPorts,
    ...extra.optionalSettings,
    ...readExternalAccess(chart, pools),
    ...readMetrics(chart),
    ...readNetworkPolicy(chart),
  ];
  return { optionalSettings, listenerSections: extra.listenerSections };
}

/**
 * The section is written but stays disabled. The release still uses the addresses, and a deployment would otherwise take
 * over its DNS records or fail on its node ports.
 */
function readExternalAccess(
  { values, isLegacy, changes, unusedSections }: Chart,
  pools: readonly Pool[],
): OptionalSetting[] {
  const section = values.at("externalAccess");
  if (!section.flag("enabled")) {
    unusedSections.set("externalAccess", "externalAccess.enabled is not true");
    return [];
  }
  const brokers = pools.filter(({ roles }) => roles.includes("broker"));
  const service = sectionAt(section, isLegacy ? "service" : `${brokers[0]?.values.path}.service`);
  const type = Object.entries(EXTERNAL_TYPES).find(([name]) => name === (service.peek("type") ?? "LoadBalancer"))?.[1];
  if (type === undefined) {
    changes.push("no external access; for brokers behind an ingress, use externalAccess with the type gateway");
    return [];
  }
  service.text("type");
  changes.push(
    "externalAccess is disabled, because the release still uses its addresses; give the stack its own hosts and ports, and set externalAccess.enabled to true",
  );
  const at = (...path: string[]) => ["externalAccess", ...path];
  const own: JsonObject = type === "nodePort" ? readNodePorts(service) : readHostTemplate(service);
  return [
    ...Object.entries({ enabled: false, type, ...own }).map(([key, value]) => ({
      source: service.path,
      path: at(key),
      value,
    })),
    ...importEntries(service.field("annotations"), "mapping", at("annotations")),
    ...(isLegacy ? [] : readExternalCertificate(values)),
    ...(type === "nodePort"
      ? []
      : [
          ...["port", "ports.external"].flatMap((path) =>
            service.field(path).value === 9094n ? [] : importValue(service.field(path), at("advertisedPort")),
          ),
          ...importValue(service.field("loadBalancerSourceRanges"), at("sourceRanges")),
          ...importValue(service.field("loadBalancerClass"), at("loadBalancerClass")),
          // The release's main Service also has the external port, so its load balancer is the bootstrap address.
          ...(values.field("service").peek("type") === "LoadBalancer"
            ? [
                ...importEntries(values.field("service.annotations"), "mapping", at("bootstrapAnnotations")),
                ...importValue(values.field("service.loadBalancerIP"), at("addresses", "bootstrap")),
              ]
            : []),
          // Each pool has its own lists, so the lists of one pool do not cover the brokers of two.
          ...(brokers.length > 1
            ? []
            : [
                ...importValue(service.field("loadBalancerIPs"), at("addresses", "brokers")),
                ...importValue(service.field("loadBalancerAnnotations"), at("brokerAnnotations")),
              ]),
        ]),
  ];
}

/** The chart presents one certificate on all listeners. A stack can present it to external clients, unless it is a JKS. */
function readExternalCertificate(values: FieldReader): OptionalSetting[] {
  const tls = values.field("tls");
  const hasTls = /SSL$/i.test(values.field("listeners.external").peek("protocol") ?? "");
  const secret = hasTls && tls.peek("type")?.toUpperCase() === "PEM" ? plainText(tls, "existingSecret") : undefined;
  if (secret === undefined) return [];
  tls.text("type");
  return [
    {
      source: "tls.existingSecret",
      path: ["externalAccess", "certificate"],
      value: { secret },
      changes: [
        `only the external listener presents the certificate of the Secret ${secret}; create that Secret in the stack's namespace, with a tls.crt for all of the stack's hosts and an unencrypted tls.key`,
      ],
    },
  ];
}

/** Returns the template if the names differ only in a number that counts from 0. */
function readHostTemplate(service: FieldReader): JsonObject {
  const field = service.field("loadBalancerNames");
  const names: readonly unknown[] = Array.isArray(field.value) ? field.value : [];
  const hostTemplate = findHostTemplate(names.map((host, id) => ({ id, host })));
  if (hostTemplate === undefined) return {};
  field.markAsRead();
  return { hostTemplate };
}

/** A stack's brokers have consecutive node ports. */
function readNodePorts(service: FieldReader): JsonObject {
  const field = service.field("nodePorts");
  const ports = Array.isArray(field.value)
    ? field.value.map((port) => (isJsonObject(port) ? Number.NaN : Number(port)))
    : [];
  const [first] = ports;
  const isConsecutive = first !== undefined && ports.every((port, index) => port === first + index);
  if (isConsecutive) field.markAsRead();
  const domain = plainText(service, "domain");
  return {
    ...(isConsecutive ? { nodePorts: { first } } : {}),
    ...(domain === undefined ? {} : { hostTemplate: domain }),
  };
}

function readMetrics({ values, changes, unusedSections }: Chart): OptionalSetting[] {
  const metrics = values.at("metrics");
  if (!["jmx", "kafka"].map((exporter) => metrics.at(exporter).flag("enabled")).includes(true)) {
    unusedSections.set(
      "metrics",
      "neither metrics.jmx.enabled nor metrics.kafka.enabled is true; use monitoring.enabled for metrics",
    );
    return [];
  }
  changes.push("metrics have other names, so use the dashboards and alerts that monitoring.enabled creates");
  const monitor = metrics.at("serviceMonitor");
  const setting = (key: string, value: boolean) => ({ source: "metrics", path: ["monitoring", key], value });
  if (!monitor.flag("enabled")) return [setting("enabled", true), setting("operator", false)];
  return [
    setting("enabled", true),
    ...importValue(monitor.field("interval"), ["monitoring", "interval"]),
    ...importEntries(monitor.field("labels"), "mapping", ["monitoring", "labels"]),
  ];
}

/** With `allowExternal`, which is the default, the chart's policy admits every client. */
function readNetworkPolicy({ values, major, isLegacy, notes, changes }: Chart): OptionalSetting[] {
  const policy = values.at("networkPolicy");
  const isEnabled = policy.flag("enabled") ?? (major === undefined ? !isLegacy : major >= FIRST_POLICY_MAJOR);
  if (!isEnabled) return [];
  if (policy.flag("allowExternal") !== false) {
    if (policy.field("enabled").isPresent)
      notes.push(`networkPolicy.enabled: the chart's policy admits every client, but ${SKIP_REASONS.networkPolicies}`);
    return [];
  }
  changes.push(
    "network policies admit the namespaces in clients.namespaces, instead of pods with the chart's client label",
  );
  return [{ source: "networkPolicy", path: ["security", "networkPolicies"], value: true }];
}
