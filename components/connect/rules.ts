/** Rules for the plugins and topics that connectors refer to, and the list of all rules for their configs. */

import { createNameIndex } from "../../kafka/values/nameIndex.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import { memoize } from "../shared/memoize.ts";
import { ALWAYS_WARNING } from "../shared/rule.ts";
import { CONNECTOR_ACCESS_RULES } from "./accessRules.ts";
import { AUTO_RESTART_RULE } from "./autoRestartRule.ts";
import { CLIENT_OVERRIDE_RULE } from "./clientOverrideRule.ts";
import { connectorTopicReferences, RESERVED_CONNECTOR_KEYS } from "./config/declared.ts";
import { hasPluginSource } from "./config/plugins.ts";
import { connectorSettingPath, defineConnectorRule, unknownReferenceFinding } from "./connectorRule.ts";
import { IGNORED_KEY_RULE } from "./ignoredKeyRule.ts";
import { PLUGIN_RELEASE_RULE } from "./pluginReleaseRule.ts";
import { CONNECTOR_SECRET_RULES } from "./secretRules.ts";
import type { ConnectSettingsView } from "./settingsView.ts";

const indexPresentTopics = memoize(({ items }: ConnectSettingsView["topics"]) =>
  createNameIndex(items.filter(({ state }) => state === "present").map(({ name }) => name)),
);
const indexKeys = memoize((map: object) => createNameIndex(Object.keys(map)));
const groupConnectorsByPlugin = memoize(({ connectors }: ConnectSettingsView["connect"]) =>
  Map.groupBy(Object.keys(connectors), (name) => connectors[name]?.plugin),
);

export const CONNECT_RULES: readonly ComponentRule<ConnectSettingsView>[] = [
  {
    id: "connect-plugin-waits",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "Each plugin should have an image or archives, because its connectors are not created without them.",
    check: ({ connect, environment }, { own }) =>
      Object.entries(connect.plugins).flatMap(([name, plugin]) => {
        if (!connect.enabled || hasPluginSource(plugin)) return [];
        const waiting = groupConnectorsByPlugin(connect).get(name) ?? [];
        const isUserDefined = own(["connect", "plugins", name]) !== undefined;
        // Do not warn about the preset's own connector on a dev stack, because nobody has asked for it yet.
        if (
          environment === "dev" &&
          !isUserDefined &&
          waiting.every((connector) => own(["connect", "connectors", connector]) === undefined)
        )
          return [];
        return [
          {
            path: `connect.plugins.${name}.image`,
            found: "nothing",
            expected: `an image that contains the plugin${waiting.length > 0 ? `; ${waiting.join(", ")} waits for it` : ""}`,
            remedy: `set connect.plugins.${name}.image=<image>, or its archives, as docs/connect.md shows`,
          },
        ];
      }),
  },
  defineConnectorRule(
    "error",
    {
      id: "connector-topic-unknown",
      summary: "A connector's topics must be declared, because a misspelt topic would never have records.",
    },
    (name, connector, { topics }) => {
      const known = indexPresentTopics(topics);
      return connectorTopicReferences(connector)
        .filter(({ topic }) => !known.has(topic))
        .map(({ topic, key }) =>
          unknownReferenceFinding(
            connectorSettingPath(name, key),
            topic,
            known,
            "a topic that is declared in topics.items",
            "declare the topic in topics.items, or remove the connector",
          ),
        );
    },
  ),
  defineConnectorRule(
    "error",
    { id: "connector-plugin-unknown", summary: "A connector's plugin must be declared in `connect.plugins`." },
    (name, { plugin }, { connect }) =>
      plugin === undefined || Object.hasOwn(connect.plugins, plugin)
        ? []
        : [
            unknownReferenceFinding(
              connectorSettingPath(name, "plugin"),
              plugin,
              indexKeys(connect.plugins),
              "a plugin that is declared in connect.plugins",
              `set connect.plugins.${plugin}.image=<image>`,
            ),
          ],
  ),
  ...CONNECTOR_SECRET_RULES,
  defineConnectorRule(
    "error",
    {
      id: "connector-key-owned",
      summary:
        "A connector's config must not contain keys that the platform derives from the connector's other settings.",
    },
    (name, { config = {} }) =>
      Object.keys(config).flatMap((key) =>
        Object.hasOwn(RESERVED_CONNECTOR_KEYS, key)
          ? [
              {
                path: connectorSettingPath(name, `config["${key}"]`),
                found: key,
                expected: "a key that the platform does not set itself",
                remedy: `remove it, and use ${RESERVED_CONNECTOR_KEYS[key]}`,
              },
            ]
          : [],
      ),
  ),
  IGNORED_KEY_RULE,
  CLIENT_OVERRIDE_RULE,
  ...CONNECTOR_ACCESS_RULES,
  AUTO_RESTART_RULE,
  PLUGIN_RELEASE_RULE,
];
