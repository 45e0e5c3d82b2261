/**
 * Converts a release's `listeners.extraListeners` to internal listeners, because they advertise the names of the pods.
 * So does its client listener, which is converted too if it requires client certificates.
 */
import { PLATFORM_CLIENT_CA } from "../../../kafka/access/certificatePrincipals.ts";
import { assertListenerCount, importAdditionalListeners, type SourceListener } from "../additionalListeners.ts";
import type { FieldReader } from "../fields.ts";
import { SKIP_REASONS } from "../skipReasons.ts";
import type { ListenerSection, OptionalSetting } from "../source.ts";
import type { Chart } from "./chart.ts";

/** With one of these values, an entry no longer shows the listener's port, host or protocol. */
const OVERRIDES = ["overrideListeners", "advertisedListeners", "securityProtocolMap"];

const CLIENT_PORT = 9092;

/** The values show neither the certificates nor their CA, so the stack's own CA takes its place. */
const WITH_CERTIFICATES = {
  settings: { clientCa: PLATFORM_CLIENT_CA },
  changes: [
    "it accepts only certificates from the stack's own CA, so give each application a user with certificate: true; to keep the old certificates instead, add their CA to certificates.clients.companyCas, make it the listener's clientCa, and give the users certificateSubjects",
  ],
};

/** @param otherPorts ports that the stack uses in addition to its default ports */
export function convertExtraListeners(
  chart: Chart,
  otherPorts: readonly number[],
): { optionalSettings: OptionalSetting[]; listenerSections: ListenerSection[] } {
  const listeners = chart.values.field("listeners");
  const nameOf = (key: string): string => listeners.field(key).peek("name") ?? key;
  const isOverridden = OVERRIDES.some((key) => !listeners.field(key).isEmpty);
  const extra = isOverridden ? [] : readExtraListeners(chart);
  const client = isOverridden ? [] : readClientListener(chart);
  const optionalSettings = importAdditionalListeners([...extra, ...client], otherPorts);
  return {
    optionalSettings,
    listenerSections: [
      { name: nameOf("client"), path: ["listeners", "client"] },
      ...(chart.values.field("externalAccess").flag("enabled")
        ? [{ name: nameOf("external"), path: ["externalAccess"] }]
        : []),
      ...optionalSettings.map(({ path }, index) => ({ name: extra[index]?.name ?? nameOf("client"), path })),
    ],
  };
}

/** The stack's client listener takes only passwords, so clients with certificates need another listener. */
function readClientListener({ values, isLegacy }: Chart): SourceListener[] {
  const client = values.field("listeners.client");
  const requiresCertificates = isLegacy
    ? values.field("auth").peek("clientProtocol")?.toLowerCase() === "mtls"
    : client.peek("protocol")?.toUpperCase() === "SSL" && readClientAuth(client, values) === "required";
  if (!requiresCertificates) return [];
  if (!isLegacy) client.text("sslClientAuth");
  const source = isLegacy ? "auth.clientProtocol" : client.path;
  return [{ source, name: "mtls", type: "internal", port: CLIENT_PORT, ...WITH_CERTIFICATES }];
}

/** Returns the `ssl.client.auth` of a listener with the protocol SSL. Kafka ignores the chart-wide value for SASL_SSL. */
const readClientAuth = (listener: FieldReader, values: FieldReader): string =>
  (listener.peek("sslClientAuth") || (values.field("tls").peek("sslClientAuth") ?? "required")).toLowerCase();

function readExtraListeners({ values, notes }: Chart): SourceListener[] {
  const listeners = values.field("listeners");
  const list = listeners.field("extraListeners");
  if (!list.isList) return [];
  const converted = listeners.list("extraListeners").flatMap((entry, index): SourceListener[] => {
    const name = entry.text("name") ?? "";
    const source = `${list.path}[${name || index}]`;
    const port = entry.count("containerPort");
    const why = findObstacle(entry, values);
    if (why !== undefined || port === undefined) {
      notes.push(`${source}: ${why ?? "it has no containerPort"}`);
      return [];
    }
    const unknown = entry.unreadLeaves().filter(({ isEmpty }) => !isEmpty);
    if (unknown.length > 0)
      notes.push(`${unknown.map(({ path }) => path).join(", ")}: the chart ignores these keys of a listener`);
    const takesCertificates = entry.peek("protocol")?.toUpperCase() === "SSL";
    return [{ source, name, type: "internal", port, ...(takesCertificates ? WITH_CERTIFICATES : {}) }];
  });
  list.markAsRead();
  assertListenerCount(converted.length, list.path);
  return converted;
}

function findObstacle(entry: FieldReader, values: FieldReader): string | undefined {
  const [protocol, clientAuth = ""] = [entry.text("protocol")?.toUpperCase(), entry.text("sslClientAuth")];
  if (protocol === "SSL")
    return readClientAuth(entry, values) === "required"
      ? undefined
      : `it has no SASL, and sslClientAuth is not required; ${SKIP_REASONS.anonymous}`;
  if (protocol === "PLAINTEXT")
    return `the values do not show who may connect without a login; ${SKIP_REASONS.anonymous}`;
  if (protocol !== "SASL_SSL")
    return "only a listener with the protocol SASL_SSL or SSL becomes an entry of listeners.additional";
  if (["required", "requested"].includes(clientAuth.toLowerCase()))
    return "a listener of the stack takes either passwords or client certificates (clientCa), but not both";
  return undefined;
}
