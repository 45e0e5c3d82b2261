/** Rules where Prometheus finds them: as an object of its operator, or as a file in a ConfigMap that `rule_files` names. */
import { stringify } from "yaml";
import type { PlatformObject } from "../../shared/objects.ts";
import type { PartInput } from "../../shared/part.ts";
import { EXPORTER_APP } from "../part.ts";
import type { AlertStack } from "./alert.ts";
import { rulesName } from "./objectNames.ts";
import { ruleGroups } from "./ruleGroups.ts";

export function rulesObject({ stack, labels }: PartInput<AlertStack>): PlatformObject {
  const own = labels(EXPORTER_APP);
  const { operator, labels: pickedBy } = stack.monitoring;
  const groups = ruleGroups(stack, {
    system: own["kafka-platform/system"] ?? "",
    environment: own["kafka-platform/environment"] ?? "",
  });
  const named = {
    id: "rules",
    name: rulesName(stack.names.brokers),
    labels: { ...(operator ? pickedBy : {}), ...own },
  };
  return operator
    ? {
        kind: "CustomResource",
        ...named,
        body: { apiVersion: "monitoring.coreos.com/v1", kind: "PrometheusRule", spec: { groups } },
      }
    : { kind: "ConfigMap", ...named, body: { data: { "kafka-rules.yaml": stringify({ groups }) } } };
}
