/** Rules for external access, which requires a distinct, reachable address for every broker. */

import { countBrokers, hasPools, listBrokerIds } from "../../../kafka/brokers/ids.ts";
import { NODE_PORT_RANGE } from "../../../kafka/listeners.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { listenerSettingPath } from "../../shared/settings/listenerPath.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";
import { listExternalAnnotations } from "../annotations.ts";
import type { ExternalListener } from "../externalListeners.ts";
import { externalBrokerPort } from "../listener.ts";
import { AWS_ANNOTATION_PREFIX } from "../providerAnnotations.ts";
import { ADDITIONAL_LISTENER_RULES } from "./additionalListeners.ts";
import { EXTERNAL_ANNOTATION_RULES } from "./annotations.ts";
import { GATEWAY_RULES } from "./gateway.ts";
import { accessPath, forEachExternalListener, whenEnabled } from "./helpers.ts";
import { EXTERNAL_HOST_RULES } from "./hosts.ts";
import { OPENSHIFT_ROUTE_RULES } from "./routes.ts";
import { isCidr, sourceRangeRemedy } from "./sourceRanges.ts";
import { EXTERNAL_TYPE_RULES } from "./types.ts";

function addressCountRemedy(listener: ExternalListener, replicas: number): string {
  const { type } = listener;
  const addresses = listener.addresses.brokers;
  if (type !== "loadBalancer")
    return `remove them and advertise a host with ${listenerSettingPath(listener, "hostTemplate")}, because type ${type} creates no load balancers`;
  const repeated = addresses.find((address, ordinal) => addresses.indexOf(address) !== ordinal);
  if (repeated !== undefined) return `give each broker a different address, and list ${repeated} only once`;
  return addresses.length < replicas
    ? `add an address for each broker from ordinal ${addresses.length} on`
    : `keep only the first ${replicas}; the address of the bootstrap load balancer belongs in ${listenerSettingPath(listener, "addresses", "bootstrap")}`;
}

/** This is only a warning, because the brokers work if their Services get the addresses first. */
function sharedBootstrapAddressFindings(listener: ExternalListener): RuleFinding[] {
  const { bootstrap, brokers } = listener.addresses;
  const ordinal = bootstrap === null ? -1 : brokers.indexOf(bootstrap);
  if (ordinal < 0) return [];
  const path = listenerSettingPath(listener, "addresses", "bootstrap");
  return [
    {
      message: "The bootstrap load balancer needs its own address, because it uses the same port as the brokers.",
      path,
      found: `${bootstrap}, which is also the address of broker ${ordinal}`,
      expected: "an address that no broker uses",
      remedy: `reserve another address, or set ${path}=null`,
      severity: "warning",
    },
  ];
}

function nodePortProblems(settings: Settings): RuleFinding[] {
  const { externalAccess } = settings;
  const { type, nodePorts } = externalAccess;
  if (type !== "nodePort") return [];
  const { first, bootstrap } = nodePorts;
  const remedy = `set ${accessPath("nodePorts.first")}=${NODE_PORT_RANGE.first + 92}`;
  const expected = `one port per broker, from ${NODE_PORT_RANGE.first} to ${NODE_PORT_RANGE.last}`;
  if (first === null) return [{ path: accessPath("nodePorts.first"), found: "null", expected, remedy }];
  const ports = listBrokerIds(settings).map((id) => externalBrokerPort(externalAccess, id));
  const used = hasPools(settings)
    ? `${ports.join(", ")} (${first} plus each broker's id)`
    : `${first} to ${ports.at(-1)}`;
  const isOutOfRange = (port: number) => port < NODE_PORT_RANGE.first || port > NODE_PORT_RANGE.last;
  const range: RuleFinding[] = ports.some(isOutOfRange)
    ? [{ path: accessPath("nodePorts.first"), found: used, expected, remedy }]
    : [];
  if (bootstrap === null || (!isOutOfRange(bootstrap) && !ports.includes(bootstrap))) return range;
  return [
    ...range,
    {
      path: accessPath("nodePorts.bootstrap"),
      found: `${bootstrap}, with brokers at ${used}`,
      expected: `a port from ${NODE_PORT_RANGE.first} to ${NODE_PORT_RANGE.last} that no broker uses`,
      remedy: "choose another port, or remove it to let Kubernetes choose",
    },
  ];
}

export const EXTERNAL_ACCESS_RULES: readonly SettingsRule[] = [
  ...EXTERNAL_HOST_RULES,
  {
    id: "external-node-port",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "You must specify the node ports, because brokers have to advertise them. They must be within the node port range of Kubernetes.",
    check: whenEnabled(nodePortProblems),
  },
  {
    id: "external-addresses",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "If you list addresses for the brokers' load balancers, the list must contain exactly one unique address per broker.",
    check: forEachExternalListener((listener, settings) => {
      // The rule `pool-unsupported` reports the addresses of brokers in a stack with pools.
      if (hasPools(settings)) return [];
      const replicas = countBrokers(settings);
      const { addresses, type } = listener;
      const found = addresses.brokers.length;
      const different = new Set(addresses.brokers).size;
      if (found === 0 || (found === replicas && type === "loadBalancer" && different === found))
        return sharedBootstrapAddressFindings(listener);
      return [
        {
          path: listenerSettingPath(listener, "addresses", "brokers"),
          found: `${found} for ${replicas} brokers of type ${type}${different < found ? `, but only ${different} different` : ""}`,
          expected: "one unique address per broker with type loadBalancer, or none",
          remedy: addressCountRemedy(listener, replicas),
        },
      ];
    }),
  },
  {
    id: "external-addresses-on-aws",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "On AWS, you should request fixed addresses with an annotation, because AWS load balancers reject or ignore the `addresses` setting.",
    check: forEachExternalListener((listener) => {
      const { type, addresses } = listener;
      const keys = listExternalAnnotations(listener).flatMap(({ annotations }) => Object.keys(annotations));
      const awsKey = keys.find((key) => key.startsWith(AWS_ANNOTATION_PREFIX));
      if (type !== "loadBalancer" || awsKey === undefined) return [];
      if (addresses.bootstrap === null && addresses.brokers.length === 0) return [];
      return [
        {
          path: listenerSettingPath(listener, "addresses"),
          found: `requested addresses, with the annotation ${awsKey}`,
          expected:
            "none on AWS, where cloud-provider-aws rejects them and the AWS Load Balancer Controller ignores them",
          remedy: `remove them, advertise names with ${listenerSettingPath(listener, "hostTemplate")}, and request Elastic IPs with ${AWS_ANNOTATION_PREFIX}eip-allocations in ${listenerSettingPath(listener, "brokerAnnotations")}`,
        },
      ];
    }),
  },
  {
    id: "external-source-range",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Source ranges must be CIDR blocks. With node ports, you must also enable network policies and set `trafficPolicy: Local`, because nothing else enforces the ranges.",
    check: forEachExternalListener((listener, { security: { networkPolicies } }) => {
      const { sourceRanges, type, trafficPolicy } = listener;
      // The rule gateway-hides-clients covers the case of a gateway. OpenShift's routers enforce the ranges.
      const isEnforced = type !== "nodePort" || (networkPolicies && trafficPolicy === "Local");
      return sourceRanges
        .filter((range) => !isEnforced || !isCidr(range))
        .map((range) => ({
          path: listenerSettingPath(listener, "sourceRanges"),
          found: `${JSON.stringify(range)} with type ${type}${isEnforced ? "" : ", where nothing enforces it"}`,
          expected: 'a network such as "203.0.113.0/24"',
          remedy: isEnforced
            ? (sourceRangeRemedy(listener, sourceRanges) ?? "write it as address/bits")
            : `use a firewall, or set security.networkPolicies=true and ${listenerSettingPath(listener, "trafficPolicy")}=Local`,
        }));
    }),
  },
  {
    id: "external-node-port-local",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "With node ports, `trafficPolicy` should be `Cluster`. With `Local`, a broker is reachable only through its own Kubernetes node, so you would need a load balancer that routes to that node.",
    check: whenEnabled(({ externalAccess: { type, trafficPolicy, sourceRanges } }) =>
      type === "nodePort" && trafficPolicy === "Local"
        ? [
            {
              path: accessPath("trafficPolicy"),
              found: "Local, with type nodePort",
              expected: "Cluster, or a load balancer that checks each port on each node",
              remedy: `${sourceRanges.length > 0 ? `enforce ${accessPath("sourceRanges")} with a firewall instead, and ` : ""}set ${accessPath("trafficPolicy")}=Cluster, or allow this rule if you have such a load balancer`,
            },
          ]
        : [],
    ),
  },
  {
    id: "external-access-open",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "External access without authentication should be limited to known networks.",
    check: forEachExternalListener((listener, { security: { mode } }) =>
      mode === "plaintext" && listener.sourceRanges.length === 0
        ? [
            {
              path: listenerSettingPath(listener, "sourceRanges"),
              found: "none, with security.mode plaintext",
              expected: "the networks of the clients",
              remedy: `set ${listenerSettingPath(listener, "sourceRanges")}, or ${listener.name === undefined ? `turn ${accessPath("enabled")} off` : `remove ${listenerSettingPath(listener)}`}`,
            },
          ]
        : [],
    ),
  },
  ...EXTERNAL_ANNOTATION_RULES,
  ...EXTERNAL_TYPE_RULES,
  ...GATEWAY_RULES,
  ...OPENSHIFT_ROUTE_RULES,
  ...ADDITIONAL_LISTENER_RULES,
];
