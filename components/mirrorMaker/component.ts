/** KafkaMirrorMaker for programs that use it alone. */

import { workersUrl } from "../connect/workersObjects.ts";
import { component } from "../shared/component.ts";
import type { PartContext } from "../shared/part.ts";
import { MIRROR_MAKER } from "./connectors.ts";
import type { MirrorMakerStack } from "./copies.ts";
import { mirrorMakerObjects } from "./objects.ts";

export class KafkaMirrorMaker extends component("KafkaMirrorMaker", (context: PartContext<MirrorMakerStack>) => ({
  place: context,
  objects: mirrorMakerObjects(context),
  outputs: () => ({
    /** REST API of the workers. */
    url: workersUrl(MIRROR_MAKER, context.stack.namespace),
  }),
})) {}
