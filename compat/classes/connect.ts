/** The KafkaConnect and KafkaConnectWorkers classes, for programs that use them on their own. */

import { CONNECT_APP } from "../../components/connect/connectors.ts";
import { connectObjects } from "../../components/connect/objects.ts";
import type { ConnectSettingsView } from "../../components/connect/settingsView.ts";
import {
  type ConnectWorkersArgs,
  connectWorkersObjects,
  connectWorkersUrl,
} from "../../components/connect/workersObjects.ts";
import type { ComponentClassArgs } from "../../components/shared/componentContext.ts";
import { defineComponentClass } from "./base.ts";

export class KafkaConnect extends defineComponentClass(
  "KafkaConnect",
  (context: ComponentClassArgs<ConnectSettingsView>) => ({
    location: context,
    objects: connectObjects(context),
    outputs: () => ({
      /** The URL of the workers' REST API. */
      url: connectWorkersUrl(CONNECT_APP, context.stack.namespace),
    }),
  }),
) {}

export * from "../../components/connect/workersObjects.ts";

export class KafkaConnectWorkers extends defineComponentClass("KafkaConnectWorkers", (args: ConnectWorkersArgs) => ({
  location: args.context,
  objects: connectWorkersObjects(args),
  outputs: () => ({
    /** The URL of the REST API, for pods in the cluster. */
    url: connectWorkersUrl(args.name, args.context.stack.namespace),
  }),
})) {}
