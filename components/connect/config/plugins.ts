/** Plugins of Kafka Connect: where they come from, and where workers have them. */
import type { ConnectSettings } from "../settings.ts";

export type Plugin = ConnectSettings["plugins"][string];
/** A file that holds a plugin or a part of one. */
export type Archive = NonNullable<Plugin["archives"]>[number];

/** Below it each plugin has a folder of its own, so that none sees the libraries of another. */
export const PLUGIN_FOLDER = "/opt/kafka-platform/plugins";

/** Where an image has its plugins unless the stack says otherwise. */
export const IMAGE_FOLDER = "/plugins";

/** Whether anybody has said yet where the plugin comes from. */
export const hasSource = ({ image, archives = [] }: Plugin): boolean => image !== undefined || archives.length > 0;

/** Files of the workers' ConfigMap by which archives are fetched. */
export const FETCH_FILES = { program: "plugins.mjs", list: "plugins.json" } as const;

/** What {@link FETCH_FILES}.list holds: plugin → its archives. */
export type ArchiveList = Readonly<Record<string, readonly Archive[]>>;
