/** Rules of what connectors refer to. */

import { mayBeSecret, NOT_SHOWN, tellsSecret } from "../../kafka/values/plainSecrets.ts";
import type { PartRule } from "../shared/part.ts";
import { WARNING } from "../shared/rule.ts";
import { foreignReferences, OWNED_CONNECTOR_KEYS, secretsIn, topicsOf } from "./config/declared.ts";
import { hasSource } from "./config/plugins.ts";
import { ownedWorkerKey } from "./config/workerSettings.ts";
import { at, ofConnectors, unknown } from "./connectorRule.ts";
import type { ConnectStack } from "./stack.ts";

export const CONNECT_RULES: readonly PartRule<ConnectStack>[] = [
  {
    id: "connect-plugin-waits",
    severity: WARNING,
    overridable: true,
    summary: "Each plugin has an image or archives: its connectors aren't created before.",
    check: ({ connect, environment }, { own }) =>
      Object.entries(connect.plugins).flatMap(([name, plugin]) => {
        if (!connect.enabled || hasSource(plugin)) return [];
        const waiting = Object.entries(connect.connectors).flatMap(([one, { plugin: wanted }]) =>
          wanted === name ? [one] : [],
        );
        const isStated = own(["connect", "plugins", name]) !== undefined;
        // The preset's own connector: on a stack to try things nobody has asked for it yet.
        if (
          environment === "dev" &&
          !isStated &&
          waiting.every((one) => own(["connect", "connectors", one]) === undefined)
        )
          return [];
        return [
          {
            path: `connect.plugins.${name}.image`,
            found: "nothing",
            expected: `an image that has the plugin${waiting.length > 0 ? `; ${waiting.join(", ")} waits for it` : ""}`,
            remedy: `set connect.plugins.${name}.image=<image>, or its archives, as docs/connect.md shows`,
          },
        ];
      }),
  },
  ofConnectors(
    "error",
    {
      id: "connector-topic-unknown",
      summary: "Topics of connectors are declared: a misspelt one would never have records.",
    },
    (name, connector, { topics }) => {
      const known = topics.items.filter(({ state }) => state === "present").map((topic) => topic.name);
      return topicsOf(connector)
        .filter(({ topic }) => !known.includes(topic))
        .map(({ topic, key }) =>
          unknown(
            at(name, key),
            topic,
            known,
            "a topic of topics.items",
            "declare the topic in topics.items, or take the connector out",
          ),
        );
    },
  ),
  ofConnectors(
    "error",
    { id: "connector-plugin-unknown", summary: "A connector's plugin is one of connect.plugins." },
    (name, { plugin }, { connect }) =>
      plugin === undefined || Object.hasOwn(connect.plugins, plugin)
        ? []
        : [
            unknown(
              at(name, "plugin"),
              plugin,
              Object.keys(connect.plugins),
              "a plugin of connect.plugins",
              `set connect.plugins.${plugin}.image=<image>`,
            ),
          ],
  ),
  ofConnectors(
    "error",
    {
      id: "connector-secret-unknown",
      summary: "Secrets that a connector's config references are listed in its secrets.",
    },
    (name, { config = {}, secrets = {} }) =>
      Object.entries(config).flatMap(([key, value]) =>
        secretsIn(value)
          .filter((secret) => !Object.hasOwn(secrets, secret))
          .map((secret) =>
            unknown(
              at(name, `config["${key}"]`),
              secret,
              Object.keys(secrets),
              "one of the connector's secrets",
              `set ${at(name, `secrets.${secret}`)}=<Secret>`,
            ),
          ),
      ),
  ),
  ofConnectors(
    "error",
    {
      id: "connector-provider-unknown",
      summary:
        "A connector's config only references its own `secrets`: a reference to another config provider would not be resolved.",
    },
    (name, { config = {}, secrets = {} }) =>
      Object.entries(config).flatMap(([key, value]) =>
        foreignReferences(value).map(({ reference, path, key: part }) => {
          const secret = path.split("/").at(-1) ?? "";
          const [known] = Object.entries(secrets).find(([, object]) => object === secret) ?? [];
          const write = `write \${${known ?? "login"}:${part || "<key>"}} here`;
          return {
            path: at(name, `config["${key}"]`),
            found: reference,
            expected: "a reference to a key of one of the connector's secrets",
            remedy: known === undefined ? `set ${at(name, "secrets.login")}=<Secret>, and ${write}` : write,
          };
        }),
      ),
  ),
  ofConnectors(
    "error",
    {
      id: "connector-secret-plain",
      summary:
        "Connectors reference passwords in Secrets: Connect stores their config in a topic and returns it over REST.",
    },
    (name, { config = {} }) =>
      Object.entries(config)
        .filter(([key, value]) => secretsIn(value).length === 0 && tellsSecret(key, value))
        .map(([key]) => ({
          path: at(name, `config["${key}"]`),
          found: NOT_SHOWN,
          expected: "a reference to a key of a Secret",
          remedy: `set ${at(name, "secrets.login")}=<Secret>, and write \${login:<key>} here`,
        })),
  ),
  ofConnectors(
    "error",
    {
      id: "connector-key-owned",
      summary: "Settings from which ACLs and topics are derived are set next to a connector's config, not in it.",
    },
    (name, { config = {} }) =>
      Object.keys(config).flatMap((key) =>
        Object.hasOwn(OWNED_CONNECTOR_KEYS, key)
          ? [
              {
                path: at(name, `config["${key}"]`),
                found: key,
                expected: "a setting that does not follow from the rest of the connector",
                remedy: `take it out, and use ${OWNED_CONNECTOR_KEYS[key]}`,
              },
            ]
          : [],
      ),
  ),
  ofConnectors(
    "error",
    {
      id: "connector-client-override",
      summary: "Connectors share the workers' clients: Connect refuses a connector that brings settings for them.",
    },
    (name, { config = {} }, { connect }) =>
      (connect.config["connector.client.config.override.policy"] ?? "None") !== "None"
        ? []
        : Object.entries(config).flatMap(([key, value]) => {
            const [, client, property] = /^(producer|consumer|admin)\.override\.(.+)$/.exec(key) ?? [];
            if (client === undefined || property === undefined) return [];
            const why = ownedWorkerKey(`${client}.${property}`);
            return [
              {
                path: at(name, `config["${key}"]`),
                found: key,
                expected: "settings of the connector itself",
                remedy:
                  why === undefined
                    ? `take it out, and write it for all connectors: connect.config: { ${client}.${property}: ${mayBeSecret(key, value) ? "<value>" : JSON.stringify(value)} }`
                    : `take it out: ${why}`,
              },
            ];
          }),
  ),
];
