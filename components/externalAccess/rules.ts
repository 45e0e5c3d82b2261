/** Rules for external access, which requires a distinct, reachable address for every broker. */
import { isIP } from "node:net";
import { firstNodeId } from "../../kafka/quorum.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../rule.ts";
import type { Settings } from "../settings.ts";
import { formatSettingPath } from "../shared/settings/path.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import { listExternalAnnotations } from "./annotations.ts";
import { GATEWAY_RULES } from "./gatewayRules.ts";
import { externalBrokerHost, externalBrokerPort, hasBrokerIdPlaceholder } from "./listener.ts";

/** The default node port range of Kubernetes. */
const NODE_PORT_RANGE = { first: 30_000, last: 32_767 };
const HOST_PATTERN = /^(?=.{1,253}$)[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?)*$/i;
/** Returns whether the text has the form `address/bits`, which NetworkPolicies and load balancers require. */
function isCidr(text: string): boolean {
  const [address = "", bits = "", rest] = text.split("/");
  const maxBits = { 4: 32, 6: 128 }[isIP(address)];
  return maxBits !== undefined && rest === undefined && /^\d{1,3}$/.test(bits) && Number(bits) <= maxBits;
}
/** Matches the domains that RFC 2606 reserves for examples. */
const EXAMPLE_DOMAIN = /(?:^|\.)example(?:\.(?:com|net|org))?$/i;

const AWS_ANNOTATION_PREFIX = "service.beta.kubernetes.io/aws-load-balancer-";

/** Runs a check only if external access is enabled. */
const whenEnabled = (check: (settings: Settings) => RuleFinding[]) => (settings: Settings) =>
  settings.externalAccess.enabled ? check(settings) : [];

const path = (key: string): string => `externalAccess.${key}`;

function nodePortProblems({ externalAccess, kafka }: Settings): RuleFinding[] {
  const { type, nodePorts } = externalAccess;
  if (type !== "nodePort") return [];
  const { first, bootstrap } = nodePorts;
  const remedy = `set ${path("nodePorts.first")}=${NODE_PORT_RANGE.first + 92}`;
  const expected = `one port per broker, from ${NODE_PORT_RANGE.first} to ${NODE_PORT_RANGE.last}`;
  if (first === null) return [{ path: path("nodePorts.first"), found: "null", expected, remedy }];
  const last = externalBrokerPort(externalAccess, kafka.replicas - 1);
  const isOutOfRange = (port: number) => port < NODE_PORT_RANGE.first || port > NODE_PORT_RANGE.last;
  const range: RuleFinding[] =
    isOutOfRange(first) || isOutOfRange(last)
      ? [{ path: path("nodePorts.first"), found: `${first} to ${last}`, expected, remedy }]
      : [];
  if (bootstrap === null || (!isOutOfRange(bootstrap) && (bootstrap < first || bootstrap > last))) return range;
  return [
    ...range,
    {
      path: path("nodePorts.bootstrap"),
      found: `${bootstrap}, with brokers at ${first} to ${last}`,
      expected: `a port from ${NODE_PORT_RANGE.first} to ${NODE_PORT_RANGE.last} that no broker uses`,
      remedy: "choose another port, or remove it to let Kubernetes choose",
    },
  ];
}

export const EXTERNAL_ACCESS_RULES: readonly SettingsRule[] = [
  {
    id: "external-host-missing",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Each broker must have an external host to advertise, because a load balancer's address is only known after the broker has started.",
    check: whenEnabled(({ externalAccess: { addresses, hostTemplate } }) =>
      hostTemplate === null && addresses.brokers.length === 0
        ? [
            {
              path: path("hostTemplate"),
              found: "null",
              expected: "a host with {id} for the broker's id",
              remedy: `set ${path("hostTemplate")}=kafka-{id}.<domain>, or reserve addresses and list them in ${path("addresses.brokers")}`,
            },
          ]
        : [],
    ),
  },
  {
    id: "external-host-shared",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Behind load balancers or a gateway, the host template must contain {id}, because all brokers advertise the same port.",
    check: whenEnabled(({ externalAccess: { hostTemplate, type } }) =>
      hostTemplate === null || type === "nodePort" || hasBrokerIdPlaceholder(hostTemplate)
        ? []
        : [
            {
              path: path("hostTemplate"),
              found: JSON.stringify(hostTemplate),
              expected: "a template with {id}, which is replaced with the broker's id",
              remedy: `set ${path("hostTemplate")}=kafka-{id}.${hostTemplate}`,
            },
          ],
    ),
  },
  {
    id: "external-host-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Advertised hosts must be DNS names or IP addresses, without a port.",
    check: whenEnabled(({ externalAccess }) =>
      (["hostTemplate", "bootstrapHost", "sharedHost"] as const).flatMap((key) => {
        const configured = externalAccess[key];
        const host =
          key === "hostTemplate" ? externalBrokerHost(externalAccess, 0, firstNodeId("brokers")) : configured;
        if (configured === null || host === null || HOST_PATTERN.test(host)) return [];
        return [
          {
            path: path(key),
            found: JSON.stringify(configured),
            expected: "a DNS name or an IPv4 address",
            remedy: `remove the scheme and the port; the port comes from ${path("port")}`,
          },
        ];
      }),
    ),
  },
  {
    id: "external-host-example",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "Advertised hosts should be in your own domain, because example.com and similar domains are reserved for documentation.",
    check: whenEnabled(({ externalAccess: { hostTemplate } }) =>
      hostTemplate !== null && EXAMPLE_DOMAIN.test(hostTemplate)
        ? [
            {
              path: path("hostTemplate"),
              found: JSON.stringify(hostTemplate),
              expected: "a host in your own domain",
              remedy: `set ${path("hostTemplate")} and ${path("bootstrapHost")}, and point their DNS records to the Services`,
            },
          ]
        : [],
    ),
  },
  {
    id: "external-node-port",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Node ports must be set explicitly, because brokers advertise them, and must be in Kubernetes' node port range.",
    check: whenEnabled(nodePortProblems),
  },
  {
    id: "external-addresses",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Load balancer addresses must be set for all brokers or for none.",
    check: whenEnabled(({ externalAccess: { addresses, type }, kafka: { replicas } }) => {
      const found = addresses.brokers.length;
      if (found === 0 || (found === replicas && type === "loadBalancer" && new Set(addresses.brokers).size === found))
        return [];
      return [
        {
          path: path("addresses.brokers"),
          found: `${found} for ${replicas} brokers of type ${type}`,
          expected: "one unique address per broker with type loadBalancer, or none",
          remedy: "list them by ordinal, or remove them",
        },
      ];
    }),
  },
  {
    id: "external-addresses-on-aws",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "Load balancers on AWS should get fixed addresses from an annotation, because they reject or ignore a requested address.",
    check: whenEnabled(({ externalAccess }) => {
      const { type, addresses } = externalAccess;
      const keys = listExternalAnnotations(externalAccess).flatMap(({ annotations }) => Object.keys(annotations));
      const awsKey = keys.find((key) => key.startsWith(AWS_ANNOTATION_PREFIX));
      if (type !== "loadBalancer" || awsKey === undefined) return [];
      if (addresses.bootstrap === null && addresses.brokers.length === 0) return [];
      return [
        {
          path: path("addresses"),
          found: `requested addresses, with the annotation ${awsKey}`,
          expected:
            "none on AWS, where cloud-provider-aws rejects them and the AWS Load Balancer Controller ignores them",
          remedy: `remove them, advertise names with ${path("hostTemplate")}, and request Elastic IPs with ${AWS_ANNOTATION_PREFIX}eip-allocations in ${path("brokerAnnotations")}`,
        },
      ];
    }),
  },
  {
    id: "external-broker-annotations",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "If brokers have individual annotations, every broker should have an entry, so that a new broker is not forgotten.",
    check: whenEnabled(({ externalAccess: { brokerAnnotations }, kafka: { replicas } }) =>
      brokerAnnotations.length > 0 && brokerAnnotations.length < replicas
        ? [
            {
              path: path("brokerAnnotations"),
              found: `${brokerAnnotations.length} for ${replicas} brokers`,
              expected: "an entry for each broker",
              remedy: "add the missing entries, with {} for a broker that needs no annotations",
            },
          ]
        : [],
    ),
  },
  {
    id: "external-source-range",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Source ranges must be CIDR blocks, and must be enforced by load balancers or by network policies that see the client's address.",
    check: whenEnabled(({ externalAccess: { sourceRanges, type, trafficPolicy }, security: { networkPolicies } }) => {
      // The rule gateway-hides-clients covers the case of a gateway.
      const isEnforced = type !== "nodePort" || (networkPolicies && trafficPolicy === "Local");
      return sourceRanges
        .filter((range) => !isEnforced || !isCidr(range))
        .map((range) => ({
          path: path("sourceRanges"),
          found: `${JSON.stringify(range)} with type ${type}${isEnforced ? "" : ", where nothing enforces it"}`,
          expected: 'a network such as "203.0.113.0/24"',
          remedy: isEnforced
            ? "write it as address/bits"
            : `use a firewall, or set security.networkPolicies=true and ${path("trafficPolicy")}=Local`,
        }));
    }),
  },
  {
    id: "external-node-port-local",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "With trafficPolicy Local, a node port works only on the broker's own Kubernetes node, so a load balancer should check which node that is.",
    check: whenEnabled(({ externalAccess: { type, trafficPolicy, sourceRanges } }) =>
      type === "nodePort" && trafficPolicy === "Local"
        ? [
            {
              path: path("trafficPolicy"),
              found: "Local, with type nodePort",
              expected: "Cluster, or a load balancer that checks each port on each node",
              remedy: `${sourceRanges.length > 0 ? `enforce ${path("sourceRanges")} with a firewall instead, and ` : ""}set ${path("trafficPolicy")}=Cluster, or allow this rule if you have such a load balancer`,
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
    check: whenEnabled(({ externalAccess: { sourceRanges }, security: { mode } }) =>
      mode === "plaintext" && sourceRanges.length === 0
        ? [
            {
              path: path("sourceRanges"),
              found: "none, with security.mode plaintext",
              expected: "the networks of the clients",
              remedy: `set ${path("sourceRanges")}, or turn ${path("enabled")} off`,
            },
          ]
        : [],
    ),
  },
  {
    id: "external-dns-annotation-old",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "Annotations for external-dns should use the prefix that it reads since version 0.22.",
    check: whenEnabled(({ externalAccess: { annotations } }) =>
      Object.keys(annotations).flatMap((key) => {
        const current = key.replace(/^external-dns\.alpha\./, "external-dns.");
        if (Object.hasOwn(annotations, current)) return [];
        return [
          {
            path: formatSettingPath(["externalAccess", "annotations", key]),
            found: "a key that external-dns 0.22 and later ignore by default",
            expected: current,
            remedy: "add that key with the same value; keep the old one until external-dns is upgraded",
          },
        ];
      }),
    ),
  },
  ...GATEWAY_RULES,
];
