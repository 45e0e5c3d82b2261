/** The released shapes of the component `connect`. */

import { CONNECT_ALERTS } from "../../../components/connect/alerts.ts";
import { CONNECT_APP, CONNECT_USER } from "../../../components/connect/connectors.ts";
import { connect as row } from "../../../components/connect/index.ts";
import { connectSettings } from "../../../components/connect/settings.ts";
import type { ConnectSettingsView } from "../../../components/connect/settingsView.ts";
import { toLegacyComponent, toLegacyComponentWorkloads } from "./part.ts";
import type { LegacyComponentFactory } from "./types.ts";

const part = toLegacyComponent(row, (stack: ConnectSettingsView) => stack.connect.enabled);

export const connect = {
  ...part,
  settings: connectSettings,
  alerts: CONNECT_ALERTS,
  logins: [CONNECT_USER],
  workloads: (stack: ConnectSettingsView) => {
    const { replicas, heap, resources, aliases } = stack.connect;
    return toLegacyComponentWorkloads(part.pods(stack), {
      replicas,
      containers: [{ path: "connect.resources", resources, heap: { path: "connect.heap", size: heap } }],
      names: {
        services: [CONNECT_APP, ...aliases],
        configMaps: [CONNECT_APP, `${CONNECT_APP}-connectors`],
        accounts: [CONNECT_APP],
      },
    });
  },
  resources: (): Promise<LegacyComponentFactory<ConnectSettingsView>> => import("../make/connect.ts"),
};
