/** Describes where Kafka Connect plugins come from and where workers store them. */
import type { ConnectSettings } from "../settings.ts";

export type ConnectPlugin = ConnectSettings["plugins"][string];
/** A file that contains a plugin or a part of a plugin. */
export type PluginArchive = NonNullable<ConnectPlugin["archives"]>[number];

/** Each plugin has its own subfolder here, so that it cannot see the libraries of another plugin. */
export const CONNECT_PLUGIN_FOLDER = "/opt/kafka-platform/plugins";

/** The folder in which an image keeps its plugins, unless the stack file specifies another. */
export const DEFAULT_IMAGE_PLUGIN_FOLDER = "/plugins";

/** Returns whether the plugin has an image or archives to be installed from. */
export const hasPluginSource = ({ image, archives = [] }: ConnectPlugin): boolean =>
  image !== undefined || archives.length > 0;

/** The files in the workers' ConfigMap that are used to fetch plugin archives. */
export const PLUGIN_FETCHER_FILES = { program: "plugins.mjs", list: "plugins.json" } as const;

/** The content of {@link PLUGIN_FETCHER_FILES}.list, which maps each plugin to its archives. */
export type ArchivesByPlugin = Readonly<Record<string, readonly PluginArchive[]>>;
