/** The KafkaMirrorMaker component resource, for Pulumi programs that use it without the rest of the platform. */

import { connectWorkersUrl } from "../../components/connect/workersObjects.ts";
import { MIRROR_MAKER_NAME } from "../../components/mirrorMaker/connectors.ts";
import type { MirrorMakerSettingsView } from "../../components/mirrorMaker/flows.ts";
import { mirrorMakerObjects } from "../../components/mirrorMaker/objects.ts";
import type { ComponentClassArgs } from "../../components/shared/componentContext.ts";
import { defineComponentClass } from "./base.ts";

export class KafkaMirrorMaker extends defineComponentClass(
  "KafkaMirrorMaker",
  (context: ComponentClassArgs<MirrorMakerSettingsView>) => ({
    location: context,
    objects: mirrorMakerObjects(context),
    outputs: () => ({
      /** The URL of the workers' REST API. */
      url: connectWorkersUrl(MIRROR_MAKER_NAME, context.stack.namespace),
    }),
  }),
) {}
