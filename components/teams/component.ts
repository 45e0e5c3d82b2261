/** KafkaCatalogues and KafkaTeamRequests, for programs that use one alone. */
import { component } from "../shared/component.ts";
import type { PartContext } from "../shared/part.ts";
import { cataloguesObjects, type KafkaCataloguesArgs } from "./cataloguesObjects.ts";
import { teamsObjects } from "./objects.ts";
import type { TeamsStack } from "./part.ts";

export * from "./cataloguesObjects.ts";

export class KafkaCatalogues extends component("KafkaCatalogues", (args: KafkaCataloguesArgs) => ({
  place: args,
  objects: cataloguesObjects(args),
})) {}

export class KafkaTeamRequests extends component("KafkaTeamRequests", (context: PartContext<TeamsStack>) => ({
  place: context,
  objects: teamsObjects(context),
})) {}
