/** The rules that check the web UI settings. */

import type { ComponentRule } from "../shared/componentContext.ts";
import { ALWAYS_ERROR } from "../shared/rule.ts";
import type { UiSettingsView } from "./settings.ts";

export const UI_RULES: readonly ComponentRule<UiSettingsView>[] = [
  {
    id: "ui-open-without-login",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "The web UI must have authentication unless it is only reachable through a port-forward, because it shows every record.",
    check: ({ ui: { enabled, namespaces, login, oidc } }) =>
      enabled && namespaces.length > 0 && login === null && !oidc
        ? [
            {
              path: "ui.login",
              found: `null with ui.namespaces ${JSON.stringify(namespaces)}`,
              expected: "the name of a Secret with username and password",
              remedy: "set ui.login=<secret>, or ui.namespaces=[]",
            },
          ]
        : [],
  },
  {
    id: "ui-oidc-elsewhere",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "To use `ui.oidc`, the UI's product must be `kafbat`, and `ui.login` must not be set.",
    check: ({ ui: { enabled, product, login, oidc } }) => {
      if (!enabled || !oidc || (product === "kafbat" && login === null)) return [];
      const [found, remedy] =
        product === "kafbat"
          ? ["set, with ui.login", "set ui.login=null"]
          : [`set, with ${product}`, "set ui.product=kafbat"];
      return [{ path: "ui.oidc", found, expected: "the product kafbat, without ui.login", remedy }];
    },
  },
];
