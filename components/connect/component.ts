/** KafkaConnect and KafkaConnectWorkers, for programs that use one alone. */
import { component } from "../shared/component.ts";
import type { PartContext } from "../shared/part.ts";
import { connectObjects } from "./objects.ts";
import { CONNECT } from "./part.ts";
import type { ConnectStack } from "./stack.ts";
import { type ConnectWorkersArgs, workersObjects, workersUrl } from "./workersObjects.ts";

export class KafkaConnect extends component("KafkaConnect", (context: PartContext<ConnectStack>) => ({
  place: context,
  objects: connectObjects(context),
  outputs: () => ({
    /** REST API of the workers. */
    url: workersUrl(CONNECT, context.stack.namespace),
  }),
})) {}

export * from "./workersObjects.ts";

export class KafkaConnectWorkers extends component("KafkaConnectWorkers", (args: ConnectWorkersArgs) => ({
  place: args.context,
  objects: workersObjects(args),
  outputs: () => ({
    /** REST API, for pods in the cluster. */
    url: workersUrl(args.name, args.context.stack.namespace),
  }),
})) {}
