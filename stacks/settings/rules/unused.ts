/**
 * Rules for the settings of a disabled component. Whoever wrote them probably believes that the component runs, which
 * is dangerous for backups, for example.
 */

import { ALWAYS_WARNING, listNonAbsentUsers, type SettingsRule, userSettingPath } from "../../../components/rule.ts";
import { isJsonObject } from "../../../components/shared/settings/path.ts";
import { settingKeysAt } from "../schemaKeys.ts";

const POD_SETTING_KEYS = new Set(["replicas", "heap", "jvmOptions", "resources", "storage"]);

export const UNUSED_SETTINGS_RULES: readonly SettingsRule[] = [
  {
    id: "part-not-enabled",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "A part with settings of its own in the stack file is enabled there, or switched off by enabled: false.",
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
            found: `false by default, beside ${component}.${keys.join(`, ${component}.`)}`,
            expected: "true, as nothing reads these before",
            remedy: `set ${component}.enabled=true, or false to keep them for later`,
          },
        ];
      }),
  },
  {
    id: "ensemble-not-used",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "A stack file with settings of ZooKeeper also sets coordination.mode: the default, kraft, ignores them.",
    check: ({ coordination }, { own }) => {
      const written = own(["zookeeper"]);
      const expectsZooKeeper =
        isJsonObject(written) && Object.keys(written).length > 0 && own(["coordination", "mode"]) === undefined;
      if (!expectsZooKeeper || coordination.mode === "zookeeper") return [];
      return [
        {
          path: "coordination.mode",
          found: "kraft by default, beside settings of zookeeper",
          expected: "a word of the stack file's",
          remedy: "take zookeeper out: Kafka 4 runs without; an older cluster's has coordination.mode zookeeper",
        },
      ];
    },
  },
  {
    id: "controllers-not-used",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "Settings of the controllers' pods need `controllers.mode: dedicated`: combined nodes use those of the brokers.",
    check: ({ coordination, controllers: { mode } }, { own }) => {
      const written = own(["controllers"]);
      const keys = isJsonObject(written) ? Object.keys(written).filter((key) => POD_SETTING_KEYS.has(key)) : [];
      if (coordination.mode !== "kraft" || mode !== "combined" || keys.length === 0) return [];
      return [
        {
          path: "controllers.mode",
          found: `combined, beside controllers.${keys.join(", controllers.")}`,
          expected: "dedicated, as nothing reads these before",
          remedy: `take them out, and set those of kafka; a new stack may have controllers.mode=dedicated`,
        },
      ];
    },
  },
  {
    id: "user-without-rights",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "A user has a role or an ACL: without any it can authenticate, and every request is denied.",
    check: (settings) =>
      listNonAbsentUsers(settings)
        .filter(({ user }) => user.team === undefined && user.grants.length === 0 && user.acls.length === 0)
        .map(({ name }) => ({
          path: userSettingPath(name, "roles"),
          found: "none",
          expected: "what it may do, as the brokers refuse all else",
          remedy: "write roles, such as [{ role: consumer, topics: [orders] }]",
        })),
  },
];
