/** KafkaUi for programs that use it alone. */
import { component } from "../shared/component.ts";
import type { PartContext } from "../shared/part.ts";
import { uiObjects } from "./objects.ts";
import { type UiStack, uiUrl } from "./part.ts";

export class KafkaUi extends component("KafkaUi", (context: PartContext<UiStack>) => ({
  place: context,
  objects: uiObjects(context),
  outputs: () => ({
    /** Where pods find it that are let in. */
    url: uiUrl(context.stack),
  }),
})) {}
