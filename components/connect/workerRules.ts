/** Rules for the worker properties that the stack file sets in `connect.config`. */

import { clientsSupportingKey, knownClientConfigKeys } from "../../kafka/catalogue/catalogue.ts";
import { exposesSecret, REDACTED_PLACEHOLDER } from "../../kafka/values/redaction.ts";
import { editDistance } from "../../kafka/values/suggestions.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING } from "../shared/rule.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import { findUnresolvedWorkerReferences, reservedWorkerKeyReason } from "./config/workerSettings.ts";
import type { ConnectSettingsView } from "./settingsView.ts";

/** The largest edit distance that still counts as a typo. */
const MAX_TYPO_DISTANCE = 2;
/** Consumer properties that also apply to the workers as members of their own group. */
const WORKER_GROUP_KEYS = ["group.id", "heartbeat.interval.ms", "session.timeout.ms"];

/** Returns the key that the connectors' clients expect in place of the given key, or undefined if the key is fine. */
function suggestClientKey(key: string): string | undefined {
  if (/^(?:producer|consumer|admin)\.override\./.test(key)) return key.replace(".override.", ".");
  const [, client, property = ""] = /^(producer|consumer)\.(.+)$/.exec(key) ?? [];
  const [only, ...others] = clientsSupportingKey(client === undefined ? key : property);
  if (client === undefined)
    return only === undefined || others.length > 0 || WORKER_GROUP_KEYS.includes(key) ? undefined : `${only}.${key}`;
  if (only !== undefined) return only === client || others.length > 0 ? undefined : `${only}.${property}`;
  const near = knownClientConfigKeys(client as "producer" | "consumer").find(
    (candidate) => editDistance(property, candidate) <= MAX_TYPO_DISTANCE,
  );
  return near === undefined ? undefined : `${client}.${near}`;
}

/** Builds a rule that checks each property in `connect.config`. */
const workerPropertyRule = (
  rule: Omit<ComponentRule<ConnectSettingsView>, "check">,
  check: (key: string, value: string) => Omit<RuleFinding, "path"> | undefined,
): ComponentRule<ConnectSettingsView> => ({
  ...rule,
  check: ({ connect: { enabled, config } }) =>
    Object.entries(enabled ? config : {}).flatMap(([key, value]) => {
      const found = check(key, value);
      return found === undefined ? [] : [{ path: `connect.config["${key}"]`, ...found }];
    }),
});

export const CONNECT_WORKER_RULES: readonly ComponentRule<ConnectSettingsView>[] = [
  workerPropertyRule(
    {
      id: "connect-key-owned",
      severity: ALWAYS_ERROR,
      overridable: false,
      summary: "`connect.config` must not contain worker properties that the platform derives from other settings.",
    },
    (key) => {
      const why = reservedWorkerKeyReason(key);
      return why === undefined
        ? undefined
        : {
            found: key,
            expected: "a property that the platform does not set itself",
            remedy: `remove it, because ${why}`,
          };
    },
  ),
  workerPropertyRule(
    {
      id: "connect-secret-in-config",
      severity: ALWAYS_ERROR,
      overridable: true,
      summary:
        "Worker properties must not contain secrets, because they are stored in a ConfigMap. Only connectors can refer to Secrets.",
    },
    (key, value) => {
      const [reference] = findUnresolvedWorkerReferences(value);
      if (reservedWorkerKeyReason(key) !== undefined || (reference === undefined && !exposesSecret(key, value)))
        return undefined;
      return {
        found: reference ?? REDACTED_PLACEHOLDER,
        expected:
          reference === undefined ? "no secret" : "a plain value, because workers cannot resolve this reference",
        remedy:
          "remove it, and add it to the config of each connector that needs it, as a reference such as ${login:<key>}",
      };
    },
  ),
  workerPropertyRule(
    {
      id: "connect-key-misplaced",
      severity: ALWAYS_WARNING,
      overridable: true,
      summary:
        "In `connect.config`, properties for the connectors' clients should begin with `producer.` or `consumer.`. Otherwise the connectors ignore them.",
    },
    (key) => {
      const suggestion = suggestClientKey(key);
      if (suggestion === undefined) return undefined;
      const why = reservedWorkerKeyReason(suggestion);
      const remedy = why === undefined ? `write ${suggestion}` : `remove it, because ${why}`;
      return { found: key, expected: "a key that the workers or their clients know", remedy };
    },
  ),
];
