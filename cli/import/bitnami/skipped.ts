/** Explains which values are not imported, and which stack settings replace them. Only keys are printed, never values. */
import type { FieldReader } from "../fields.ts";
import { SKIP_REASONS } from "../skipReasons.ts";
import { type Chart, TEMPLATE_REASON } from "./chart.ts";
import { CURRENT_KEYS, LEGACY_KEYS, SHARED_KEYS } from "./chartKeys.ts";
import { hasChartDefault } from "./defaults.ts";

const { certificates, images, logLevels, metrics, objects, passwords, probes, resources, scheduling, volumes } =
  SKIP_REASONS;

const SECURITY_MODE =
  "security.mode sets the protocol, and its mechanism is SCRAM-SHA-512; use listeners.additional for a listener that differs";

/**
 * The first row that matches a path applies, and the match is what the report shows. The paths have no leading
 * `controller.` or `broker.`.
 */
const REASONS: readonly (readonly [pattern: RegExp, why: string])[] = [
  [/^(?:sasl\.(?:client\.passwords|existingSecret)|auth\..*(?:clientPasswords?|jaas\.existingSecret))$/, passwords],
  [
    /^(?:sasl|auth|zookeeper\.auth)\b.*(?:passwords?|secret)$/i,
    "the stack generates the passwords of its nodes and key stores",
  ],
  [/^sasl\.oauthbearer/, SKIP_REASONS.tokens],
  [/^(?:tls|listeners\.\w+)\.sslClientAuth/, SKIP_REASONS.clientCertificates],
  [/^(?:tls|auth\.(?:tls|jks)\w*)\b/, certificates],
  [
    /^(?:sasl|auth)\..*(?:users?)$/i,
    "users.items lists the users that log in, and the stack creates the users of its nodes",
  ],
  [/^(?:sasl|auth)\..*/, SECURITY_MODE],
  [/^listeners\.\w+\.protocol/, SECURITY_MODE],
  [
    /^(?:listeners.*|advertisedListeners|listenerSecurityProtocolMap|interBrokerListenerName|allowPlaintextListener|containerPorts|extraContainerPorts|service\.(?:\w*[pP]ort|ports)\b.*)/,
    `the stack configures its own listeners; ${SKIP_REASONS.listeners}`,
  ],
  [
    /^(?:externalAccess\.autoDiscovery|defaultInitContainers\.autoDiscovery|rbac)\b/,
    "brokers do not look up their addresses; use externalAccess.hostTemplate",
  ],
  [
    /^(?:externalAccess\..*|service\.(?:type|nodePorts|loadBalancer\w+|externalTrafficPolicy))/,
    "use externalAccess or listeners.additional for the hosts, ports and addresses of external clients",
  ],
  [
    /^(?:global\.imagePullSecrets|image\.pullSecrets)/,
    "create the Secrets in the stack's namespace, and use namespace.imagePullSecrets",
  ],
  [/^global\.imageRegistry/, "use imageRegistry once your registry contains the stack's images"],
  [/^(?:image\..*|global\.security)/, images],
  [
    /^(?:nameOverride|fullnameOverride|namespaceOverride)/,
    "use names and namespace.name, with values that the release does not use",
  ],
  [
    /^(?:existingConfigmap|extraEnvVarsCM|extraEnvVarsSecret|existingSecretConfig)$/,
    "the values do not show its contents; import --brokers reads the resulting broker properties",
  ],
  [/^secretConfig/, "a stack file must not contain secrets; use kafka.config for the other properties"],
  [
    /^(?:config|extraConfig|extraConfigYaml|overrideConfiguration)\b/,
    "dedicated controllers have no properties of their own; use kafka.config",
  ],
  [/^heapOpts/, "a more specific value sets the heap"],
  [/^(?:log4j2?|existingLog4j2?ConfigMap)\b/, logLevels],
  [/^\w+Probe\b/, probes],
  [
    /^(?:\w+SecurityContext|volumePermissions|defaultInitContainers\.volumePermissions|global\.compatibility)\b/,
    "the stack sets its own security context and volume owner; see namespace.podUser",
  ],
  [
    /^(?:command|args|extraInit|lifecycleHooks|diagnosticMode|defaultInitContainers|initContainerResources|usePasswordFiles)\b/,
    "the stack has its own start script; use additions for init containers",
  ],
  [
    /^(?:affinity|\w+AffinityPreset|nodeSelector|tolerations|topologySpreadConstraints|topologyKey|priorityClassName)\b/,
    scheduling,
  ],
  [/^terminationGracePeriodSeconds/, "use kafka.terminationGrace"],
  [
    /^persistence\.existingClaim/,
    "the stack starts with empty volumes, and MirrorMaker copies the records (docs/migrate.md)",
  ],
  [/^logPersistence\b/, "use kafka.storage.logs for a second volume"],
  [/^(?:persistence\.\w+|persistentVolumeClaimRetentionPolicy)/, volumes],
  [/^resources\..*/, resources],
  [
    /^autoscaling\b/,
    "use replicas and resources under kafka or kafka.pools; a deployment moves the partitions when the number of brokers changes",
  ],
  [
    /^(?:pdb|updateStrategy|podManagementPolicy|minReadySeconds|rollingUpdatePartition)\b/,
    "the stack restarts one node at a time, and creates its own PodDisruptionBudgets",
  ],
  [
    /^(?:kraft\.\w+|kraftVersion|clusterId|existingKraftSecret|minId|minBrokerId|brokerId|quorumBootstrapServers|interBrokerProtocolVersion)/,
    "the stack is a new cluster, with its own cluster id, node ids and quorum",
  ],
  [/^(?:zookeeper\.\w+|zookeeper\w+|externalZookeeper)/, SKIP_REASONS.zookeeper],
  [/^brokerRack.*/, SKIP_REASONS.rack],
  [/^metrics\.\w+(?:\.\w+)?/, metrics],
  [/^networkPolicy\.\w+/, SKIP_REASONS.networkPolicies],
  [
    /^provisioning\.(?:extraProvisioningCommands|preScript|postScript)/,
    "the stack runs no scripts; declare topics in topics.items, and ACLs in users.items",
  ],
  [/^provisioning\.\w+/, SKIP_REASONS.jobs],
  [/^serviceBindings/, "use clients.namespaces, which each get a ConfigMap and a Secret"],
  [/^extraDeploy/, "create these objects separately, for example in your own Pulumi program"],
  [
    /^(?:service\.\w+|serviceAccount\.\w+|automountServiceAccountToken|commonAnnotations|commonLabels|podLabels|podAnnotations|extraEnvVars|extraVolume\w+|sidecars|initContainers)/,
    objects,
  ],
];

/** Returns one line for each reason, listing the values that it applies to. */
export function describeSkippedValues(chart: Chart): string[] {
  const skipped = chart.values
    .unreadLeaves()
    // A key that this chart does not have has no default, and its author probably expected an effect.
    .filter((field) => (isChartKey(chart, field.path) ? !hasChartDefault(field) : !field.isEmpty))
    .map((field) => explain(chart, field));
  return [...Map.groupBy(skipped, ({ why }) => why)].map(
    ([why, entries]) => `${[...new Set(entries.map(({ key }) => key))].join(", ")}: ${why}`,
  );
}

function isChartKey({ isLegacy }: Chart, path: string): boolean {
  const [top = ""] = path.split(".", 1);
  return SHARED_KEYS.has(top) || (isLegacy ? LEGACY_KEYS : CURRENT_KEYS).has(top);
}

function explain(chart: Chart, { path, value }: FieldReader): { key: string; why: string } {
  const { unusedSections } = chart;
  const [top = "", second] = path.split(".", 2);
  const section = second === undefined ? top : `${top}.${second}`;
  const unused = unusedSections.get(top) ?? unusedSections.get(section);
  if (unused !== undefined) return { key: section, why: unused };
  if (!isChartKey(chart, path)) return { key: top, why: "charts 11 to 32 have no such key" };
  const pool = /^(?:controller|broker)\./.exec(path)?.[0] ?? "";
  for (const [pattern, why] of REASONS) {
    const match = pattern.exec(path.slice(pool.length));
    if (match) return { key: pool + match[0], why: why === objects && isTemplate(value) ? TEMPLATE_REASON : why };
  }
  return { key: path, why: isTemplate(value) ? TEMPLATE_REASON : SKIP_REASONS.unknown };
}

const isTemplate = (value: unknown): boolean => typeof value === "string" && value.includes("{{");
