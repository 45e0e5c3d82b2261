/**
 * Defines the monitoring component. It runs the exporter of lag and sizes, and makes Prometheus scrape the exporter,
 * the Kafka nodes and all other components.
 */

import { ACL_CLUSTER_RESOURCE_NAME, allowAcls } from "../../kafka/access/acl.ts";
import type { ComponentDefinition } from "../definition.ts";
import { applicationDependencies } from "../dependencies.ts";
import { EXPORTER_ENDPOINT } from "./job/endpoint.ts";
import { EXPORTER_APP_LABEL, EXPORTER_USER, exporterMetricsUrl } from "./names.ts";
import { monitoringObjects } from "./objects.ts";
import { MONITORING_RULES } from "./rules.ts";

export const monitoring = {
  id: "monitoring",
  type: "KafkaMonitoring",
  title: "Monitoring",
  isEnabled: (stack) => stack.monitoring.enabled,
  rules: MONITORING_RULES,
  pods: () => [
    {
      app: EXPORTER_APP_LABEL,
      ports: [
        {
          port: EXPORTER_ENDPOINT.port,
          from: ["prometheus"],
          why: "Prometheus scrapes the consumer lag.",
        },
      ],
    },
  ],
  possibleUsers: () => [EXPORTER_USER],
  // The cluster ACLs cover replica sizes and the disk guard's quotas. The topic ACLs cover partitions, offsets and
  // retention, and the group ACL covers members and committed offsets.
  users: () => ({
    [EXPORTER_USER]: [
      ...allowAcls(["Describe", "DescribeConfigs"], "cluster", ACL_CLUSTER_RESOURCE_NAME),
      ...allowAcls(["Describe", "DescribeConfigs"], "topic", "*"),
      ...allowAcls(["Describe"], "group", "*"),
    ],
  }),
  outputs: (stack) => ({ exporter: exporterMetricsUrl(stack) }),
  dependsOn: applicationDependencies,
  objects: (context) => monitoringObjects(context, context.pods),
} satisfies ComponentDefinition;
