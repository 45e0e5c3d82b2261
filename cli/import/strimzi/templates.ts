/** Converts the pod templates and the tiered storage of a Strimzi cluster to stack settings. */

import { posix } from "node:path";
import { getAtPath, type JsonObject } from "../../../components/shared/settings/path.ts";
import { TIERED_STORAGE_KEYS } from "../../../kafka/tieredStorage.ts";
import { importSpreading } from "../affinity.ts";
import { withoutPlaceholders } from "../brokerProperties.ts";
import type { FieldReader } from "../fields.ts";
import { convertPlacement } from "../placement.ts";
import { importEntries, importTerminationGrace, importValue, mergePodSettings, NODE_APPS } from "../podSettings.ts";
import type { OptionalSetting } from "../source.ts";
import { PLUGIN_PROPERTY_PREFIX } from "../tieredStorage.ts";
import type { ExposedKind } from "./loadBalancers.ts";
import {
  findTemplateSection,
  readPlacement,
  readRoles,
  type StrimziNodePool,
  type TemplateSection,
} from "./nodePool.ts";

export interface ImportedTemplates {
  readonly optionalSettings: readonly OptionalSetting[];
  /** The broker properties that Strimzi generates for tiered storage. */
  readonly config: Readonly<Record<string, string>>;
  readonly tieredStorage: JsonObject;
  readonly notes: readonly string[];
  readonly changes: readonly string[];
}

/**
 * @param kafka the Kafka resource's `spec.kafka`, whose template the pools inherit
 * @param poolNames the stack's name for each KafkaNodePool that becomes a broker pool
 */
export function convertStrimziTemplates(
  kafka: FieldReader,
  pools: readonly StrimziNodePool[],
  poolNames: ReadonlyMap<string, string>,
): ImportedTemplates {
  const nodeSets = (pools.length > 0 ? pools : [{ name: "", spec: kafka }]).map((pool) => ({
    pool,
    isBroker: readRoles(pool).includes("broker"),
  }));
  const mergeSections = (name: "pod" | "kafkaContainer", read: typeof readPodSection) => {
    const all = nodeSets.map(({ pool, isBroker }) => ({ isBroker, section: findTemplateSection(kafka, pool, name) }));
    // A section that many pools inherit is read once for brokers and once for controllers.
    const distinct = [...Map.groupBy(all, ({ isBroker, section }) => `${isBroker} ${section.owner}`).values()];
    return mergePodSettings(
      distinct
        .flatMap((sets) => sets.slice(0, 1))
        .map(({ isBroker, section }) => ({
          isBroker,
          settings: read(section, isBroker ? NODE_APPS.brokers : NODE_APPS.controllers),
        })),
    );
  };
  const placements = nodeSets.map(({ pool, isBroker }) => {
    const { tolerationsOwner, ...selector } = readPlacement(kafka, pool);
    return {
      ...selector,
      name: pool.spec === kafka ? "the brokers" : `pool ${pool.name}`,
      isBroker,
      poolName: poolNames.get(pool.name),
      tolerations: (path: readonly string[]) => sectionReader(tolerationsOwner).entries("tolerations", "list", path),
    };
  });
  const parts = [
    mergeSections("pod", readPodSection),
    mergeSections("kafkaContainer", readContainerSection),
    convertPlacement(placements),
  ];
  const settings = parts.flatMap((part) => part.settings);
  const [notes, changes] = [parts.flatMap((part) => part.notes), parts.flatMap((part) => part.changes)];
  const manager = kafka.field("tieredStorage.remoteStorageManager");
  if (manager.isEmpty) return { optionalSettings: settings, config: {}, tieredStorage: {}, notes, changes };

  kafka.field("tieredStorage.type").markAsRead();
  const pluginConfig = withoutPlaceholders(
    Object.entries(manager.rawProperties("config")),
    manager.field("config"),
    notes,
    PLUGIN_PROPERTY_PREFIX,
  );
  const [className = "", classPath] = [manager.text("className"), manager.text("classPath")];
  const image = className.startsWith("io.aiven.") && classPath !== undefined ? kafka.text("image") : undefined;
  const { claim, mount, volume } = findStoreVolume(settings, pluginConfig["storage.root"]);
  return {
    optionalSettings: settings.filter((setting) => claim === undefined || (setting !== mount && setting !== volume)),
    config: {
      [TIERED_STORAGE_KEYS.plugin]: className,
      ...Object.fromEntries(Object.entries(pluginConfig).map(([key, value]) => [PLUGIN_PROPERTY_PREFIX + key, value])),
    },
    tieredStorage: {
      ...(claim === undefined ? {} : { claim }),
      // Strimzi loads the plugin from the brokers' image, so that image contains the jars.
      ...(image === undefined ? {} : { plugin: { image, folder: classPath?.split(":")[0]?.replace(/\/\*?$/, "") } }),
    },
    notes,
    changes,
  };
}

/**
 * Returns the templates of the listeners' Services. The template of a pool with brokers replaces the cluster's.
 * @param sourcePools the pool of each broker. If the pools are merged instead, the first template applies to all brokers.
 */
export function findServiceTemplates(
  kafka: FieldReader,
  pools: readonly StrimziNodePool[],
  sourcePools: readonly StrimziNodePool[] | undefined,
) {
  const brokerPools = pools.filter((pool) => readRoles(pool).includes("broker"));
  return {
    bootstrapTemplate: (kind: ExposedKind): FieldReader => kafka.field(`template.externalBootstrap${kind}`),
    brokerTemplate: (kind: ExposedKind, index: number): FieldReader =>
      (sourcePools?.slice(index, index + 1) ?? brokerPools)
        .map(({ spec }) => spec.field(`template.perPod${kind}`))
        .find(({ isPresent }) => isPresent) ?? kafka.field(`template.perPod${kind}`),
  };
}

function sectionReader({ fields, owner }: TemplateSection) {
  const label = (key: string): string => `${owner}${fields.field(key).path}`;
  return {
    label,
    entries: (key: string, shape: "list" | "mapping", path: readonly string[]): OptionalSetting[] =>
      importEntries(fields.field(key), shape, path, label(key)),
    value: (key: string, path: readonly string[]): OptionalSetting[] =>
      importValue(fields.field(key), path, label(key)),
  };
}

function readPodSection(pod: TemplateSection, app: string): OptionalSetting[] {
  const { label, entries, value } = sectionReader(pod);
  const grace = "terminationGracePeriodSeconds";
  return [
    ...entries("metadata.labels", "mapping", ["additions", app, "labels"]),
    ...entries("metadata.annotations", "mapping", ["additions", app, "annotations"]),
    ...entries("volumes", "list", ["additions", app, "volumes"]),
    ...["hostAliases", "dnsPolicy", "dnsConfig", "schedulerName"].flatMap((key) => value(key, ["additions", app, key])),
    ...value("priorityClassName", ["scheduling", "priorityClass"]),
    ...importSpreading(pod.fields, pod.owner),
    ...(app === NODE_APPS.brokers ? importTerminationGrace(pod.fields.field(grace), label(grace)) : []),
  ];
}

const readContainerSection = (container: TemplateSection, app: string): OptionalSetting[] =>
  ["env", "volumeMounts"].flatMap((key) => sectionReader(container).entries(key, "list", ["additions", app, key]));

/** Finds the claim that is mounted at or above the folder of the plugin's file system backend. */
function findStoreVolume(settings: readonly OptionalSetting[], root: string | undefined) {
  const ofBrokers = (key: string) => settings.filter(({ path }) => path[1] === NODE_APPS.brokers && path[2] === key);
  const mount = ofBrokers("volumeMounts").find(({ value }) => {
    const mountPath = getAtPath(value, ["mountPath"]);
    return (
      root !== undefined &&
      typeof mountPath === "string" &&
      posix.join(root, "/").startsWith(posix.join(mountPath, "/"))
    );
  });
  const name = getAtPath(mount?.value, ["name"]);
  const volume = mount && ofBrokers("volumes").find(({ value }) => getAtPath(value, ["name"]) === name);
  return { claim: getAtPath(volume?.value, ["persistentVolumeClaim", "claimName"]), mount, volume };
}
