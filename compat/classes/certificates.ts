/** KafkaCertificates as a standalone Pulumi component. */
export * from "../../components/certificates/objects.ts";

import type * as pulumi from "@pulumi/pulumi";
import type * as described from "../../components/certificates/objects.ts";
import { type KafkaCertificatesArgs, nodeCertificateObjectsAndRefs } from "../../components/certificates/objects.ts";
import { defineComponentClass } from "./base.ts";

/** The trust store for Java clients that do not support PEM. */
export interface JavaTrustStoreOutputs extends described.JavaTrustStoreData {
  readonly jks: pulumi.Output<string>;
  readonly password: pulumi.Output<string>;
}

export class KafkaCertificates extends defineComponentClass(
  "KafkaCertificates",
  (args: KafkaCertificatesArgs, name: string) => {
    const { objects, ca, truststore } = nodeCertificateObjectsAndRefs(args, name);
    return {
      location: args,
      objects,
      outputs: ({ text }) => ({
        /**
         * The trusted CA certificates in PEM format. Empty if the issuer provides none, as is usual for public issuers.
         */
        ca: text(ca),
        /** The trusted CA certificates as a Java key store. */
        truststore: { jks: text(truststore.jks), password: text(truststore.password) },
      }),
      state: (outputs) => ({ ca: outputs.ca }),
    };
  },
) {}
