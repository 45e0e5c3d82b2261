/**
 * Rules for access through a gateway, which routes by the host name in the TLS handshake and connects to brokers from
 * its own addresses.
 */

import { isIP } from "node:net";
import { listBrokerIds } from "../../../kafka/brokers/ids.ts";
import { ALWAYS_ERROR, type SettingsRule } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";
import { HOST_KEYS, isValidHost } from "../hosts.ts";
import { allExternalHosts, usesGateway } from "../listener.ts";
import { accessPath } from "./helpers.ts";

const withGateway = (check: (settings: Settings) => RuleFinding[]) => (settings: Settings) =>
  // The rule `listener-setting-wrong-type` refuses a gateway together with OpenShift Routes.
  usesGateway(settings.externalAccess) && settings.externalAccess.type !== "route" ? check(settings) : [];

/** @param proxy what selects a broker by its host, such as "a gateway" */
export function routedHostFindings(settings: Settings, proxy: string): RuleFinding[] {
  const { externalAccess } = settings;
  const all = allExternalHosts(externalAccess, listBrokerIds(settings)).map((host) => host.toLowerCase());
  const examples = { hostTemplate: "b{id}.kafka", bootstrapHost: "bootstrap.kafka", sharedHost: "kafka" };
  return HOST_KEYS.flatMap((key) => {
    const host = externalAccess[key];
    if (host === null && key === "sharedHost") return [];
    // The rule `external-host-invalid` reports a value that is not a host at all.
    if (host !== null && !isValidHost(key, host)) return [];
    const finding = {
      path: accessPath(key),
      found: JSON.stringify(host),
      remedy: `set ${accessPath(key)}=${examples[key]}.<domain>`,
    };
    if (host === null || !host.includes(".") || isIP(host.replaceAll("{id}", "0")) !== 0)
      return [
        { ...finding, expected: "a DNS name with a dot, because clients send only such names in the TLS handshake" },
      ];
    const isTaken = key !== "hostTemplate" && all.filter((other) => other === host.toLowerCase()).length > 1;
    return isTaken ? [{ ...finding, expected: `a unique name, because ${proxy} has one route per name` }] : [];
  });
}

export const GATEWAY_RULES: readonly SettingsRule[] = [
  {
    id: "gateway-missing",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "With the type `gateway`, you must specify the Gateway that the routes attach to.",
    check: withGateway(({ externalAccess: { gateway } }) =>
      gateway === null
        ? [
            {
              path: accessPath("gateway"),
              found: "none",
              expected: "the name of a Gateway",
              remedy: `set ${accessPath("gateway.name")}=<its name>`,
            },
          ]
        : [],
    ),
  },
  {
    id: "gateway-without-tls",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "To use a gateway, the security mode must be `scram-tls`, because the gateway selects a broker by the host name in the TLS handshake.",
    check: withGateway(({ security: { mode } }) =>
      mode === "scram-tls"
        ? []
        : [
            {
              path: "security.mode",
              found: mode,
              expected: "scram-tls",
              remedy: `set security.mode=scram-tls, or use load balancers without ${accessPath("gateway")}`,
            },
          ],
    ),
  },
  {
    id: "gateway-host-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Behind a gateway, each broker and the bootstrap address must have a different DNS name, because the gateway routes connections by host name.",
    check: withGateway((settings) => routedHostFindings(settings, "a gateway")),
  },
  {
    id: "gateway-with-node-ports",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A gateway must not be combined with node ports, because the gateway has one port for all brokers, while each broker advertises a different node port.",
    check: withGateway(({ externalAccess: { type } }) =>
      type === "nodePort"
        ? [
            {
              path: accessPath("type"),
              found: `nodePort, with ${accessPath("gateway")}`,
              expected: "gateway or loadBalancer, where all brokers advertise the same port",
              remedy: `set ${accessPath("type")}=gateway, or remove ${accessPath("gateway")}`,
            },
          ]
        : [],
    ),
  },
  {
    id: "gateway-hides-clients",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "You must not rely on source ranges to restrict clients that connect through a gateway, because brokers see only the gateway's address.",
    check: withGateway(({ externalAccess: { sourceRanges, type } }) =>
      sourceRanges.length === 0
        ? []
        : [
            {
              path: accessPath("sourceRanges"),
              found: sourceRanges.join(", "),
              expected: "no source ranges",
              remedy: `restrict clients at the Gateway; then ${type === "gateway" ? "remove the ranges" : "allow this rule until the load balancers are removed"}`,
            },
          ],
    ),
  },
  {
    id: "gateway-kept-out",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "If the network policies admit only clients in `sourceRanges`, you must set `gateway.podNamespace`, so that the gateway's pods can also reach the brokers.",
    check: withGateway(({ externalAccess: { type, gateway, sourceRanges, trafficPolicy }, security }) => {
      const limited = security.networkPolicies && trafficPolicy === "Local" && sourceRanges.length > 0;
      return limited && type === "loadBalancer" && gateway?.podNamespace === undefined
        ? [
            {
              path: accessPath("gateway.podNamespace"),
              found: `none, while network policies admit only ${accessPath("sourceRanges")}`,
              expected: "the namespace of the gateway's pods",
              remedy: `set ${accessPath("gateway.podNamespace")}=<that namespace>, or ${accessPath("trafficPolicy")}=Cluster`,
            },
          ]
        : [];
    }),
  },
];
