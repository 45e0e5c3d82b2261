/** KafkaMonitoring for programs that use it alone. */
import { component } from "../shared/component.ts";
import type { PartContext } from "../shared/part.ts";
import { monitoringObjects } from "./objects.ts";
import { exporterUrl, type MonitoredStack } from "./part.ts";

export class KafkaMonitoring extends component("KafkaMonitoring", (context: PartContext<MonitoredStack>) => ({
  place: context,
  objects: monitoringObjects(context),
  outputs: () => ({
    /** Where the exporter tells its metrics, from within the cluster. */
    exporter: exporterUrl(context.stack),
  }),
})) {}
