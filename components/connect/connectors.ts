/** Selects the connectors of a stack that can be deployed, and names the workers that run them. */

import { SHARED_SERVICES } from "../shared/services.ts";
import type { ConnectorSpec } from "./config/connector.ts";
import { buildConnectorSpec } from "./config/declared.ts";
import { hasPluginSource } from "./config/plugins.ts";
import type { ClusterConnection } from "./config/workers.ts";
import type { DeclaredConnector } from "./settings.ts";
import type { ConnectSettingsView } from "./settingsView.ts";

export const CONNECT_APP = SHARED_SERVICES.connect.app;
/** The full name of the Kafka user is `kafka-platform-connect`. */
export const CONNECT_USER = "platform-connect";

/** Returns the connectors that need no plugin or whose plugin has a source. The other connectors wait. */
export const deployableConnectors = ({ connect }: ConnectSettingsView): [string, DeclaredConnector][] =>
  Object.entries(connect.connectors).filter(([, { plugin }]) => {
    const pluginSettings = plugin === undefined ? undefined : connect.plugins[plugin];
    return plugin === undefined || (pluginSettings !== undefined && hasPluginSource(pluginSettings));
  });

/** Returns the deployable connectors whose state is not `absent`. */
export const listNonAbsentConnectors = (stack: ConnectSettingsView): [string, DeclaredConnector][] =>
  deployableConnectors(stack).filter(([, { state }]) => state !== "absent");

/**
 * Returns the full definition of every deployable connector.
 * @param own how the workers connect to the stack's brokers
 */
export const buildStackConnectors = (stack: ConnectSettingsView, own: ClusterConnection): ConnectorSpec[] =>
  deployableConnectors(stack).map(([name, declared]) => buildConnectorSpec(name, declared, { own, home: stack }));
