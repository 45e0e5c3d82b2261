/** Creates the Alertmanager receivers as a child of a caller's resource. */
import type * as pulumi from "@pulumi/pulumi";
import type { AlertSettingsView } from "../../components/monitoring/alerts/alert.ts";
import { alertReceiverObjects } from "../../components/monitoring/alerts/notify.ts";
import type { ComponentClassArgs } from "../../components/shared/componentContext.ts";
import { registerObjects } from "../../components/shared/register.ts";

export function createAlertReceivers(
  name: string,
  context: ComponentClassArgs<AlertSettingsView>,
  parent: pulumi.Resource,
): void {
  registerObjects(parent, name, context.namespace, alertReceiverObjects(context));
}
