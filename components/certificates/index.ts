/** The components for TLS: cert-manager itself, and the CA and certificates that it issues. */
import { usesTls } from "../../kafka/security/modes.ts";
import type { ComponentDefinition } from "../definition.ts";
import { CERTIFICATE_RULES } from "./rules.ts";

/**
 * The component that installs cert-manager. It is enabled only if the stack file asks for it, because a Kubernetes
 * cluster must not have a second cert-manager.
 */
export const certManager = {
  id: "cert-manager",
  isEnabled: (stack) => usesTls(stack) && stack.certificates.certManager === "install",
  loadResources: async () => (await import("./certManager.ts")).installCertManager,
} satisfies ComponentDefinition;

/**
 * The component that deploys the CA and the TLS certificates of the brokers, controllers and ZooKeeper. Its objects are
 * built in advance by `clusterCertificates`, because other components need the CA certificate too.
 */
export const certificates = {
  id: "certificates",
  type: "KafkaCertificates",
  title: "Certificates",
  rules: CERTIFICATE_RULES,
  dependsOn: ({ stack }) => ["namespace", ...(certManager.isEnabled(stack) ? [certManager.id] : [])],
  objects: ({ access }) => access.objects.certificates,
} satisfies ComponentDefinition;
