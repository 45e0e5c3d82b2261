/**
 * Builds the additions to a broker pod for tiered storage: a folder with the plugin's jars, a cache, and access to the
 * remote store.
 */

import type { types } from "@pulumi/kubernetes";
import { parseQuantityBytes } from "../../kafka/values/units.ts";
import { DEFAULT_IMAGE_PLUGIN_FOLDER, PLUGIN_FETCHER_FILES } from "../connect/config/plugins.ts";
import { shortDigest } from "../shared/digest.ts";
import type { Labels } from "../shared/labels.ts";
import type { LogFormat } from "../shared/logs/format.ts";
import { withLogWrapper } from "../shared/logs/wrapper.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { type ContainerResources, emptyDirVolume, HARDENED_CONTAINER_SPEC } from "../shared/pod.ts";
import { TIERED_STORAGE_PATHS } from "./properties.ts";
import { hasTieredStore, type TieredStorageSettings } from "./settings.ts";

export interface TieredStoragePodParts {
  readonly initContainers: readonly types.input.core.v1.Container[];
  readonly volumes: readonly types.input.core.v1.Volume[];
  /** The mounts of the Kafka container. */
  readonly mounts: readonly types.input.core.v1.VolumeMount[];
  readonly env: readonly types.input.core.v1.EnvVar[];
  readonly resources: ContainerResources;
  readonly accountAnnotations: Labels | undefined;
}

interface BrokerOptions {
  readonly name: string;
  readonly resources: ContainerResources;
  /** The image and resources of the init containers that install the plugin. */
  readonly agent: { readonly image: string; readonly resources: ContainerResources };
  /** Defaults to `text`. */
  readonly logFormat?: LogFormat | undefined;
}

const fetcherName = (brokers: string): string => `${brokers}-tiered-plugin`;
const FETCHER_DIR = "/opt/kafka-platform/tiered-fetcher";
/** The fetcher creates a folder with this name. */
const UNPACKED_DIR = "unpacked";
/** The AWS SDK reads its default credentials from these variables, which keeps the keys out of ConfigMaps. */
const AWS_KEY_VARIABLES = ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"];

/** Returns the additions to the broker pods, or undefined if tiered storage is disabled. */
export function tieredStoragePodParts(
  settings: TieredStorageSettings | undefined,
  brokers: BrokerOptions,
): TieredStoragePodParts | undefined {
  if (settings === undefined || !hasTieredStore(settings)) return undefined;
  const { plugin, claim, secret, cache, accountAnnotations } = settings;
  const jars = { name: "tiered-plugin", mountPath: TIERED_STORAGE_PATHS.plugin };
  const fetcher = { name: "tiered-fetcher", mountPath: FETCHER_DIR, readOnly: true };
  const common = { ...HARDENED_CONTAINER_SPEC, ...brokers.agent };
  const fetchContainer = {
    ...common,
    name: "fetch-tiered-plugin",
    command: withLogWrapper(
      [
        "node",
        ...Object.values(PLUGIN_FETCHER_FILES).map((file) => `${FETCHER_DIR}/${file}`),
        TIERED_STORAGE_PATHS.plugin,
      ],
      brokers.logFormat,
    ),
    // This digest restarts the brokers when the list changes, which updating its ConfigMap would not do.
    env: [{ name: "ARCHIVES_DIGEST", value: shortDigest(plugin.archives ?? []) }],
    volumeMounts: [fetcher, jars],
  };
  const fetches = plugin.image === undefined;
  const source = fetches
    ? `${TIERED_STORAGE_PATHS.plugin}/${UNPACKED_DIR}`
    : (plugin.folder ?? DEFAULT_IMAGE_PLUGIN_FOLDER);
  // Flatten the jars, because each archive has a versioned folder and Kafka's class path is not recursive.
  const collectContainer = {
    ...common,
    name: "tiered-plugin",
    image: plugin.image ?? common.image,
    command: ["find", source, "-name", "*.jar", "-exec", "cp", "-f", "{}", TIERED_STORAGE_PATHS.plugin, ";"],
    volumeMounts: [jars],
  };
  return {
    initContainers: fetches ? [fetchContainer, collectContainer] : [collectContainer],
    volumes: [
      emptyDirVolume(jars.name),
      // Set no size limit, because the plugin observes its limit only roughly, and exceeding the volume's would evict
      // the broker.
      emptyDirVolume("tiered-cache"),
      ...(fetches ? [{ name: fetcher.name, configMap: { name: fetcherName(brokers.name) } }] : []),
      ...(claim === null ? [] : [{ name: "tiered-store", persistentVolumeClaim: { claimName: claim } }]),
    ],
    mounts: [
      { ...jars, readOnly: true },
      { name: "tiered-cache", mountPath: TIERED_STORAGE_PATHS.cache },
      ...(claim === null ? [] : [{ name: "tiered-store", mountPath: TIERED_STORAGE_PATHS.store }]),
    ],
    env:
      secret === null
        ? []
        : AWS_KEY_VARIABLES.map((key) => ({ name: key, valueFrom: { secretKeyRef: { name: secret, key } } })),
    resources: addEphemeralStorage(brokers.resources, cache),
    accountAnnotations: Object.keys(accountAnnotations).length > 0 ? accountAnnotations : undefined,
  };
}

/**
 * Requests the extra storage, because a pod that exceeds its ephemeral storage request is evicted first from a full
 * node.
 */
function addEphemeralStorage({ requests, limits }: ContainerResources, extra: string): ContainerResources {
  const bytes = (parseQuantityBytes(requests["ephemeral-storage"]) ?? 0) + (parseQuantityBytes(extra) ?? 0);
  return { requests: { ...requests, "ephemeral-storage": `${Math.ceil(bytes / 2 ** 20)}Mi` }, limits };
}

interface FetcherArgs {
  /** Name of the brokers' StatefulSet. */
  readonly brokers: string;
  readonly labels: Labels;
  /** The program that fetches plugins. */
  readonly code: string;
}

/**
 * Returns the ConfigMap with which brokers download the plugin's archives, or nothing if the plugin comes from an
 * image.
 */
export function tieredPluginFetcherObjects(
  settings: TieredStorageSettings,
  { brokers, labels, code }: FetcherArgs,
): PlatformObject[] {
  const { image, archives = [] } = settings.plugin;
  if (!hasTieredStore(settings) || image !== undefined) return [];
  const list = `${JSON.stringify({ [UNPACKED_DIR]: archives }, null, 2)}\n`;
  const data = { [PLUGIN_FETCHER_FILES.program]: code, [PLUGIN_FETCHER_FILES.list]: list };
  return [{ kind: "ConfigMap", id: "fetcher", name: fetcherName(brokers), labels, body: { data } }];
}
