/** Creates the Prometheus rules as a child of a caller's resource. */
import type * as pulumi from "@pulumi/pulumi";
import type { AlertSettingsView } from "../../components/monitoring/alerts/alert.ts";
import { prometheusRulesObject } from "../../components/monitoring/alerts/objects.ts";
import type { ComponentClassArgs } from "../../components/shared/componentContext.ts";
import { registerObjects } from "../../components/shared/register.ts";

export function createPrometheusRules(
  name: string,
  context: ComponentClassArgs<AlertSettingsView>,
  parent: pulumi.Resource,
): void {
  registerObjects(parent, name, context.namespace, [prometheusRulesObject(context)]);
}
