/** KafkaTeamRequests for programs that use it alone. */
import { component } from "../shared/component.ts";
import type { PartContext } from "../shared/part.ts";
import { teamsObjects } from "./objects.ts";
import type { TeamsStack } from "./part.ts";

export class KafkaTeamRequests extends component("KafkaTeamRequests", (context: PartContext<TeamsStack>) => ({
  place: context,
  objects: teamsObjects(context),
})) {}
