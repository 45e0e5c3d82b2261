/** The part of the schema that describes the certificates of scram-tls, and who issues them. */

import * as z from "zod";
import { section } from "../shared/settings/section.ts";
import { sharedByNodes } from "../shared/settings/sharedByNodes.ts";
import { duration } from "../shared/settings/values.ts";
import { ROTATIONS } from "./caRotation.ts";

const issuer = z.strictObject({
  name: z.string().meta({ description: "Name of an issuer that exists" }),
  kind: z.string().meta({
    description: "Issuer (in the platform's namespace), ClusterIssuer, or a kind of group",
  }),
  group: z.string().optional().meta({ description: "API group of an external issuer; default cert-manager.io" }),
});

export const certificatesSettings = section({
  key: "certificates",
  description: "Certificates of scram-tls",
  schema: z.strictObject({
    certManager: z.enum(["present", "install"]).meta({
      description: "present: the cluster has cert-manager; install: this stack installs it for the whole cluster",
    }),
    issuer: sharedByNodes(
      issuer.nullable().meta({
        description: "cert-manager issuer of the nodes' certificates; null creates a cluster CA",
      }),
    ),
    authority: sharedByNodes(
      z
        .strictObject({
          generation: z
            .number()
            .int()
            .min(1)
            .meta({ description: "Number of the cluster CA; a new number creates a new one" }),
          rotation: z.enum(ROTATIONS).meta({
            description:
              "trust: the former CA is trusted too, and still signs; sign: this one signs; done: the former one is no longer trusted",
          }),
        })
        .meta({ description: "Generation of the cluster CA, replaced in steps, one for each up" }),
    ),
    jks: z.boolean().meta({
      description: "Adds a Java key store to the Secrets of the nodes",
    }),
    duration: duration.meta({ description: "How long a node's certificate is valid" }),
    renewBefore: duration.meta({ description: "How long before its expiry it is renewed" }),
  }),
  defaults: {
    certManager: "present",
    issuer: null,
    authority: { generation: 1, rotation: "done" },
    jks: false,
    // cert-manager's own: 90 days, a third before
    duration: "90d",
    renewBefore: "30d",
  },
});
