/** The settings for the certificates that `scram-tls` uses, and for their issuer. */

import * as z from "zod";
import { defineSettingsSection } from "../shared/settings/section.ts";
import { markSharedByNodes } from "../shared/settings/sharedByNodes.ts";
import { durationSchema } from "../shared/settings/values.ts";
import { CA_ROTATION_PHASES } from "./caRotation.ts";
import { clientCertificatesSchema } from "./clientSettings.ts";
import { DEFAULT_CERT_MANAGER_VERSION } from "./release.ts";

const issuer = z.strictObject({
  name: z.string().meta({ description: "Name of an existing cert-manager issuer" }),
  kind: z.string().meta({
    description:
      "Kind of the issuer. Use `Issuer` for an issuer in the platform's namespace, `ClusterIssuer`, or the kind of an external issuer",
  }),
  group: z.string().optional().meta({ description: "API group of an external issuer. Default: `cert-manager.io`" }),
});

export const certificatesSettings = defineSettingsSection({
  key: "certificates",
  description: "Certificates for the security mode scram-tls",
  schema: z.strictObject({
    certManager: z.enum(["present", "install"]).meta({
      description:
        "Use `present` if cert-manager is already installed. With `install`, this stack installs cert-manager for the whole Kubernetes cluster",
    }),
    certManagerVersion: z
      .string()
      .regex(/^v?1\.(?:1[5-9]|[2-9]\d)\.\d+(?:-[\w.]+)?$/, {
        error: `cert-manager 1.15.0 or newer, such as ${DEFAULT_CERT_MANAGER_VERSION}`,
      })
      .nullable()
      .meta({
        description: `Version of cert-manager that \`certManager: install\` deploys. Default: ${DEFAULT_CERT_MANAGER_VERSION} for a new installation. An existing installation keeps its version`,
      }),
    issuer: markSharedByNodes(
      issuer.nullable().meta({
        description:
          "Issuer in cert-manager that signs the certificates of brokers and controllers. If null, the stack creates its own CA, the cluster CA",
      }),
    ),
    authority: markSharedByNodes(
      z
        .strictObject({
          generation: z
            .number()
            .int()
            .min(1)
            .meta({ description: "Version number of the cluster CA. Increase it to create a new CA" }),
          rotation: z.enum(CA_ROTATION_PHASES).meta({
            description:
              "Current step of the rotation. `trust` adds the new CA to the trust stores, `sign` reissues the certificates from it, and `done` removes the old CA",
          }),
        })
        .meta({ description: "Rotates the cluster CA. Each step of a rotation needs a separate deployment" }),
    ),
    jks: z.boolean().meta({
      description:
        "Whether to add a Java key store, `keystore.jks`, to the certificate Secrets of brokers and controllers",
    }),
    duration: durationSchema.meta({ description: "How long the certificate of a broker or controller is valid" }),
    renewBefore: durationSchema.meta({
      description: "How long before its expiry the certificate of a broker or controller is renewed",
    }),
    clients: clientCertificatesSchema,
  }),
  defaults: {
    certManager: "present",
    certManagerVersion: null,
    issuer: null,
    authority: { generation: 1, rotation: "done" },
    jks: false,
    // These match cert-manager's defaults, which are 90 days with renewal when a third is left.
    duration: "90d",
    renewBefore: "30d",
  },
});
