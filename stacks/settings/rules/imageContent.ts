/** The rule that checks whether the brokers' image contains the Java classes that the settings specify. */

import { hasPluginSource } from "../../../components/connect/config/plugins.ts";
import { reservedWorkerKeyReason } from "../../../components/connect/config/workerSettings.ts";
import { ALWAYS_ERROR, type SettingsRule } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import { findMissingPluginClasses, withoutPluginClassPathKeys } from "../../../kafka/pluginClasses.ts";
import { originalKafkaImage } from "../jvms.ts";

interface ConfigSection {
  readonly path: readonly string[];
  readonly config: Readonly<Record<string, string>>;
  /** The part of the remedy that suggests another way to provide a class. */
  readonly orElse: string;
}

/**
 * Returns the Connect and MirrorMaker configs from the stack file. Connect is skipped if it has a plugin, which may
 * contain any class.
 */
function workerConfigs({ connect, mirrorMaker }: Settings): ConfigSection[] {
  const hasPlugins = Object.values(connect.plugins).some(hasPluginSource);
  const userEntries = Object.entries(connect.config).filter(([key]) => reservedWorkerKeyReason(key) === undefined);
  const mirrorConfigs = Object.entries(mirrorMaker.clusters).map(([alias, { config = {} }]) => ({
    path: ["mirrorMaker", "clusters", alias, "config"],
    config,
    orElse: "",
  }));
  return [
    ...(connect.enabled && !hasPlugins
      ? [
          {
            path: ["connect", "config"],
            config: Object.fromEntries(userEntries),
            orElse: " add its plugin to connect.plugins,",
          },
        ]
      : []),
    ...(mirrorMaker.enabled
      ? [{ path: ["mirrorMaker", "config"], config: mirrorMaker.config, orElse: "" }, ...mirrorConfigs]
      : []),
  ];
}

export const IMAGE_CONTENT_RULES: readonly SettingsRule[] = [
  {
    id: "class-not-in-image",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "Any class that you configure for brokers, Kafka Connect or MirrorMaker must be in the image. Otherwise the pods do not start. The official image contains only Kafka's own classes.",
    check: (settings, { parsed }) =>
      // Check `kafka.config` as the user wrote it. The resolved config also has properties that the program adds, and
      // the program provides their classes itself.
      [
        { path: ["kafka", "config"], config: withoutPluginClassPathKeys(parsed.kafka.config), orElse: "" },
        ...workerConfigs(settings),
      ].flatMap(({ path, config, orElse }) =>
        Object.entries(config).flatMap(([key, value]) =>
          findMissingPluginClasses(originalKafkaImage(settings), key, value).map((name) => ({
            path: formatSettingPath([...path, key]),
            found: name,
            expected: `a class that is in ${settings.kafka.image}`,
            remedy: `remove it,${orElse} or set kafka.image to your own image that adds its jar`,
          })),
        ),
      ),
  },
];
