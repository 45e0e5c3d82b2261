/** The clients component, which gives each client namespace the connection details and credentials for its applications. */

import { teamSecretName } from "../../kafka/access/secrets.ts";
import { listBrokerIds } from "../../kafka/brokers/ids.ts";
import type { ComponentDefinition } from "../definition.ts";
import { externalClientConfig } from "../externalAccess/clientSettings.ts";
import { listNonAbsentTopics } from "../rule.ts";
import { additionalClientConfigs } from "./additionalListeners.ts";
import { allClientNamespaces } from "./namespaces.ts";
import { clientConfigObjects } from "./objects.ts";
import { CLIENT_RULES } from "./rules.ts";

export const clients = {
  id: "clients",
  type: "KafkaClients",
  title: "Clients",
  rules: CLIENT_RULES,
  dependsOn: ["topics"],
  keepIfEmpty: true,
  objects: ({ stack, labels, access }) =>
    clientConfigObjects({
      labels: labels("kafka"),
      name: stack.names.client,
      connection: access.connection,
      logins: access.logins,
      door: access.saslEndpoint,
      external: externalClientConfig(stack.externalAccess, listBrokerIds(stack)),
      additionalListeners: additionalClientConfigs(stack),
      ca: access.ca,
      truststore: access.truststore,
      topics: listNonAbsentTopics(stack).map(({ name }) => name),
      producer: stack.clients.producer,
      consumer: stack.clients.consumer,
      namespaces: allClientNamespaces(stack),
      teamLogins: teamSecretName(stack.names.brokers),
      platformNamespace: stack.namespace.name,
      deletionProtection: stack.deletionProtection,
    }),
} satisfies ComponentDefinition;
