/** Rules of the workers' own properties, which the stack file has in `connect.config`. */

import { clientKeys, clientsOf } from "../../kafka/catalogue/catalogue.ts";
import { editDistance } from "../../kafka/values/nearest.ts";
import { NOT_SHOWN, tellsSecret } from "../../kafka/values/plainSecrets.ts";
import type { PartRule } from "../shared/part.ts";
import { ERROR, WARNING } from "../shared/rule.ts";
import type { Finding } from "../shared/settings/problem.ts";
import { ownedWorkerKey, unresolvedReferences } from "./config/workerSettings.ts";
import type { ConnectStack } from "./stack.ts";

/** Edits that are a slip. */
const SLIP = 2;
/** Of consumers, and of the workers as members of their own group. */
const OF_WORKERS = ["group.id", "heartbeat.interval.ms", "session.timeout.ms"];

/** The key by which the clients of connectors take what a key is about; undefined where nothing is wrong with it. */
function meant(key: string): string | undefined {
  const [, client, property = ""] = /^(producer|consumer)\.(.+)$/.exec(key) ?? [];
  const [only, ...others] = clientsOf(client === undefined ? key : property);
  if (client === undefined)
    return only === undefined || others.length > 0 || OF_WORKERS.includes(key) ? undefined : `${only}.${key}`;
  if (only !== undefined) return only === client || others.length > 0 ? undefined : `${only}.${property}`;
  const near = clientKeys(client as "producer" | "consumer").find((one) => editDistance(property, one) <= SLIP);
  return near === undefined ? undefined : `${client}.${near}`;
}

/** A rule of each property that the program does not set itself. */
const ofProperties = (
  rule: Omit<PartRule<ConnectStack>, "check">,
  check: (key: string, value: string) => Omit<Finding, "path"> | undefined,
): PartRule<ConnectStack> => ({
  ...rule,
  check: ({ connect: { enabled, config } }) =>
    Object.entries(enabled ? config : {}).flatMap(([key, value]) => {
      const found = check(key, value);
      return found === undefined ? [] : [{ path: `connect.config["${key}"]`, ...found }];
    }),
});

export const WORKER_RULES: readonly PartRule<ConnectStack>[] = [
  ofProperties(
    {
      id: "connect-key-owned",
      severity: ERROR,
      overridable: false,
      summary: "Worker properties that are derived from other settings aren't set in connect.config.",
    },
    (key) => {
      const why = ownedWorkerKey(key);
      return why === undefined
        ? undefined
        : { found: key, expected: "a property that the program does not set itself", remedy: `take it out: ${why}` };
    },
  ),
  ofProperties(
    {
      id: "connect-secret-in-config",
      severity: ERROR,
      overridable: true,
      summary:
        "Worker properties hold no secret: they are stored in a ConfigMap, and only connectors can reference Secrets.",
    },
    (key, value) => {
      const [reference] = unresolvedReferences(value);
      if (ownedWorkerKey(key) !== undefined || (reference === undefined && !tellsSecret(key, value))) return undefined;
      return {
        found: reference ?? NOT_SHOWN,
        expected: reference === undefined ? "no secret" : "text, as no provider of the workers resolves it",
        remedy:
          "take it out, and write it in the config of each connector that needs it, as ${login:<key>} of its secrets",
      };
    },
  ),
  ofProperties(
    {
      id: "connect-key-misplaced",
      severity: WARNING,
      overridable: true,
      summary: "Clients of connectors take their properties from keys that begin with producer. or consumer.",
    },
    (key) => {
      const instead = meant(key);
      return instead === undefined
        ? undefined
        : { found: key, expected: "a key that the workers or their clients know", remedy: `write ${instead}` };
    },
  ),
];
