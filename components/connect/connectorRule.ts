/** What rules about connectors are made of. */

import { nearest } from "../../kafka/values/nearest.ts";
import type { PartRule } from "../shared/part.ts";
import type { Finding } from "../shared/settings/problem.ts";
import type { DeclaredConnector } from "./settings.ts";
import type { ConnectStack } from "./stack.ts";

export const at = (connector: string, key: string): string =>
  `connect.connectors.${/^[\w-]+$/.test(connector) ? connector : `["${connector}"]`}.${key}`.replace(".[", "[");

/** A word that is none of those there are: which of them it may have been. */
export function unknown(path: string, found: string, known: readonly string[], of: string, remedy: string): Finding {
  const [similar] = nearest(found, known);
  return {
    path,
    found: JSON.stringify(found),
    expected: similar === undefined ? of : `${of}, such as ${similar}`,
    remedy: similar === undefined ? remedy : `did you mean ${similar}? Else ${remedy}`,
  };
}

/** A rule about connectors that are to exist; a warning can be overridden. */
export const ofConnectors = (
  severity: "error" | "warning",
  rule: Omit<PartRule<ConnectStack>, "severity" | "overridable" | "check">,
  check: (name: string, connector: DeclaredConnector, stack: ConnectStack) => readonly Finding[],
): PartRule<ConnectStack> => ({
  ...rule,
  severity: { development: severity, production: severity },
  overridable: severity === "warning",
  check: (stack) =>
    stack.connect.enabled
      ? Object.entries(stack.connect.connectors).flatMap(([name, connector]) =>
          connector.state === "absent" ? [] : check(name, connector, stack),
        )
      : [],
});
