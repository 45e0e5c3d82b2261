/** The rule for a connector's `autoRestart` that has no effect. */

import type { RuleFinding } from "../shared/settings/problem.ts";
import { connectorSettingPath, defineConnectorRule } from "./connectorRule.ts";
import type { DeclaredConnector } from "./settings.ts";

/** @param forAll the value of `connect.autoRestart` */
function findUnusedFlag(name: string, { autoRestart }: DeclaredConnector, forAll: boolean | undefined): RuleFinding[] {
  // An opt-out may be kept for later while restarts are explicitly switched off.
  if (autoRestart === undefined || forAll === true || autoRestart === forAll) return [];
  return [
    {
      path: connectorSettingPath(name, "autoRestart"),
      found: `${autoRestart}, but connect.autoRestart is ${forAll ?? "not set"}`,
      expected: "connect.autoRestart: true, because no connector is restarted without it",
      remedy: autoRestart
        ? "set connect.autoRestart=true, and give autoRestart: false to each connector that must not be restarted"
        : "set connect.autoRestart=true to restart the other connectors, or false to keep this setting for later",
    },
  ];
}

/** Connect accepts config keys that no plugin knows, so nothing else would report this one. */
function findFlagInConfig(name: string, { config = {} }: DeclaredConnector): RuleFinding[] {
  const value = config["autoRestart"];
  if (value === undefined) return [];
  const setting = value === "false" ? `${connectorSettingPath(name, "autoRestart")}=false` : "connect.autoRestart=true";
  return [
    {
      path: connectorSettingPath(name, "config.autoRestart"),
      found: "autoRestart",
      expected: "only the connector's own properties, because Kafka Connect ignores this key",
      remedy: `remove it, and set ${setting}`,
    },
  ];
}

export const AUTO_RESTART_RULE = defineConnectorRule(
  "warning",
  {
    id: "connector-restart-unused",
    summary:
      "A connector should set `autoRestart` only if `connect.autoRestart` is true. The setting has no effect otherwise, or if you put it inside the connector's `config`.",
  },
  (name, connector, { connect }) => [
    ...findUnusedFlag(name, connector, connect.autoRestart),
    ...findFlagInConfig(name, connector),
  ],
);
