/** Maps the keys of Bitnami's Kafka chart, versions 20 to 32, and of similar charts to their settings. */
import {
  getAtPath,
  isJsonObject,
  listLeafValues,
  type SettingPathSegment,
} from "../../../components/shared/settings/path.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { formatSetAdvice, securityModeAdvice } from "./brokerProperty.ts";
import {
  type ForeignKey,
  type ForeignKeyHint,
  KAFKA_NODE_SECTIONS,
  PROPERTY_MAP_KEY,
  setInstead,
  switchInstead,
  TOP_OR_KAFKA,
} from "./foreignKeyHint.ts";
import { withLoginAdvice } from "./loginKeys.ts";

/** The keys of Bitnami's `global` that have a setting here. */
const GLOBAL_KEYS: ReadonlyMap<string, string> = new Map([
  ["storageClass", "kafka.storage.class"],
  ["defaultStorageClass", "kafka.storage.class"],
  ["imageRegistry", "imageRegistry"],
]);

function remedyForGlobal({ value }: ForeignKey): string {
  const advice = Object.entries(isJsonObject(value) ? value : {}).flatMap(([key, item]) => {
    if (key === "imagePullSecrets") return ["list the pull Secrets in namespace.imagePullSecrets"];
    const setting = GLOBAL_KEYS.get(key);
    return setting === undefined || item === "" ? [] : [formatSetAdvice(setting, item)];
  });
  return advice.length === 0
    ? "use kafka.storage.class, imageRegistry and namespace.imagePullSecrets instead"
    : `remove it, and ${advice.join(" and ")}`;
}

/** Advice to use `security.mode` would lead nowhere if the stack file already has the strongest mode. */
const useSecurityMode = (tree: unknown): string =>
  getAtPath(tree, ["security", "mode"]) === "scram-tls"
    ? "remove it, because security.mode already enables TLS, passwords and ACLs"
    : "use security.mode instead";

/** Charts up to Bitnami's version 23 have the protocols in `auth`, as `clientProtocol` and the like. */
function remedyForAuth({ key, value, tree }: ForeignKey): string {
  const protocols = listLeafValues(value).filter(([path]) => /protocol$/i.test(path.at(-1) ?? ""));
  const remedy =
    protocols.length === 0
      ? `${useSecurityMode(tree)}, and declare users in users.items`
      : `remove it, ${securityModeAdvice(protocols.map(([, protocol]) => protocol))}, and declare users in users.items`;
  return withLoginAdvice(remedy, key, value);
}

export function remedyForListeners(listeners: unknown): string {
  const remedy = `remove it, and ${securityModeAdvice(listeners)}; ports are in listeners.client.port, and other listeners in externalAccess and listeners.additional`;
  return withLoginAdvice(remedy, "listeners", listeners);
}

/** The keys of Bitnami's chart that are neither broker properties nor about pods. */
export const CHART_HINTS: readonly ForeignKeyHint[] = [
  { at: /^$/, key: /^global$/, remedy: remedyForGlobal },
  {
    at: KAFKA_NODE_SECTIONS,
    key: /^(?:secretConfig|existingSecretConfig)$/,
    remedy: "use kafka.config for properties that are not secret; security.mode provides the nodes' own credentials",
  },
  { at: KAFKA_NODE_SECTIONS, key: /^persistentVolumeClaimRetentionPolicy$/, remedy: "use deletionProtection instead" },
  {
    at: KAFKA_NODE_SECTIONS,
    key: /^(?:minId|minBrokerId)$/,
    remedy:
      "remove it, because each pod derives its id from its ordinal; for other broker ids, use the firstId of a pool in kafka.pools",
  },
  {
    at: KAFKA_NODE_SECTIONS,
    key: /^(?:command|args|lifecycleHooks|extraInit)$/,
    remedy:
      "remove it, because the platform starts and stops Kafka itself; run your own steps in additions.{app}.initContainers",
  },
  { at: /^$/, key: /^commonLabels$/, remedy: "use labels instead" },
  { at: /^$/, key: /^(?:fullnameOverride|nameOverride)$/, remedy: "use names.brokers and names.bootstrap instead" },
  { at: /^$/, key: /^namespaceOverride$/, remedy: setInstead("namespace.name") },
  {
    at: /^$/,
    key: /^controller$/,
    remedy: "use controllers instead; if these nodes are also the brokers, use kafka and set controllers.mode=combined",
  },
  {
    at: /^$/,
    key: /^kraft$/,
    remedy: ({ value }) =>
      `remove it, and set coordination.mode=${getAtPath(value, ["enabled"]) === false ? "zookeeper" : "kraft"}`,
  },
  { at: /^$/, key: /^(?:cp-?)?schema-registry$/i, remedy: "use schemaRegistry instead" },
  { at: /^$/, key: /^(?:kafka-?ui|akhq|kafdrop|(?:cp-)?control-?center)$/i, remedy: "use ui instead" },
  { at: /^$/, key: /^(?:kafka-?)?mirror-?maker-?2$/i, remedy: "use mirrorMaker instead" },
  {
    at: /^$/,
    key: /^externalZookeeper$/,
    remedy: "remove it; a stack cannot use another ZooKeeper, so see docs/migrate.md to move an existing cluster",
  },
  { at: /^$/, key: /^zookeeperChrootPath$/, remedy: setInstead("zookeeper.chroot") },
  {
    at: /^$/,
    key: /^extraDeploy$/,
    remedy: "remove it, and create these objects separately, or in your own program (docs/package.md)",
  },
  {
    at: /^$/,
    key: /^(?:services|spec)$/,
    remedy: "move what it contains to the sections kafka, controllers, zookeeper, connect and so on",
  },
  {
    at: TOP_OR_KAFKA,
    key: /^(?:logsDirs|logDirs)$/,
    remedy: "remove it, because the brokers' data is on the volume of kafka.storage",
  },
  {
    at: TOP_OR_KAFKA,
    key: /^(?:superUsers|allowEveryoneIfNoAclFound)$/,
    remedy: ({ tree }) => `${useSecurityMode(tree)}, and give users their roles in users.items`,
  },
  { at: TOP_OR_KAFKA, key: /^allowPlaintextListener$/, remedy: "use security.mode instead" },
  { at: TOP_OR_KAFKA, key: /^(?:auth|authentication|authorization|sasl|tls|ssl)$/, remedy: remedyForAuth },
  { at: TOP_OR_KAFKA, key: /^brokerRackAwareness$/, remedy: switchInstead("rackAwareness.enabled") },
  {
    at: TOP_OR_KAFKA,
    key: /^(?:containerPorts|ports)$/,
    remedy:
      "use listeners.client.port instead, externalAccess for clients outside Kubernetes, and listeners.additional for more ports",
  },
  { at: /^kafka$/, key: /^listeners$/, remedy: ({ value }) => remedyForListeners(value) },
  { at: KAFKA_NODE_SECTIONS, key: PROPERTY_MAP_KEY, remedy: "use kafka.config instead" },
  { at: /^(?:connect|mirrorMaker)$/, key: PROPERTY_MAP_KEY, remedy: "use {at}.config instead" },
  {
    at: /^controllers$/,
    key: /^controllerOnly$/,
    remedy: setInstead("controllers.mode", (value) => (value === false ? "combined" : "dedicated")),
  },
  { at: /^kafka$/, key: /^autoscaling$/, remedy: "remove it, and change kafka.replicas when you need more brokers" },
  {
    at: /^listeners(?:\.\w+)?$/,
    key: /^(?:protocol|securityProtocolMap|overrideListeners|sslClientAuth|tls|authentication)$/,
    // One mode applies to all listeners, so a plaintext listener must not weaken the others.
    remedy: ({ tree }) =>
      `remove it, and ${securityModeAdvice(getAtPath(tree, ["listeners"]))}, which applies to all listeners`,
  },
  { at: /^listeners\.\w+$/, key: /^containerPort$/, remedy: "use {at}.port instead" },
  {
    at: /^listeners$/,
    key: /^(?:interbroker|interBroker|internal)$/,
    remedy: ({ tree }) =>
      `use listeners.replication.port for its port, and ${securityModeAdvice(getAtPath(tree, ["listeners"]))}`,
  },
  {
    at: /^externalAccess$/,
    key: /^(?:broker|controller)$/,
    remedy:
      "use externalAccess.type, externalAccess.annotations and externalAccess.hostTemplate instead, and for load balancers also loadBalancerClass, brokerAnnotations and addresses",
  },
  {
    at: /^externalAccess$/,
    key: /^autoDiscovery$/,
    remedy: "remove it, because brokers find the addresses of their Services themselves",
  },
  {
    at: /^security$/,
    key: /^(?:protocol|securityProtocol)$/,
    remedy: ({ key, value }) => withLoginAdvice(`remove it, and ${securityModeAdvice(value)}`, key, value),
  },
  {
    at: /^security$/,
    key: /^(?:tls|ssl|sasl|auth|authentication|authorization|acls?)$/,
    remedy: ({ key, value, tree }) => withLoginAdvice(useSecurityMode(tree), key, value),
  },
  { at: /\.storage$/, key: /^(?:deleteClaim|retain|keep)$/, remedy: "use deletionProtection instead" },
  {
    at: /\.storage$/,
    key: /^existingClaim$/,
    remedy: "remove it, because each pod has its own claim; docs/migrate.md shows how to bring data along",
  },
];

/** Top-level keys that are typical of Bitnami's Kafka chart. One alone may be a guess, so a file needs two. */
const BITNAMI_KEY =
  /^(?:global|broker|controller|kraft|sasl|provisioning|heapOpts|extraConfig(?:Yaml)?|overrideConfiguration|extraEnvVars|extraDeploy|commonLabels|fullnameOverride|volumePermissions|logPersistence|logRetentionHours|networkPolicy|replicaCount|allowPlaintextListener)$/;

/** Returns the advice for a mapping that has the keys of a values file of Bitnami's chart, or `undefined`. */
export const remedyForBitnamiValues = (keys: readonly string[]): string | undefined =>
  keys.filter((key) => BITNAMI_KEY.test(key)).length >= 2
    ? `to convert a whole values file of Bitnami's chart, run \`${commandLine("import --bitnami <values file>")}\``
    : undefined;

/** Recommends `import` once, at the first typical key of settings that were copied from Bitnami's chart. */
export function bitnamiImportAdvice(path: readonly SettingPathSegment[], tree: unknown): string | undefined {
  const keys = path.length === 1 && BITNAMI_KEY.test(String(path[0])) && isJsonObject(tree) ? Object.keys(tree) : [];
  return keys.find((key) => BITNAMI_KEY.test(key)) === path[0] ? remedyForBitnamiValues(keys) : undefined;
}
