/** KafkaConnect for programs that use it alone. */
import { component } from "../shared/component.ts";
import type { PartContext } from "../shared/part.ts";
import { connectObjects } from "./objects.ts";
import { CONNECT } from "./part.ts";
import type { ConnectStack } from "./stack.ts";
import { workersUrl } from "./workersObjects.ts";

export class KafkaConnect extends component("KafkaConnect", (context: PartContext<ConnectStack>) => ({
  place: context,
  objects: connectObjects(context),
  outputs: () => ({
    /** REST API of the workers. */
    url: workersUrl(CONNECT, context.stack.namespace),
  }),
})) {}
