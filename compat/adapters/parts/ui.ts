/** The released shapes of the component `ui`. */

import { SHARED_SERVICES } from "../../../components/shared/services.ts";
import { ui as row } from "../../../components/ui/index.ts";
import { UI_USER } from "../../../components/ui/names.ts";
import { type UiSettingsView, uiSettings } from "../../../components/ui/settings.ts";
import { toLegacyComponent, toLegacyComponentWorkloads } from "./part.ts";
import type { LegacyComponentFactory } from "./types.ts";

const { app } = SHARED_SERVICES.ui;

export const UI_OBJECT_NAMES = { configMap: app, sessions: `${app}-sessions` } as const;

const part = toLegacyComponent(row, (stack: UiSettingsView) => stack.ui.enabled);

export const ui = {
  ...part,
  settings: uiSettings,
  logins: [UI_USER],
  workloads: (stack: UiSettingsView) => {
    const { product, image, resources, aliases, oidc } = stack.ui;
    return toLegacyComponentWorkloads(part.pods(), {
      replicas: 1,
      containers: [{ path: "ui.resources", resources, image: { path: "ui.image", name: image } }],
      names: {
        services: [app, ...aliases],
        accounts: [app],
        ...(product === "akhq" || oidc ? { configMaps: [UI_OBJECT_NAMES.configMap] } : {}),
        ...(product === "akhq" ? { secrets: [UI_OBJECT_NAMES.sessions] } : {}),
      },
    });
  },
  resources: (): Promise<LegacyComponentFactory<UiSettingsView>> => import("../make/ui.ts"),
};
