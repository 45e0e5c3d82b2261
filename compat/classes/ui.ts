/** The KafkaUi class, for programs that use it on its own. */

import type { ComponentClassArgs } from "../../components/shared/componentContext.ts";
import { uiUrl } from "../../components/ui/names.ts";
import { uiObjects } from "../../components/ui/objects.ts";
import type { UiSettingsView } from "../../components/ui/settings.ts";
import { defineComponentClass } from "./base.ts";

export class KafkaUi extends defineComponentClass("KafkaUi", (context: ComponentClassArgs<UiSettingsView>) => ({
  location: context,
  objects: uiObjects(context),
  outputs: () => ({
    /** The UI's URL, for pods that the network policy admits. */
    url: uiUrl(context.stack),
  }),
})) {}
