/**
 * Builds the server.properties of Kafka nodes from the settings. Per-pod values remain placeholders, so all pods of a
 * StatefulSet share one file.
 */
import { findBrokerConfigKey } from "../../../kafka/catalogue/catalogue.ts";
import { migrationPhaseLayout, type NodeCoordinationMode, usesZooKeeper } from "../../../kafka/coordination.ts";
import {
  type ExternalListenerAddress,
  type KafkaNodeRole,
  listenerProperties,
  POD_CONFIG_PLACEHOLDERS,
  podHostname,
} from "../../../kafka/listeners.ts";
import { metricsReporterProperties, referencesReporterClass } from "../../../kafka/metrics.ts";
import {
  flattenProperties,
  type GroupedProperties,
  type KafkaProperty,
  overrideProperties,
  type PropertyGroup,
} from "../../../kafka/properties.ts";
import { buildListenerSets } from "../../../kafka/security/modes.ts";
import { requireKafkaVersionInfo } from "../../../kafka/versions.ts";
import { listExternalListeners } from "../../externalAccess/externalListeners.ts";
import {
  type ExternalAccessSettings,
  externalBrokerPort,
  externalHostPlaceholder,
} from "../../externalAccess/listener.ts";
import { connectionLimitGroup } from "./listenerOptions.ts";
import * as groups from "./propertyGroups.ts";
import { securityPropertyGroups } from "./serverSecurity.ts";
import { remoteLogMetadataProperties } from "./tieredStorage.ts";

export { effectiveReplication, type ServerPropertiesInput } from "./propertyGroups.ts";

/**
 * Returns whether brokers are also voters (`combined`). They never are on ZooKeeper or during the migration from it.
 */
export function brokerRole({
  coordination,
  controllers,
}: Pick<groups.ServerPropertiesInput, "coordination" | "controllers">): "combined" | "broker" {
  const isController = controllers.mode === "combined" || controllers.joining === true;
  return coordination.mode === "kraft" && isController ? "combined" : "broker";
}

/**
 * Returns the properties of the nodes that store partitions, which are combined nodes or brokers in either coordination
 * mode.
 */
export function brokerProperties(input: groups.ServerPropertiesInput): GroupedProperties {
  const node = migrationPhaseLayout(input.coordination).brokers;
  const properties = [
    ...commonProperties(input, brokerRole(input), node, input.names.headless),
    groups.rackProperties(input),
    groups.internalTopicProperties(input),
    groups.threadProperties(input),
    groups.socketProperties(input),
    connectionLimitGroup(input),
    ...(usesZooKeeper(node) ? [] : [groups.controllerTimeoutProperties()]),
    remoteLogMetadataProperties(input, brokerRole(input)),
    groups.lifecycleProperties(),
  ];
  return overrideProperties(properties, groups.userConfigProperties(input));
}

/**
 * Returns the properties of dedicated controllers. These include the topic defaults, because controllers create topics
 * and elect leaders. They also include every value that is set cluster-wide, because such values reach controllers too,
 * and a node rejects all of them if one thread count is more than twice its current value.
 */
export function controllerProperties(input: groups.ServerPropertiesInput): GroupedProperties {
  const node = controllerCoordinationMode(input);
  const properties = commonProperties(input, "controller", node, input.names.controllersHeadless);
  return overrideProperties([...properties, groups.threadProperties(input)], groups.userConfigProperties(input));
}

/**
 * Returns the coordination mode of dedicated controllers. Stopped controllers keep the properties that they last ran
 * with.
 */
export function controllerCoordinationMode({ coordination }: groups.ServerPropertiesInput): NodeCoordinationMode {
  const { controllers } = migrationPhaseLayout(coordination);
  return controllers === "none" || controllers === "stopped" ? "kraft-dual-write" : controllers;
}

/**
 * Splits properties into those that need a restart and those that can be changed cluster-wide at runtime (KIP-226).
 * Per-broker dynamic configs count as needing a restart, because they belong to listeners. An open listener only
 * reloads its certificates, which the sidecar triggers, and keeps other values such as `principal.builder.class`.
 */
export function splitStaticAndDynamic(
  properties: GroupedProperties,
  version: string,
): { restart: KafkaProperty[]; dynamic: KafkaProperty[] } {
  const isDynamic = ([key, value]: KafkaProperty) =>
    findBrokerConfigKey(version, key)?.dynamic === "cluster-wide" &&
    !STARTUP_ONLY_KEYS.has(key) &&
    !referencesReporterClass(value);
  const all = flattenProperties(properties);
  const dynamic = all.filter(isDynamic);
  return { restart: all.filter((property) => !dynamic.includes(property)), dynamic };
}

/** Returns the cluster-wide dynamic configuration that a running cluster should have, sorted by key. */
export function clusterWideBrokerConfig(input: groups.ServerPropertiesInput): Record<string, string> {
  const { dynamic } = splitStaticAndDynamic(brokerProperties(input), input.kafka.version);
  return Object.fromEntries([...dynamic].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Kafka lists these keys as cluster-wide, but resolves the values that they provide only at startup. */
const STARTUP_ONLY_KEYS = new Set(["config.providers"]);

/** Returns a broker's external address, with placeholders for its host and, if node ports are used, for its port. */
function externalAddress(access: ExternalAccessSettings): ExternalListenerAddress {
  const port =
    access.type === "nodePort" ? POD_CONFIG_PLACEHOLDERS.externalPort : String(externalBrokerPort(access, 0));
  return { host: externalHostPlaceholder(access), port, closed: access.closed ?? false };
}

/** Returns the address of each additional listener that has load balancers, by its key. */
const loadBalancerAddresses = (input: groups.ServerPropertiesInput): Map<string, ExternalListenerAddress> =>
  new Map(
    listExternalListeners(input).flatMap((listener) =>
      listener.name === undefined ? [] : [[listener.name, externalAddress(listener)] as const],
    ),
  );

function commonProperties(
  input: groups.ServerPropertiesInput,
  role: KafkaNodeRole,
  node: NodeCoordinationMode,
  headless: string,
): PropertyGroup[] {
  const host = podHostname(POD_CONFIG_PLACEHOLDERS.pod, headless, input.namespace);
  const appliesDefaults = role !== "broker" || !requireKafkaVersionInfo(input.kafka.version).controllerTopicDefaults;
  return [
    groups.nodeIdentityProperties(role, node),
    ...(node === "zookeeper" ? [] : [groups.quorumProperties(input)]),
    ...(usesZooKeeper(node) ? [groups.zookeeperProperties(input, node !== "zookeeper")] : []),
    {
      why: "Listeners: each pod advertises its own name, never the load-balanced Service.",
      entries: listenerProperties(
        role,
        host,
        buildListenerSets(input),
        node,
        externalAddress(input.externalAccess),
        loadBalancerAddresses(input),
      ),
    },
    ...securityPropertyGroups(input, role, node),
    groups.logDirProperties(node !== "zookeeper"),
    groups.durabilityProperties(input, appliesDefaults),
    groups.topicDefaultProperties(input, appliesDefaults),
    groups.leaderBalanceProperties(input),
    metricsReporterProperties(input),
  ];
}
