/** KafkaClients as a standalone Pulumi component. */
export * from "../../components/clients/objects.ts";

import * as pulumi from "@pulumi/pulumi";
import { clientConfigObjects, type KafkaClientsArgs } from "../../components/clients/objects.ts";
import type { RegisteredResources } from "../../components/shared/register.ts";
import { defineComponentClass } from "./base.ts";

/** Returns the `namespace/name` of the given object in each client namespace. */
const qualifiedNames = (
  { one }: RegisteredResources,
  { namespaces }: KafkaClientsArgs,
  kind: "ConfigMap" | "Secret",
  id: string,
): Readonly<Record<string, pulumi.Output<string>>> =>
  Object.fromEntries(
    Object.keys(namespaces).map((namespace) => {
      const { metadata } = one(kind, `${namespace}-${id}`);
      return [namespace, pulumi.interpolate`${metadata.namespace}/${metadata.name}`];
    }),
  );

export class KafkaClients extends defineComponentClass("KafkaClients", (args: KafkaClientsArgs) => ({
  location: { namespace: args.platformNamespace },
  objects: clientConfigObjects(args),
  outputs: (registered) => ({
    /** The `namespace/name` of the ConfigMap in each client namespace. */
    configMaps: qualifiedNames(registered, args, "ConfigMap", "config"),
    /** The `namespace/name` of the Secret in each client namespace. */
    secrets: qualifiedNames(registered, args, "Secret", "secret"),
    /** The `namespace/name` of each user's Secrets. */
    userSecrets: Object.fromEntries(
      (args.logins ?? []).map(({ user, secret, namespaces }) => [
        user,
        namespaces.map((namespace) => `${namespace}/${secret}`),
      ]),
    ),
  }),
})) {}
