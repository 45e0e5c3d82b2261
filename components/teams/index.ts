/** The components for teams: the catalogue of their topics, and the server that answers their requests. */

import type { ComponentDefinition } from "../definition.ts";
import { applicationDependencies } from "../dependencies.ts";
import { buildTeamCatalogues } from "./catalogues.ts";
import { topicCatalogueObjects } from "./cataloguesObjects.ts";
import { teamRequestServerObjects } from "./objects.ts";
import { REQUEST_SERVER_APP } from "./request/serving.ts";
import { SELF_SERVICE_RULES } from "./rules.ts";
import { selfServiceTeams } from "./settingsView.ts";

/** ConfigMaps describe each team's topics for the exporter and for other teams. */
export const teamCatalogues = {
  id: "catalogues",
  type: "KafkaCatalogues",
  dependsOn: ["namespace"],
  objects: ({ stack, labels }) =>
    topicCatalogueObjects({
      labels: labels("kafka"),
      prefix: stack.names.brokers,
      catalogues: buildTeamCatalogues(stack),
      asking: selfServiceTeams(stack).map(({ name }) => name),
      topics: stack.topics.items,
    }),
} satisfies ComponentDefinition;

/**
 * The component for the server that creates the topics and users that teams request. Teams put their requests in their
 * own namespaces, and the server writes its answers to the same namespaces.
 */
export const teamRequests = {
  id: "team-requests",
  type: "KafkaTeamRequests",
  title: "Team requests",
  isEnabled: (stack) => selfServiceTeams(stack).length > 0,
  rules: SELF_SERVICE_RULES,
  // The server only makes outgoing connections, so it has no ports.
  pods: () => [{ app: REQUEST_SERVER_APP, ports: [] }],
  dependsOn: applicationDependencies,
  objects: teamRequestServerObjects,
} satisfies ComponentDefinition;
