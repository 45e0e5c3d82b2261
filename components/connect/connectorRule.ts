/** Building blocks for the rules that check connectors. */

import type { NameIndex } from "../../kafka/values/nameIndex.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import type { DeclaredConnector } from "./settings.ts";
import type { ConnectSettingsView } from "./settingsView.ts";

export const connectorSettingPath = (connector: string, key: string): string =>
  `connect.connectors.${/^[\w-]+$/.test(connector) ? connector : `["${connector}"]`}.${key}`.replace(".[", "[");

/** Returns the path of a key in a connector's config. */
export const connectorKeyPath = (connector: string, key: string): string =>
  connectorSettingPath(connector, `config["${key}"]`);

/** Returns a finding for a name that is not among the known names, and suggests the closest match. */
export function unknownReferenceFinding(
  path: string,
  found: string,
  known: NameIndex,
  description: string,
  remedy: string,
): RuleFinding {
  const similar = known.findClosest(found);
  return {
    path,
    found: JSON.stringify(found),
    expected: similar === undefined ? description : `${description}, such as ${similar}`,
    remedy: similar === undefined ? remedy : `did you mean ${similar}? Otherwise, ${remedy}`,
  };
}

/** Builds a rule that checks every connector whose state is not `absent`. Only warnings can be overridden. */
export const defineConnectorRule = (
  severity: "error" | "warning",
  rule: Omit<ComponentRule<ConnectSettingsView>, "severity" | "overridable" | "check">,
  check: (name: string, connector: DeclaredConnector, stack: ConnectSettingsView) => readonly RuleFinding[],
): ComponentRule<ConnectSettingsView> => ({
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
