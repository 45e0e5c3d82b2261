/** Rules for the hosts that brokers advertise, and for the addresses of their load balancers. */

import { hasPools } from "../../../kafka/brokers/ids.ts";
import { ipVersion } from "../../../kafka/values/ipVersion.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { listenerPathSegments, listenerSettingPath } from "../../shared/settings/listenerPath.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";
import type { ExternalListener } from "../externalListeners.ts";
import { extractHost, HOST_KEYS, type HostKey, isValidHost, withIdPlaceholder } from "../hosts.ts";
import { externalBrokerPort, hasBrokerIdPlaceholder, isRoutedByHost } from "../listener.ts";
import { accessPath, forEachExternalListener, setTextRemedy } from "./helpers.ts";
import { correctPlaceholders, findForeignPlaceholder } from "./placeholders.ts";

/** Matches the domains that RFC 2606 reserves for examples. */
const EXAMPLE_DOMAIN = /(?:^|\.)example(?:\.(?:com|net|org))?$/i;

/** Continues a remedy with the setting for a port that was written behind a host, unless that port is already in use. */
function portRemedy(listener: ExternalListener, port: number | undefined, isBroker: boolean): string {
  const isBootstrapNodePort = listener.type === "nodePort" && !isBroker;
  const current = isBootstrapNodePort ? listener.nodePorts.bootstrap : externalBrokerPort(listener, 0);
  if (port === undefined || port === current) return "";
  const keys = listener.type === "nodePort" ? ["nodePorts", isBroker ? "first" : "bootstrap"] : ["advertisedPort"];
  return `, and set ${listenerSettingPath(listener, ...keys)}=${port}`;
}

/** Returns the valid value that was probably meant, or undefined if there is none. */
function correctHost(key: HostKey, host: string, { type }: ExternalListener): string | undefined {
  const name = host.replaceAll("_", "-");
  if (key !== "hostTemplate") {
    const single = name.replace(/^[^.]*(?:\{id\}|\*)[^.]*/, "bootstrap");
    return isValidHost(key, single) ? single : undefined;
  }
  const template = name.replace(/^\*/, "b{id}").replace("*", "{id}");
  if (!isValidHost(key, template)) return undefined;
  const isComplete = type === "nodePort" || hasBrokerIdPlaceholder(template) || ipVersion(template) !== 0;
  return isComplete ? template : withIdPlaceholder(template);
}

function invalidHostFindings(listener: ExternalListener, { names }: Settings): RuleFinding[] {
  return HOST_KEYS.flatMap((key) => {
    const text = listener[key];
    if (text === null || isValidHost(key, text)) return [];
    const placeholders = correctPlaceholders(text, { brokers: names.brokers, hasHost: false, isName: true });
    const translated = placeholders?.corrected ?? text;
    // A list of bootstrap servers is reduced to its first entry.
    const { host, port } = extractHost(translated.split(",")[0] ?? "");
    const corrected = correctHost(key, host, listener);
    const finding = {
      path: listenerSettingPath(listener, key),
      found: JSON.stringify(text),
      expected: "a DNS name or an IPv4 address",
    };
    if (corrected === undefined) {
      const unknown = findForeignPlaceholder(translated);
      const remedy =
        unknown === undefined
          ? "write a name whose parts have at most 63 letters, digits and hyphens, and are separated by dots"
          : `replace ${unknown} with ${key === "hostTemplate" ? "{id} for the broker's id, or with " : ""}the text that it stands for`;
      return [{ ...finding, remedy }];
    }
    const remedy =
      setTextRemedy([...listenerPathSegments(listener), key], corrected) +
      portRemedy(listener, port, key === "hostTemplate");
    if (key !== "hostTemplate" || placeholders === undefined) return [{ ...finding, remedy }];
    const message = `The host template supports {id}, but not ${placeholders.unknown}, so write ${corrected}.`;
    return [{ ...finding, message, remedy }];
  });
}

/** Only `externalAccess` can advertise addresses instead of a template, or use node ports. */
function sharedHostRemedy(listener: ExternalListener, host: string): string {
  const path = listenerSettingPath(listener, "hostTemplate");
  if (ipVersion(host) === 0) return `set ${path}=${withIdPlaceholder(host)}`;
  const addresses = listenerSettingPath(listener, "addresses", "brokers");
  return listener.name === undefined
    ? `remove it and list one address per broker in ${addresses}, or set ${accessPath("type")}=nodePort if this is the address of a Kubernetes node`
    : `set ${path}=kafka-{id}.<domain>, and list one address per broker in ${addresses}`;
}

function sharedHostFindings(listener: ExternalListener): RuleFinding[] {
  const { hostTemplate, type } = listener;
  if (hostTemplate === null || type === "nodePort" || hasBrokerIdPlaceholder(hostTemplate)) return [];
  // The remedy of `external-host-invalid` also adds the placeholder.
  if (!isValidHost("hostTemplate", hostTemplate)) return [];
  return [
    {
      path: listenerSettingPath(listener, "hostTemplate"),
      found: JSON.stringify(hostTemplate),
      expected: "a template with {id}, which is replaced with the broker's id",
      remedy: sharedHostRemedy(listener, hostTemplate),
    },
  ];
}

function invalidAddressFindings(listener: ExternalListener): RuleFinding[] {
  if (listener.type !== "loadBalancer") return [];
  const { bootstrap, brokers } = listener.addresses;
  const settings = [
    { key: "bootstrap", texts: bootstrap === null ? [] : [bootstrap], hostKey: "bootstrapHost" },
    { key: "brokers", texts: brokers, hostKey: "hostTemplate" },
  ];
  return settings.flatMap(({ key, texts, hostKey }) => {
    const invalid = texts.filter((text) => ipVersion(text) === 0);
    if (invalid.length === 0) return [];
    const path = listenerSettingPath(listener, "addresses", key);
    const bare = texts.map(extractHost);
    const hosts = bare.map(({ host }) => host).join(",");
    const port = bare.find((address) => address.port !== undefined)?.port;
    // Kubernetes accepts any text as a requested address, and some providers ignore it. Only brokers that advertise
    // something other than a host are certain to be unreachable.
    const isUnreachable =
      key === "brokers" &&
      listener.hostTemplate === null &&
      invalid.some((text) => !isValidHost("bootstrapHost", text));
    return [
      {
        path,
        found: invalid.map((text) => JSON.stringify(text)).join(", "),
        expected: "an IP address without a prefix length, a port or a scheme",
        remedy: bare.every(({ host }) => ipVersion(host) !== 0)
          ? `set ${path}=${key === "brokers" ? `[${hosts}]` : hosts}${portRemedy(listener, port, true)}`
          : `write the IP address itself; a DNS name belongs in ${listenerSettingPath(listener, hostKey)}, and the name or id of a reserved address in an annotation`,
        ...(isUnreachable ? {} : { severity: "warning" as const }),
      },
    ];
  });
}

function missingHostFindings(listener: ExternalListener, settings: Settings): RuleFinding[] {
  // The start script fills in a broker's address only for `externalAccess`.
  const canAdvertiseAddresses = listener.name === undefined;
  if (listener.hostTemplate !== null || (canAdvertiseAddresses && listener.addresses.brokers.length > 0)) return [];
  const path = listenerSettingPath(listener, "hostTemplate");
  const orAddresses = `, or reserve addresses and list them in ${accessPath("addresses.brokers")}`;
  return [
    {
      path,
      found: canAdvertiseAddresses ? "null" : "none",
      expected: "a host with {id} for the broker's id",
      remedy: `set ${path}=kafka-{id}.<domain>${canAdvertiseAddresses && !hasPools(settings) && !isRoutedByHost(listener) ? orAddresses : ""}`,
    },
  ];
}

export const EXTERNAL_HOST_RULES: readonly SettingsRule[] = [
  {
    id: "external-host-missing",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "You must specify the external host that each broker advertises, because the address of its load balancer is not known until after the broker has started.",
    check: forEachExternalListener(missingHostFindings),
  },
  {
    id: "external-host-shared",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Behind load balancers, a gateway or OpenShift Routes, `hostTemplate` must contain `{id}`. All brokers advertise the same port, so each broker needs a different host.",
    check: forEachExternalListener(sharedHostFindings),
  },
  {
    id: "external-host-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Advertised hosts must be DNS names or IP addresses, without a port.",
    check: forEachExternalListener(invalidHostFindings),
  },
  {
    id: "external-host-example",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "Advertised hosts should be in your own domain, because example.com and similar domains are reserved for documentation.",
    check: forEachExternalListener((listener) =>
      EXAMPLE_DOMAIN.test(listener.hostTemplate ?? "")
        ? [
            {
              path: listenerSettingPath(listener, "hostTemplate"),
              found: JSON.stringify(listener.hostTemplate),
              expected: "a host in your own domain",
              remedy: `set ${listenerSettingPath(listener, "hostTemplate")} and ${listenerSettingPath(listener, "bootstrapHost")}, and point their DNS records to the Services`,
            },
          ]
        : [],
    ),
  },
  {
    id: "external-address-invalid",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "The addresses of load balancers must be plain IP addresses, because the platform requests and advertises them exactly as you write them.",
    check: forEachExternalListener(invalidAddressFindings),
  },
];
