/**
 * Rules for access through a gateway, which routes by the host name in the TLS handshake and connects to brokers from
 * its own addresses.
 */
import { isIP } from "node:net";
import { ALWAYS_ERROR, type SettingsRule } from "../rule.ts";
import type { Settings } from "../settings.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import { allExternalHosts, usesGateway } from "./listener.ts";

const path = (key: string): string => `externalAccess.${key}`;

const withGateway = (check: (settings: Settings) => RuleFinding[]) => (settings: Settings) =>
  usesGateway(settings.externalAccess) ? check(settings) : [];

function hostProblems({ externalAccess, kafka }: Settings): RuleFinding[] {
  const all = allExternalHosts(externalAccess, kafka.replicas).map((host) => host.toLowerCase());
  const examples = { hostTemplate: "b{id}.kafka", bootstrapHost: "bootstrap.kafka", sharedHost: "kafka" };
  return (["hostTemplate", "bootstrapHost", "sharedHost"] as const).flatMap((key) => {
    const host = externalAccess[key];
    if (host === null && key === "sharedHost") return [];
    const finding = {
      path: path(key),
      found: JSON.stringify(host),
      remedy: `set ${path(key)}=${examples[key]}.<domain>`,
    };
    if (host === null || !host.includes(".") || isIP(host.replaceAll("{id}", "0")) !== 0)
      return [{ ...finding, expected: "a DNS name with a dot: clients send no other in the TLS handshake" }];
    const isTaken = key !== "hostTemplate" && all.filter((other) => other === host.toLowerCase()).length > 1;
    return isTaken ? [{ ...finding, expected: "a name of its own: a gateway has one route for each name" }] : [];
  });
}

export const GATEWAY_RULES: readonly SettingsRule[] = [
  {
    id: "gateway-missing",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Type gateway names the Gateway that its routes attach to.",
    check: withGateway(({ externalAccess: { gateway } }) =>
      gateway === null
        ? [
            {
              path: path("gateway"),
              found: "none",
              expected: "the Gateway that routes attach to",
              remedy: `set ${path("gateway.name")}=<its name>`,
            },
          ]
        : [],
    ),
  },
  {
    id: "gateway-without-tls",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A gateway needs scram-tls: it tells brokers apart by the name in the TLS handshake.",
    check: withGateway(({ security: { mode } }) =>
      mode === "scram-tls"
        ? []
        : [
            {
              path: "security.mode",
              found: mode,
              expected: "scram-tls: a gateway tells brokers apart by the name in the TLS handshake",
              remedy: `set security.mode=scram-tls, or use load balancers without ${path("gateway")}`,
            },
          ],
    ),
  },
  {
    id: "gateway-host-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Behind a gateway the brokers and the bootstrap address each have a DNS name of their own.",
    check: withGateway(hostProblems),
  },
  {
    id: "gateway-with-node-ports",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A gateway has one port for all brokers, while with node ports each broker advertises another.",
    check: withGateway(({ externalAccess: { type } }) =>
      type === "nodePort"
        ? [
            {
              path: path("type"),
              found: `nodePort, with ${path("gateway")}`,
              expected: "gateway or loadBalancer, where all brokers advertise the same port",
              remedy: `set ${path("type")}=gateway, or leave out ${path("gateway")}`,
            },
          ]
        : [],
    ),
  },
  {
    id: "gateway-hides-clients",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary: "Source ranges don't limit clients that come through a gateway: brokers see the gateway's address.",
    check: withGateway(({ externalAccess: { sourceRanges, type } }) =>
      sourceRanges.length === 0
        ? []
        : [
            {
              path: path("sourceRanges"),
              found: sourceRanges.join(", "),
              expected: "none: brokers see the gateway's address",
              remedy: `limit clients at the Gateway; then ${type === "gateway" ? "leave the ranges out" : "allow this rule until the load balancers are gone"}`,
            },
          ],
    ),
  },
  {
    id: "gateway-kept-out",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Network policies that admit source ranges alone have to admit the gateway's pods too.",
    check: withGateway(({ externalAccess: { type, gateway, sourceRanges, trafficPolicy }, security }) => {
      const limited = security.networkPolicies && trafficPolicy === "Local" && sourceRanges.length > 0;
      return limited && type === "loadBalancer" && gateway?.podNamespace === undefined
        ? [
            {
              path: path("gateway.podNamespace"),
              found: `none, while network policies admit ${path("sourceRanges")} alone`,
              expected: "the namespace of the gateway's pods",
              remedy: `set ${path("gateway.podNamespace")}=<that namespace>, or ${path("trafficPolicy")}=Cluster`,
            },
          ]
        : [];
    }),
  },
];
