/** KafkaKsqldb for programs that use it alone. */

import { component } from "../shared/component.ts";
import type { PartContext } from "../shared/part.ts";
import { serviceUrl } from "../shared/services.ts";
import { ksqldbObjects } from "./objects.ts";
import type { KsqldbStack } from "./part.ts";

export class KafkaKsqldb extends component("KafkaKsqldb", (context: PartContext<KsqldbStack>) => ({
  place: context,
  objects: ksqldbObjects(context),
  outputs: () => ({
    /** REST API, for pods that are let in. */
    url: serviceUrl("ksqldb", context.stack.namespace),
  }),
})) {}
