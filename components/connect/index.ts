/** The Kafka Connect component, whose workers run the connectors in the stack file. See docs/connect.md. */

import { usesSasl } from "../../kafka/security/modes.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import type { ComponentDefinition } from "../definition.ts";
import { applicationDependencies } from "../dependencies.ts";
import { serviceUrl } from "../shared/services.ts";
import { REST_AUTHENTICATION_RULES } from "./authenticationRules.ts";
import { connectorAcls, connectorInternalTopics, exactlyOnceSourceAcls } from "./config/declared.ts";
import { workerMetricsPorts } from "./config/workerMetrics.ts";
import { connectWorkerAcls, connectWorkerTopicSpecs } from "./config/workers.ts";
import { CONNECT_APP, CONNECT_USER, listNonAbsentConnectors } from "./connectors.ts";
import { connectObjects } from "./objects.ts";
import { CONNECTOR_RECORD_RULES } from "./recordRules.ts";
import { connectorRestartsPods } from "./restartsObjects.ts";
import { CONNECT_RULES } from "./rules.ts";
import type { ConnectSettingsView } from "./settingsView.ts";
import { CONNECT_WORKER_RULES } from "./workerRules.ts";

export const connect = {
  id: "connect",
  type: "KafkaConnect",
  title: "Kafka Connect",
  isEnabled: (stack) => stack.connect.enabled,
  rules: [...CONNECT_RULES, ...CONNECTOR_RECORD_RULES, ...CONNECT_WORKER_RULES, ...REST_AUTHENTICATION_RULES],
  pods: (stack) => [
    { app: CONNECT_APP, ports: workerMetricsPorts(stack.monitoring) },
    ...connectorRestartsPods(CONNECT_APP, stack.connect),
  ],
  possibleUsers: () => [CONNECT_USER],
  users: (stack) => ({
    [CONNECT_USER]: [
      ...connectWorkerAcls(CONNECT_APP),
      ...exactlyOnceSourceAcls(CONNECT_APP),
      ...listNonAbsentConnectors(stack).flatMap(([name, declared]) => connectorAcls(name, declared, stack)),
    ],
  }),
  topics: (stack) => [...connectWorkerTopicSpecs(CONNECT_APP, stack.kafka), ...undeclaredInternalTopics(stack)],
  outputs: ({ namespace }) => ({ connect: serviceUrl("connect", namespace) }),
  dependsOn: applicationDependencies,
  objects: connectObjects,
} satisfies ComponentDefinition;

/** Returns the topics that connectors need in addition to those that the stack file declares. */
function undeclaredInternalTopics(stack: ConnectSettingsView): TopicSpec[] {
  const topicDefaults = { ...stack.kafka, logsIn: usesSasl(stack) };
  const declared = stack.topics.items.map(({ name }) => name);
  const internalTopics = listNonAbsentConnectors(stack).flatMap(([name, connector]) =>
    connectorInternalTopics(name, connector, stack, topicDefaults),
  );
  // Remove duplicates, because connectors may share a topic, such as the signal topic.
  return [...new Map(internalTopics.map((topic) => [topic.name, topic])).values()].filter(
    ({ name }) => !declared.includes(name),
  );
}
