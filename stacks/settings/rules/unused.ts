/**
 * Rules for the settings of a disabled component. Whoever wrote them probably believes that the component runs, which
 * is dangerous for backups, for example.
 */

import { ALWAYS_WARNING, listNonAbsentUsers, type SettingsRule, userSettingPath } from "../../../components/rule.ts";
import { isJsonObject } from "../../../components/shared/settings/path.ts";
import {
  CONTROLLER_PLACEMENT_KEYS,
  CONTROLLER_POD_KEYS,
  findIneffectiveSettings,
} from "../mistakes/ineffectiveSettings.ts";
import { settingKeysAt } from "../schemaKeys.ts";

const POD_SETTING_KEYS = new Set([...CONTROLLER_POD_KEYS, ...CONTROLLER_PLACEMENT_KEYS]);

export const UNUSED_SETTINGS_RULES: readonly SettingsRule[] = [
  {
    id: "part-not-enabled",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "If the stack file has settings for a component, it should also set that component's `enabled`. Otherwise the component stays disabled, and the settings have no effect.",
    check: (settings, { own }) =>
      Object.entries(settings).flatMap(([component, resolved]: [string, unknown]) => {
        const isOff =
          isJsonObject(resolved) && resolved["enabled"] === false && settingKeysAt([component]).includes("enabled");
        const written = own([component]);
        const keys = isJsonObject(written) ? Object.keys(written) : [];
        // Rack awareness has its own rule.
        if (!isOff || keys.length === 0 || keys.includes("enabled") || component === "rackAwareness") return [];
        return [
          {
            path: `${component}.enabled`,
            found: `false by default, although the stack file sets ${component}.${keys.join(`, ${component}.`)}`,
            expected: "true, because these settings have no effect otherwise",
            remedy: `set ${component}.enabled=true, or false to keep them for later`,
          },
        ];
      }),
  },
  {
    id: "ensemble-not-used",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A stack file with ZooKeeper settings should also set `coordination.mode`, because the default mode, `kraft`, ignores those settings.",
    check: ({ coordination }, { own }) => {
      const written = own(["zookeeper"]);
      const expectsZooKeeper =
        isJsonObject(written) && Object.keys(written).length > 0 && own(["coordination", "mode"]) === undefined;
      if (!expectsZooKeeper || coordination.mode === "zookeeper") return [];
      return [
        {
          path: "coordination.mode",
          found: "kraft by default, although the stack file has zookeeper settings",
          expected: "an explicit mode",
          remedy:
            "remove zookeeper, which Kafka 4 does not use; for an older cluster, set coordination.mode to zookeeper",
        },
      ];
    },
  },
  {
    id: "controllers-not-used",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "If you configure the controllers' pods, you should set `controllers.mode: dedicated`, because combined nodes use the brokers' settings instead.",
    check: ({ coordination, controllers: { mode } }, { own }) => {
      const written = own(["controllers"]);
      const keys = isJsonObject(written) ? Object.keys(written).filter((key) => POD_SETTING_KEYS.has(key)) : [];
      if (coordination.mode !== "kraft" || mode !== "combined" || keys.length === 0) return [];
      const places = keys.map((key) => (CONTROLLER_PLACEMENT_KEYS.includes(key) ? "scheduling" : "kafka"));
      return [
        {
          path: "controllers.mode",
          found: `combined, although the stack file sets controllers.${keys.join(", controllers.")}`,
          expected: "dedicated, because these settings have no effect otherwise",
          remedy: `move these settings to ${[...new Set(places)].join(" and ")}; for a new stack, you can set controllers.mode=dedicated instead`,
        },
      ];
    },
  },
  {
    id: "setting-without-effect",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The stack file should not have a setting that the other settings leave without effect, such as a certificate's duration in a stack without TLS.",
    check: findIneffectiveSettings,
  },
  {
    id: "user-without-rights",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "A user should have a role or an ACL. Without either, the user can log in, but every request is denied.",
    check: (settings) =>
      listNonAbsentUsers(settings)
        .filter(({ user }) => user.team === undefined && user.grants.length === 0 && user.acls.length === 0)
        .map(({ name }) => ({
          path: userSettingPath(name, "roles"),
          found: "none",
          expected: "at least one role or ACL",
          remedy: "write roles, such as [{ role: consumer, topics: [<topic>] }]",
        })),
  },
];
