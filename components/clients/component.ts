/** KafkaClients for programs that use it alone. */
export * from "./objects.ts";

import * as pulumi from "@pulumi/pulumi";
import { component } from "../shared/component.ts";
import type { Registered } from "../shared/register.ts";
import { clientsObjects, type KafkaClientsArgs } from "./objects.ts";

/** Client namespace → `namespace/name` of the object that each has. */
const named = (
  { one }: Registered,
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

export class KafkaClients extends component("KafkaClients", (args: KafkaClientsArgs) => ({
  place: { namespace: args.platformNamespace },
  objects: clientsObjects(args),
  outputs: (made) => ({
    /** Client namespace → `namespace/name` of its ConfigMap. */
    configMaps: named(made, args, "ConfigMap", "config"),
    /** Client namespace → `namespace/name` of its Secret. */
    secrets: named(made, args, "Secret", "secret"),
    /** User → `namespace/name` of its Secrets. */
    userSecrets: Object.fromEntries(
      (args.logins ?? []).map(({ user, secret, namespaces }) => [user, namespaces.map((of) => `${of}/${secret}`)]),
    ),
  }),
})) {}
