/** The settings of the listeners that every stack has. */

import * as z from "zod";
import { additionalListenersSchema } from "../externalAccess/additionalListenerSettings.ts";
import { LISTENER_OPTION_KEYS } from "../shared/settings/listenerOptions.ts";
import { defineSettingsSection } from "../shared/settings/section.ts";
import { markSharedByNodes } from "../shared/settings/sharedByNodes.ts";
import { unprivilegedPortSchema } from "../shared/settings/values.ts";

const listener = z.strictObject({
  port: unprivilegedPortSchema.meta({ description: "TCP port of the listener, from 1024 to 65535" }),
});
const sharedListener = (description: string) => markSharedByNodes(listener.meta({ description }));
const CLIENT_LISTENER_DESCRIPTION = "Listener to which applications in the Kubernetes cluster connect";
export const listenersSchema = z.strictObject({
  client: sharedListener(CLIENT_LISTENER_DESCRIPTION),
  replication: sharedListener("Listener through which brokers replicate records from each other"),
  controller: sharedListener("Listener through which brokers and controllers connect to the KRaft controllers"),
});

export const listenersSettings = defineSettingsSection({
  key: "listeners",
  description: "Ports of the listeners, and additional listeners",
  // Nodes need not agree on the additional listeners, because no node connects to them. A listener whose first
  // deployment failed can therefore be taken back.
  schema: listenersSchema.extend({
    client: markSharedByNodes(listener.extend(LISTENER_OPTION_KEYS).meta({ description: CLIENT_LISTENER_DESCRIPTION })),
    additional: additionalListenersSchema,
  }),
  defaults: { client: { port: 9092 }, replication: { port: 9091 }, controller: { port: 9093 } },
});
