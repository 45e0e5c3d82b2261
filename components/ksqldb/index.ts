/**
 * The ksqlDB component. Anyone who can reach its port can run statements, so its network policy admits only a few pods.
 */

import type { ComponentDefinition } from "../definition.ts";
import { applicationDependencies } from "../dependencies.ts";
import { SHARED_SERVICES, serviceUrl } from "../shared/services.ts";
import { ksqldbAcls, ksqldbCommandTopic } from "./config.ts";
import { KSQLDB_USER } from "./names.ts";
import { ksqldbObjects } from "./objects.ts";
import { KSQLDB_RULES } from "./rules.ts";

export const ksqldb = {
  id: "ksqldb",
  type: "KafkaKsqldb",
  title: "ksqlDB",
  isEnabled: (stack) => stack.ksqldb.enabled,
  rules: KSQLDB_RULES,
  // No ports are listed, because the servers have their own network policy, which applies with or without the stack's
  // policies.
  pods: () => [{ app: SHARED_SERVICES.ksqldb.app, ports: [] }],
  possibleUsers: () => [KSQLDB_USER],
  users: ({ ksqldb: { reads, writes } }) => ({ [KSQLDB_USER]: ksqldbAcls(reads, writes) }),
  topics: ({ kafka }) => [ksqldbCommandTopic(kafka)],
  outputs: ({ namespace }) => ({ ksqldb: serviceUrl("ksqldb", namespace) }),
  dependsOn: applicationDependencies,
  objects: ksqldbObjects,
} satisfies ComponentDefinition;
