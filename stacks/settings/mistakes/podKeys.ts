/** Maps the keys with which charts, operators and Compose change pods to `additions` and other settings. */
import { isSettingPath } from "../schemaKeys.ts";
import {
  type ForeignKey,
  type ForeignKeyHint,
  KAFKA_NODE_SECTIONS,
  POD_SECTIONS,
  setInstead,
  switchInstead,
  useOwn,
} from "./foreignKeyHint.ts";
import { remedyForLogLevels } from "./logLevels.ts";

const toAdditions = (key: RegExp, field: string, note = ""): ForeignKeyHint => ({
  at: POD_SECTIONS,
  key,
  remedy: `move it to additions.{app}.${field}${note}`,
});

function remedyForPodField({ key }: ForeignKey): string {
  return isSettingPath(["additions", "kafka", key])
    ? "move it to additions.{app}.{key}"
    : "remove it; there is no setting for {key} of the pods";
}

/** The keys with which charts and operators change pods, in any section that has pods. */
export const POD_HINTS: readonly ForeignKeyHint[] = [
  toAdditions(
    /^(?:sidecars|sidecarContainers|extraContainers|additionalContainers|containers)$/,
    "containers",
    ", where each container must have resources",
  ),
  toAdditions(/^(?:extra|additional)?[iI]nitContainers$/, "initContainers"),
  toAdditions(/^(?:extra|additional|mounted)Volumes$/, "volumes"),
  toAdditions(/^(?:extra|additional)?[vV]olumeMounts$/, "volumeMounts"),
  toAdditions(/^(?:podAnnotations|annotations|commonAnnotations)$/, "annotations"),
  toAdditions(/^podLabels$/, "labels"),
  { at: POD_SECTIONS, key: /^labels$/, remedy: "move it to additions.{app}.labels, or to labels for all objects" },
  {
    at: KAFKA_NODE_SECTIONS,
    key: /^(?:env|extraEnv|extraEnvVars|envVars|customEnv|environment)$/,
    remedy: "write Kafka's properties in kafka.config, and move other variables to additions.{app}.env",
  },
  toAdditions(/^(?:env|extraEnv|extraEnvVars|envVars|customEnv|environment)$/, "env", ", as a list of name and value"),
  {
    at: POD_SECTIONS,
    key: /^(?:extraEnvVars(?:CM|Secret)|envFrom|env_file)$/,
    remedy: "refer to the ConfigMap or Secret in additions.{app}.envFrom",
  },
  {
    at: POD_SECTIONS,
    key: /^(?:template|podTemplate)$/,
    remedy:
      "use additions.{app} for labels, annotations, variables, volumes and containers, and scheduling for placement",
  },
  {
    at: POD_SECTIONS,
    key: /^(?:hostAliases|dnsConfig|dnsPolicy|runtimeClassName|schedulerName|enableServiceLinks|shareProcessNamespace|hostNetwork|hostIPC)$/,
    remedy: remedyForPodField,
  },
  {
    at: POD_SECTIONS,
    key: /^extra_hosts$/,
    remedy: (key) => remedyForPodField({ ...key, key: "hostAliases" }).replace("{key}", "hostAliases"),
  },
  { at: POD_SECTIONS, key: /^priorityClassName$/, remedy: setInstead("scheduling.priorityClass") },
  {
    at: POD_SECTIONS,
    key: /^podAntiAffinityPreset$/,
    remedy: setInstead(
      "scheduling.antiAffinity",
      (value) => ({ hard: "required", soft: "preferred", "": "none" })[String(value)],
    ),
  },
  {
    at: POD_SECTIONS,
    key: /^(?:topologySpreadConstraints|topologyKey|affinity|podAntiAffinity|podAffinityPreset|oneReplicaPerNode)$/,
    remedy: "use scheduling instead",
  },
  {
    at: POD_SECTIONS,
    key: /^(?:imagePullSecrets|pullSecrets)$/,
    remedy: "list the names of the Secrets in namespace.imagePullSecrets",
  },
  { at: POD_SECTIONS, key: /^networkPolic(?:y|ies)$/, remedy: switchInstead("security.networkPolicies") },
  {
    at: POD_SECTIONS,
    key: /^(?:replicaCount|brokerCount|brokers|nodes|servers)$/,
    remedy: (key) =>
      key.section === "mirrorMaker" && key.key !== "replicaCount" ? undefined : useOwn("replicas")(key),
  },
  { at: POD_SECTIONS, key: /^(?:heapOpts|heapOptions|heap-?size|KAFKA_HEAP_OPTS)$/i, remedy: useOwn("heap") },
  {
    at: POD_SECTIONS,
    key: /^(?:heap|heapOpts|heapOptions|heap-?size)$/i,
    remedy: ({ section }) =>
      section === "kafka" ? undefined : "use {at}.resources instead, because the heap follows the memory limit",
  },
  {
    at: POD_SECTIONS,
    key: /^(?:jvm|jvmOpts|javaOpts|jvmFlags|javaOptions|extraJvmOpts|KAFKA_OPTS)$/i,
    remedy: useOwn("jvmOptions"),
  },
  { at: POD_SECTIONS, key: /^(?:resourcesPreset|mem_limit|cpus)$/, remedy: useOwn("resources") },
  { at: POD_SECTIONS, key: /^imageTag$/, remedy: (key) => useOwn("version")(key) ?? useOwn("image")(key) },
  {
    at: POD_SECTIONS,
    key: /^(?:persistence|disk|diskSize|dataVolumeCapacity)$/,
    remedy: (key) => useOwn("storage.data")(key)?.concat(", and {at}.storage.class for its StorageClass"),
  },
  {
    at: POD_SECTIONS,
    key: /^volumes$/,
    remedy: (key) =>
      useOwn("storage.data")(key)?.concat(", and additions.{app}.volumes for other volumes") ??
      "move it to additions.{app}.volumes",
  },
  { at: POD_SECTIONS, key: /^(?:logPersistence|logVolumeCapacity)$/, remedy: useOwn("storage.logs") },
  { at: POD_SECTIONS, key: /^storageClass(?:Name)?$/, remedy: useOwn("storage.class") },
  {
    at: POD_SECTIONS,
    key: /^(?:logging|loggers|logLevels?|log4j2?|existingLog4j2?ConfigMap)$/,
    remedy: ({ section, value }) => remedyForLogLevels(section, value),
  },
  {
    at: POD_SECTIONS,
    key: /^(?:podS|s)ecurityContext$/,
    remedy: "use additions.{app}.securityContext for groups and sysctls; the user id follows namespace.podUser",
  },
  {
    at: POD_SECTIONS,
    key: /^containerSecurityContext$/,
    remedy: "remove it, because all containers run hardened; the user id follows namespace.podUser",
  },
  {
    at: KAFKA_NODE_SECTIONS,
    key: /^terminationGracePeriodSeconds$/,
    remedy: setInstead("kafka.terminationGrace", (value) => (typeof value === "number" ? `${value}s` : undefined)),
  },
  { at: KAFKA_NODE_SECTIONS, key: /^(?:startupProbe|customStartupProbe)$/, remedy: "use kafka.startupBudget instead" },
  {
    at: POD_SECTIONS,
    key: /^(?:(?:custom)?(?:liveness|readiness|startup)Probe|healthcheck|pdb|podDisruptionBudget|updateStrategy|podManagementPolicy|rbac|volumePermissions|depends_on)$/i,
    remedy: "remove it, because the platform manages this itself",
  },
  {
    at: POD_SECTIONS,
    key: /^serviceAccount(?:Name)?$/,
    remedy: (key) =>
      useOwn("accountAnnotations")(key) ??
      "remove it, because the platform creates the ServiceAccounts; for a cloud identity, use tieredStorage.accountAnnotations or backup.podIdentity",
  },
  {
    at: /^(?:schemaRegistry|connect|ksqldb|ui)$/,
    key: /^(?:ingress|service)$/,
    remedy: "remove it, and create your own Ingress or Service for the pods with the label app={app}",
  },
  {
    at: POD_SECTIONS,
    key: /^(?:metrics|metricsConfig|kafkaExporter|jmx|jmxOptions|serviceMonitor|prometheus)$/,
    remedy: "use monitoring.enabled instead",
  },
];
