/** Rules for the plugins, topics and Secrets that connectors refer to, and for their other keys. */

import { groupBy } from "../../kafka/values/lists.ts";
import { createNameIndex } from "../../kafka/values/nameIndex.ts";
import { exposesSecret, mayBeSecret, REDACTED_PLACEHOLDER } from "../../kafka/values/redaction.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import { memoize } from "../shared/memoize.ts";
import { ALWAYS_WARNING } from "../shared/rule.ts";
import { AUTO_RESTART_RULE } from "./autoRestartRule.ts";
import {
  connectorTopicReferences,
  findUnresolvableProviderRefs,
  RESERVED_CONNECTOR_KEYS,
  referencedSecretNames,
} from "./config/declared.ts";
import { hasPluginSource } from "./config/plugins.ts";
import { reservedWorkerKeyReason } from "./config/workerSettings.ts";
import { connectorSettingPath, defineConnectorRule, unknownReferenceFinding } from "./connectorRule.ts";
import { PLUGIN_RELEASE_RULE } from "./pluginReleaseRule.ts";
import type { ConnectSettingsView } from "./settingsView.ts";

const indexPresentTopics = memoize(({ items }: ConnectSettingsView["topics"]) =>
  createNameIndex(items.filter(({ state }) => state === "present").map(({ name }) => name)),
);
const indexKeys = memoize((map: object) => createNameIndex(Object.keys(map)));
const groupConnectorsByPlugin = memoize(({ connectors }: ConnectSettingsView["connect"]) =>
  groupBy(Object.keys(connectors), (name) => connectors[name]?.plugin),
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
  defineConnectorRule(
    "error",
    {
      id: "connector-secret-unknown",
      summary: "Every Secret that a connector's config refers to must be listed in the connector's `secrets`.",
    },
    (name, { config = {}, secrets = {} }) =>
      Object.entries(config).flatMap(([key, value]) =>
        referencedSecretNames(value)
          .filter((secret) => !Object.hasOwn(secrets, secret))
          .map((secret) =>
            unknownReferenceFinding(
              connectorSettingPath(name, `config["${key}"]`),
              secret,
              indexKeys(secrets),
              "one of the connector's secrets",
              `set ${connectorSettingPath(name, `secrets.${secret}`)}=<Secret>`,
            ),
          ),
      ),
  ),
  defineConnectorRule(
    "error",
    {
      id: "connector-provider-unknown",
      summary:
        "A connector's config must only refer to its own `secrets`, because references to other config providers are not resolved.",
    },
    (name, { config = {}, secrets = {} }) =>
      Object.entries(config).flatMap(([key, value]) =>
        findUnresolvableProviderRefs(value).map(({ reference, path, key: secretKey }) => {
          const secret = path.split("/").at(-1) ?? "";
          const [known] = Object.entries(secrets).find(([, object]) => object === secret) ?? [];
          const write = `write \${${known ?? "login"}:${secretKey || "<key>"}} here`;
          return {
            path: connectorSettingPath(name, `config["${key}"]`),
            found: reference,
            expected: "a reference to a key of one of the connector's secrets",
            remedy:
              known === undefined ? `set ${connectorSettingPath(name, "secrets.login")}=<Secret>, and ${write}` : write,
          };
        }),
      ),
  ),
  defineConnectorRule(
    "error",
    {
      id: "connector-secret-plain",
      summary:
        "A connector's passwords must be references to Secrets, because Connect stores the config in a topic and returns it over REST.",
    },
    (name, { config = {} }) =>
      Object.entries(config)
        .filter(([key, value]) => referencedSecretNames(value).length === 0 && exposesSecret(key, value))
        .map(([key]) => ({
          path: connectorSettingPath(name, `config["${key}"]`),
          found: REDACTED_PLACEHOLDER,
          expected: "a reference to a key of a Secret",
          remedy: `set ${connectorSettingPath(name, "secrets.login")}=<Secret>, and write \${login:<key>} here`,
        })),
  ),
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
  defineConnectorRule(
    "error",
    {
      id: "connector-client-override",
      summary:
        "A connector must not override client properties, because connectors share the workers' clients and Connect rejects such overrides.",
    },
    (name, { config = {} }, { connect }) =>
      (connect.config["connector.client.config.override.policy"] ?? "None") !== "None"
        ? []
        : Object.entries(config).flatMap(([key, value]) => {
            const [, client, property] = /^(producer|consumer|admin)\.override\.(.+)$/.exec(key) ?? [];
            if (client === undefined || property === undefined) return [];
            const why = reservedWorkerKeyReason(`${client}.${property}`);
            return [
              {
                path: connectorSettingPath(name, `config["${key}"]`),
                found: key,
                expected: "only the connector's own properties",
                remedy:
                  why === undefined
                    ? `remove it, and configure it for all connectors: connect.config: { ${client}.${property}: ${mayBeSecret(key, value) ? "<value>" : JSON.stringify(value)} }`
                    : `remove it, because ${why}`,
              },
            ];
          }),
  ),
  AUTO_RESTART_RULE,
  PLUGIN_RELEASE_RULE,
];
