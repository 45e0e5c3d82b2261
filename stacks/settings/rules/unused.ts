/** Settings of a part that is off: whoever wrote them takes it for one that runs, such as backups. */

import { presentUsers, type Rule, userPath, WARNING } from "../../../components/rule.ts";
import { isTree } from "../../../components/shared/settings/path.ts";
import { keysAt } from "../schemaKeys.ts";

const OF_PODS = new Set(["replicas", "heap", "jvmOptions", "resources", "storage"]);

export const UNUSED_RULES: readonly Rule[] = [
  {
    id: "part-not-enabled",
    severity: WARNING,
    overridable: true,
    summary: "A part with settings of its own in the stack file is enabled there, or switched off by enabled: false.",
    check: (settings, { own }) =>
      Object.entries(settings).flatMap(([part, resolved]: [string, unknown]) => {
        const isOff = isTree(resolved) && resolved["enabled"] === false && keysAt([part]).includes("enabled");
        const said = own([part]);
        const keys = isTree(said) ? Object.keys(said) : [];
        // Zones have a rule of their own.
        if (!isOff || keys.length === 0 || keys.includes("enabled") || part === "rackAwareness") return [];
        return [
          {
            path: `${part}.enabled`,
            found: `false by default, beside ${part}.${keys.join(`, ${part}.`)}`,
            expected: "true, as nothing reads these before",
            remedy: `set ${part}.enabled=true, or false to keep them for later`,
          },
        ];
      }),
  },
  {
    id: "ensemble-not-used",
    severity: WARNING,
    overridable: true,
    summary: "A stack file with settings of ZooKeeper also sets coordination.mode: the default, kraft, ignores them.",
    check: ({ coordination }, { own }) => {
      const said = own(["zookeeper"]);
      const isMeant = isTree(said) && Object.keys(said).length > 0 && own(["coordination", "mode"]) === undefined;
      if (!isMeant || coordination.mode === "zookeeper") return [];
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
    severity: WARNING,
    overridable: true,
    summary:
      "Settings of the controllers' pods need `controllers.mode: dedicated`: combined nodes use those of the brokers.",
    check: ({ coordination, controllers: { mode } }, { own }) => {
      const said = own(["controllers"]);
      const keys = isTree(said) ? Object.keys(said).filter((key) => OF_PODS.has(key)) : [];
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
    severity: WARNING,
    overridable: true,
    summary: "A user has a role or an ACL: without any it can authenticate, and every request is denied.",
    check: (settings) =>
      presentUsers(settings)
        .filter(({ user }) => user.team === undefined && user.grants.length === 0 && user.acls.length === 0)
        .map(({ name }) => ({
          path: userPath(name, "roles"),
          found: "none",
          expected: "what it may do, as the brokers refuse all else",
          remedy: "write roles, such as [{ role: consumer, topics: [orders] }]",
        })),
  },
];
