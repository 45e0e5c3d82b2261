/** KafkaUi for programs that use it alone. */
import { component } from "../shared/component.ts";
import type { PartContext } from "../shared/part.ts";
import { uiObjects, uiUrl } from "./objects.ts";
import type { UiStack } from "./part.ts";

export class KafkaUi extends component("KafkaUi", (context: PartContext<UiStack>) => ({
  place: context,
  objects: uiObjects(context),
  outputs: () => ({
    /** Where pods find it that are let in. */
    url: uiUrl(context.stack),
  }),
})) {}
