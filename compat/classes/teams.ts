/**
 * The KafkaCatalogues and KafkaTeamRequests component resources, for Pulumi programs that use them without the rest of
 * the platform.
 */

import type { ComponentClassArgs } from "../../components/shared/componentContext.ts";
import { type KafkaCataloguesArgs, topicCatalogueObjects } from "../../components/teams/cataloguesObjects.ts";
import { teamRequestServerObjects } from "../../components/teams/objects.ts";
import type { TeamRequestsSettingsView } from "../../components/teams/settingsView.ts";
import { defineComponentClass } from "./base.ts";

export * from "../../components/teams/cataloguesObjects.ts";

export class KafkaCatalogues extends defineComponentClass("KafkaCatalogues", (args: KafkaCataloguesArgs) => ({
  location: args,
  objects: topicCatalogueObjects(args),
})) {}

export class KafkaTeamRequests extends defineComponentClass(
  "KafkaTeamRequests",
  (context: ComponentClassArgs<TeamRequestsSettingsView>) => ({
    location: context,
    objects: teamRequestServerObjects(context),
  }),
) {}
