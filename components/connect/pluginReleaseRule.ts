/** The rule for plugins that cannot run on the workers' Kafka release. */
import { isReleaseBefore } from "../../kafka/versions.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import { ALWAYS_ERROR } from "../shared/rule.ts";
import { formatSettingPath } from "../shared/settings/path.ts";
import type { ConnectSettingsView } from "./settingsView.ts";

/** Kafka 4.4 has moved its class `Sanitizer` to another package, and Debezium uses that class before release 3.7. */
const FIRST_RELEASE = { kafka: "4.4", debezium: "3.7" } as const;
const DEBEZIUM_ARCHIVE = /\/debezium-connector-[a-z\d-]+-(\d+\.\d+\.\d+)\.[^/]+$/;

export const PLUGIN_RELEASE_RULE: ComponentRule<ConnectSettingsView> = {
  id: "connect-plugin-too-old",
  severity: ALWAYS_ERROR,
  overridable: true,
  summary: `With Kafka ${FIRST_RELEASE.kafka} or later, Debezium must be release ${FIRST_RELEASE.debezium} or later, because the tasks of earlier releases fail.`,
  check: ({ connect, kafka }) => {
    if (!connect.enabled || isReleaseBefore(kafka.version, FIRST_RELEASE.kafka)) return [];
    return Object.entries(connect.plugins).flatMap(([name, { archives = [] }]) => {
      const release = archives
        .map(({ url }) => DEBEZIUM_ARCHIVE.exec(url)?.[1])
        .find((found) => found !== undefined && isReleaseBefore(found, FIRST_RELEASE.debezium));
      if (release === undefined) return [];
      return [
        {
          path: formatSettingPath(["connect", "plugins", name, "archives"]),
          found: `Debezium ${release} with Kafka ${kafka.version}`,
          expected: `Debezium ${FIRST_RELEASE.debezium} or later`,
          remedy: "update the archive's url and sha256, and deploy that before you upgrade Kafka",
        },
      ];
    });
  },
};
