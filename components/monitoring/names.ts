import { serviceHostname } from "../../kafka/listeners.ts";
import type { BaseSettings } from "../shared/componentContext.ts";
import { EXPORTER_ENDPOINT, exporterObjectName } from "./job/endpoint.ts";

export const EXPORTER_APP_LABEL = "kafka-exporter";
/**
 * The Kafka user name is `kafka-platform-exporter`, because many clusters already have a user named `kafka-exporter`.
 */
export const EXPORTER_USER = "platform-exporter";

/** Returns the in-cluster URL of the exporter's metrics. */
export const exporterMetricsUrl = ({ names, namespace }: Pick<BaseSettings, "names" | "namespace">): string =>
  `http://${serviceHostname(exporterObjectName(names.brokers), namespace)}:${EXPORTER_ENDPOINT.port}${EXPORTER_ENDPOINT.paths.metrics}`;
