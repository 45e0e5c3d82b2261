/** KafkaCertificates for programs that use it alone. */
export * from "./objects.ts";

import type * as pulumi from "@pulumi/pulumi";
import { component } from "../shared/component.ts";
import type * as described from "./objects.ts";
import { certificatesObjects, type KafkaCertificatesArgs } from "./objects.ts";

/** What a Java client trusts, where it takes no PEM. */
export interface TrustStore extends described.TrustStore {
  readonly jks: pulumi.Output<string>;
  readonly password: pulumi.Output<string>;
}

export class KafkaCertificates extends component("KafkaCertificates", (args: KafkaCertificatesArgs, name: string) => {
  const { objects, ca, truststore } = certificatesObjects(args, name);
  return {
    place: args,
    objects,
    outputs: ({ text }) => ({
      /** Certificates of the authorities that are trusted, in PEM. Empty where an issuer tells none, as public ones do. */
      ca: text(ca),
      /** The same as a Java key store. */
      truststore: { jks: text(truststore.jks), password: text(truststore.password) },
    }),
    state: (outputs) => ({ ca: outputs.ca }),
  };
}) {}
