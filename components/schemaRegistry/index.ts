/** The schema registry component, which serves Confluent's API for the schemas that producers and consumers share. */

import { BACKUP_APP } from "../backup/names.ts";
import type { ComponentDefinition } from "../definition.ts";
import { applicationDependencies } from "../dependencies.ts";
import { SHARED_SERVICES, serviceUrl } from "../shared/services.ts";
import { REGISTRY_DISTRIBUTIONS, SCHEMA_REGISTRY_PORTS } from "./distributions.ts";
import { schemaRegistryObjects } from "./objects.ts";
import { areSchemasBackedUp, SCHEMA_REGISTRY_USER } from "./resolve.ts";
import { SCHEMA_REGISTRY_RULES } from "./rules.ts";

const { app, port } = SHARED_SERVICES.schemaRegistry;
/** The components that use schemas to read and write records. */
const CLIENT_APPS = [SHARED_SERVICES.connect.app, SHARED_SERVICES.ksqldb.app, SHARED_SERVICES.ui.app];

export const schemaRegistry = {
  id: "schema-registry",
  type: "KafkaSchemaRegistry",
  title: "Schema Registry",
  isEnabled: (stack) => stack.schemaRegistry.enabled,
  rules: SCHEMA_REGISTRY_RULES,
  pods: (stack) => [
    {
      app,
      ports: [
        {
          port,
          from: ["clients", "kafka-agent", ...CLIENT_APPS, ...(areSchemasBackedUp(stack) ? [BACKUP_APP] : [])],
          why: "Producers and consumers look up schemas.",
        },
        ...(stack.schemaRegistry.distribution === "apicurio" && stack.monitoring.enabled
          ? [{ port: SCHEMA_REGISTRY_PORTS.management, from: ["prometheus"], why: "Prometheus reads metrics." }]
          : []),
        ...(stack.schemaRegistry.distribution === "confluent"
          ? [
              {
                port: SCHEMA_REGISTRY_PORTS.own,
                from: [app],
                why: "Replicas forward writes to their leader.",
              },
            ]
          : []),
      ],
    },
  ],
  possibleUsers: () => [SCHEMA_REGISTRY_USER],
  users: ({ schemaRegistry: { distribution } }) => ({
    [SCHEMA_REGISTRY_USER]: REGISTRY_DISTRIBUTIONS[distribution].rights,
  }),
  topics: ({ schemaRegistry: { distribution }, kafka }) => REGISTRY_DISTRIBUTIONS[distribution].topics(kafka),
  outputs: ({ namespace }) => ({ schemaRegistry: serviceUrl("schemaRegistry", namespace) }),
  dependsOn: applicationDependencies,
  objects: schemaRegistryObjects,
} satisfies ComponentDefinition;
