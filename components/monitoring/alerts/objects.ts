/** Publishes the Prometheus rules, either as a PrometheusRule for the operator or as a ConfigMap for `rule_files`. */
import { stringify } from "yaml";
import type { ComponentContext } from "../../shared/componentContext.ts";
import type { PlatformObject } from "../../shared/objects.ts";
import { EXPORTER_APP_LABEL } from "../names.ts";
import type { AlertSettingsView } from "./alert.ts";
import { prometheusRulesName } from "./objectNames.ts";
import { prometheusRuleGroups } from "./ruleGroups.ts";

export function prometheusRulesObject({ stack, labels }: ComponentContext<AlertSettingsView>): PlatformObject {
  const exporterLabels = labels(EXPORTER_APP_LABEL);
  const { operator, labels: discoveryLabels } = stack.monitoring;
  const groups = prometheusRuleGroups(stack, {
    system: exporterLabels["kafka-platform/system"] ?? "",
    environment: exporterLabels["kafka-platform/environment"] ?? "",
  });
  const metadata = {
    id: "rules",
    name: prometheusRulesName(stack.names.brokers),
    labels: { ...(operator ? discoveryLabels : {}), ...exporterLabels },
  };
  return operator
    ? {
        kind: "CustomResource",
        ...metadata,
        body: { apiVersion: "monitoring.coreos.com/v1", kind: "PrometheusRule", spec: { groups } },
      }
    : { kind: "ConfigMap", ...metadata, body: { data: { "kafka-rules.yaml": stringify({ groups }) } } };
}
