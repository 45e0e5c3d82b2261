/** What a broker's pod needs for tiered storage: the plugin's jars in one folder, a cache, and the way to the store. */
import type { types } from "@pulumi/kubernetes";
import { quantityBytes } from "../../kafka/values/units.ts";
import { FETCH_FILES, IMAGE_FOLDER } from "../connect/config/plugins.ts";
import { shortDigest } from "../shared/digest.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { type ContainerResources, hardenedContainer, scratch } from "../shared/pod.ts";
import { TIERED_PATHS } from "./properties.ts";
import { hasStore, type TieredSettings } from "./settings.ts";

export interface TieredPods {
  readonly initContainers: readonly types.input.core.v1.Container[];
  readonly volumes: readonly types.input.core.v1.Volume[];
  /** Of the server's container. */
  readonly mounts: readonly types.input.core.v1.VolumeMount[];
  readonly env: readonly types.input.core.v1.EnvVar[];
  readonly resources: ContainerResources;
  readonly accountAnnotations: Labels | undefined;
}

interface Brokers {
  readonly name: string;
  readonly resources: ContainerResources;
  /** Image and size of the containers that bring the plugin. */
  readonly agent: { readonly image: string; readonly resources: ContainerResources };
}

const fetcherName = (brokers: string): string => `${brokers}-tiered-plugin`;
const FETCHER = "/opt/kafka-platform/tiered-fetcher";
/** The fetcher makes a folder of this name. */
const UNPACKED = "unpacked";
/** The default credentials of the AWS SDK are read from these, so that no key is in a ConfigMap. */
const KEYS = ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"];

/** Undefined for a stack without tiered storage. */
export function tieredPods(settings: TieredSettings | undefined, brokers: Brokers): TieredPods | undefined {
  if (settings === undefined || !hasStore(settings)) return undefined;
  const { plugin, claim, secret, cache, accountAnnotations } = settings;
  const jars = { name: "tiered-plugin", mountPath: TIERED_PATHS.plugin };
  const fetcher = { name: "tiered-fetcher", mountPath: FETCHER, readOnly: true };
  const common = { ...hardenedContainer, ...brokers.agent };
  const fetching = {
    ...common,
    name: "fetch-tiered-plugin",
    command: ["node", ...Object.values(FETCH_FILES).map((file) => `${FETCHER}/${file}`), TIERED_PATHS.plugin],
    // The list is in a ConfigMap, whose change alone restarts no broker.
    env: [{ name: "ARCHIVES_DIGEST", value: shortDigest(plugin.archives ?? []) }],
    volumeMounts: [fetcher, jars],
  };
  const fetches = plugin.image === undefined;
  const source = fetches ? `${TIERED_PATHS.plugin}/${UNPACKED}` : (plugin.folder ?? IMAGE_FOLDER);
  // Each archive has a folder named by its release, and Kafka's class path doesn't look into folders.
  const collecting = {
    ...common,
    name: "tiered-plugin",
    image: plugin.image ?? common.image,
    command: ["find", source, "-name", "*.jar", "-exec", "cp", "-f", "{}", TIERED_PATHS.plugin, ";"],
    volumeMounts: [jars],
  };
  return {
    initContainers: fetches ? [fetching, collecting] : [collecting],
    volumes: [
      scratch(jars.name),
      // Without a size limit, which would evict the broker: the plugin keeps to its own only roughly.
      scratch("tiered-cache"),
      ...(fetches ? [{ name: fetcher.name, configMap: { name: fetcherName(brokers.name) } }] : []),
      ...(claim === null ? [] : [{ name: "tiered-store", persistentVolumeClaim: { claimName: claim } }]),
    ],
    mounts: [
      { ...jars, readOnly: true },
      { name: "tiered-cache", mountPath: TIERED_PATHS.cache },
      ...(claim === null ? [] : [{ name: "tiered-store", mountPath: TIERED_PATHS.store }]),
    ],
    env: secret === null ? [] : KEYS.map((key) => ({ name: key, valueFrom: { secretKeyRef: { name: secret, key } } })),
    resources: withScratch(brokers.resources, cache),
    accountAnnotations: Object.keys(accountAnnotations).length > 0 ? accountAnnotations : undefined,
  };
}

/** A pod that uses more ephemeral storage than it requests is the first to be evicted from a full node. */
function withScratch({ requests, limits }: ContainerResources, more: string): ContainerResources {
  const bytes = (quantityBytes(requests["ephemeral-storage"]) ?? 0) + (quantityBytes(more) ?? 0);
  return { requests: { ...requests, "ephemeral-storage": `${Math.ceil(bytes / 2 ** 20)}Mi` }, limits };
}

interface FetcherArgs {
  /** Name of the brokers' StatefulSet. */
  readonly brokers: string;
  readonly labels: Labels;
  /** The program that fetches plugins. */
  readonly code: string;
}

/** The ConfigMap by which brokers fetch the plugin's archives; none where an image has the plugin. */
export function fetcherObjects(settings: TieredSettings, { brokers, labels, code }: FetcherArgs): PlatformObject[] {
  const { image, archives = [] } = settings.plugin;
  if (!hasStore(settings) || image !== undefined) return [];
  const list = `${JSON.stringify({ [UNPACKED]: archives }, null, 2)}\n`;
  const data = { [FETCH_FILES.program]: code, [FETCH_FILES.list]: list };
  return [{ kind: "ConfigMap", id: "fetcher", name: fetcherName(brokers), labels, body: { data } }];
}
