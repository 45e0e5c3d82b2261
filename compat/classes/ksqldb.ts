/** The KafkaKsqldb class, for programs that use it on its own. */

import { ksqldbObjects } from "../../components/ksqldb/objects.ts";
import type { KsqldbSettingsView } from "../../components/ksqldb/settings.ts";
import type { ComponentClassArgs } from "../../components/shared/componentContext.ts";
import { serviceUrl } from "../../components/shared/services.ts";
import { defineComponentClass } from "./base.ts";

export class KafkaKsqldb extends defineComponentClass(
  "KafkaKsqldb",
  (context: ComponentClassArgs<KsqldbSettingsView>) => ({
    location: context,
    objects: ksqldbObjects(context),
    outputs: () => ({
      /** The URL of the REST API, for pods that the network policy admits. */
      url: serviceUrl("ksqldb", context.stack.namespace),
    }),
  }),
) {}
