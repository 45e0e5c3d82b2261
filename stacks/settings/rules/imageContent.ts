/** What the image of the brokers has to hold for them to start: the classes and the JVM flags that the settings name. */

import { hasSource } from "../../../components/connect/config/plugins.ts";
import { ownedWorkerKey } from "../../../components/connect/config/workerSettings.ts";
import { ERROR, type Rule } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { formatPath } from "../../../components/shared/settings/path.ts";
import { javaOf } from "../../../kafka/images.ts";
import { removedFlag } from "../../../kafka/javaFlags.ts";
import { missingClasses } from "../../../kafka/pluginClasses.ts";

interface Named {
  readonly path: readonly string[];
  readonly config: Readonly<Record<string, string>>;
  /** Another way to bring a class. */
  readonly orElse: string;
}

/** What workers are told by the stack file. Connect's may have any class once they have a plugin. */
function ofWorkers({ connect, mirrorMaker }: Settings): Named[] {
  const hasPlugins = Object.values(connect.plugins).some(hasSource);
  const own = Object.entries(connect.config).filter(([key]) => ownedWorkerKey(key) === undefined);
  const copies = Object.entries(mirrorMaker.clusters).map(([alias, { config = {} }]) => ({
    path: ["mirrorMaker", "clusters", alias, "config"],
    config,
    orElse: "",
  }));
  return [
    ...(connect.enabled && !hasPlugins
      ? [
          {
            path: ["connect", "config"],
            config: Object.fromEntries(own),
            orElse: " name its plugin in connect.plugins,",
          },
        ]
      : []),
    ...(mirrorMaker.enabled
      ? [{ path: ["mirrorMaker", "config"], config: mirrorMaker.config, orElse: "" }, ...copies]
      : []),
  ];
}

export const IMAGE_CONTENT_RULES: readonly Rule[] = [
  {
    id: "class-not-in-image",
    severity: ERROR,
    overridable: true,
    summary:
      "Classes that the config of brokers, Connect's workers and MirrorMaker names are in the image: Kafka's official image only has Kafka's own, and nothing would start with others.",
    check: (settings, { parsed }) =>
      // As written: what the program adds to the properties, it brings along.
      [{ path: ["kafka", "config"], config: parsed.kafka.config, orElse: "" }, ...ofWorkers(settings)].flatMap(
        ({ path, config, orElse }) =>
          Object.entries(config).flatMap(([key, value]) =>
            missingClasses(settings.kafka.image, key, value).map((name) => ({
              path: formatPath([...path, key]),
              found: name,
              expected: `a class that is in ${settings.kafka.image}`,
              remedy: `take it out,${orElse} or set kafka.image to an image of your own that adds its jar`,
            })),
          ),
      ),
  },
  {
    id: "jvm-flag-removed",
    severity: ERROR,
    overridable: true,
    summary: "JVM flags are supported by the image's Java: it doesn't start with others.",
    check: ({ kafka: { image, version, jvmOptions }, controllers }) => {
      const java = javaOf(image, version);
      const lists = { "kafka.jvmOptions": jvmOptions, "controllers.jvmOptions": controllers.jvmOptions };
      return Object.entries(lists).flatMap(([path, flags]) =>
        flags.flatMap((flag) => {
          const remedy = removedFlag(java, flag);
          return remedy === undefined
            ? []
            : [{ path, found: flag, expected: `a flag that Java ${java} knows`, remedy }];
        }),
      );
    },
  },
];
