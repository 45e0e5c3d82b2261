/** Finds the pods to scrape from the settings, where the current code takes them as an argument. */
import { monitoringObjects as objectsForPods } from "../../../components/monitoring/objects.ts";
import type { MonitoringSettingsView } from "../../../components/monitoring/settingsView.ts";
import type { ComponentContext } from "../../../components/shared/componentContext.ts";
import type { PlatformObject } from "../../../components/shared/objects.ts";
import { podsOfPresentSections } from "../../classes/monitoring.ts";

export const monitoringObjects = (context: ComponentContext<MonitoringSettingsView>): PlatformObject[] =>
  objectsForPods(context, podsOfPresentSections(context.stack));
