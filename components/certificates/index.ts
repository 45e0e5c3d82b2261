/** The components for TLS: cert-manager itself, and the CA and certificates that it issues. */
import { usesTls } from "../../kafka/security/modes.ts";
import type { ComponentDefinition } from "../definition.ts";
import { CERTIFICATE_RULES } from "./rules.ts";

/** The stack installs cert-manager (certManager.ts) only on request, because a Kubernetes cluster must have just one. */
export const certManager = {
  id: "cert-manager",
  isEnabled: (stack) => usesTls(stack) && stack.certificates.certManager === "install",
  loadResources: async () => (await import("./certManager.ts")).installCertManager,
} satisfies ComponentDefinition;

/** components/clusterCertificates.ts describes the objects. They come through the context, because other components need the CA certificate. */
export const certificates = {
  id: "certificates",
  type: "KafkaCertificates",
  title: "Certificates",
  rules: CERTIFICATE_RULES,
  dependsOn: ({ stack }) => ["namespace", ...(certManager.isEnabled(stack) ? [certManager.id] : [])],
  objects: ({ access }) => access.objects.certificates,
} satisfies ComponentDefinition;
