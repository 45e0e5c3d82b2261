/** Checks that the release of Aiven's plugin can run on the stack's Kafka release. */
import { findKafkaVersionInfo, isReleaseBefore, requireKafkaVersionInfo } from "../../kafka/versions.ts";
import { ALWAYS_ERROR, type SettingsRule } from "../rule.ts";
import type { Settings } from "../settings.ts";
import { pluginRelease } from "./archives.ts";
import { readPluginConfig } from "./pluginConfig.ts";

/** Kafka 4.4 has moved `ByteBufferInputStream` to another package, and the plugin uses that class up to this release. */
const INCOMPATIBLE = { kafkaFrom: "4.4", pluginUpTo: "1.1.1" } as const;

const needsNewerPlugin = ({ kafka: { version, config } }: Settings): boolean =>
  readPluginConfig(config) !== undefined &&
  findKafkaVersionInfo(version) !== undefined &&
  !isReleaseBefore(version, INCOMPATIBLE.kafkaFrom);

export const PLUGIN_RELEASE_RULE: SettingsRule = {
  id: "tiered-plugin-too-old",
  severity: ALWAYS_ERROR,
  overridable: true,
  summary: `With Kafka ${INCOMPATIBLE.kafkaFrom} or later, the tiered storage plugin must be newer than ${INCOMPATIBLE.pluginUpTo}, because earlier releases need a class that Kafka has moved.`,
  check: (settings) => {
    if (!needsNewerPlugin(settings)) return [];
    // A snapshot is named after the next release, but it may have been built long before that release.
    const isSnapshot = settings.tieredStorage.plugin.archives?.some(({ url }) => url.includes("-SNAPSHOT."));
    const release = isSnapshot ? undefined : pluginRelease(settings.tieredStorage);
    if (release !== undefined && isReleaseBefore(INCOMPATIBLE.pluginUpTo, release)) return [];
    return [
      {
        path: "kafka.version",
        found: `${settings.kafka.version}, with ${release === undefined ? "an unknown release" : `release ${release}`} of the tiered storage plugin`,
        expected: `a release before ${INCOMPATIBLE.kafkaFrom}, unless the plugin was built for Kafka ${INCOMPATIBLE.kafkaFrom}`,
        remedy: `set kafka.version=${requireKafkaVersionInfo("4.3.0").newest}, or override this rule if your plugin supports Kafka ${INCOMPATIBLE.kafkaFrom}`,
      },
    ];
  },
};
