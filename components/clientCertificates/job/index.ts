/** The agent command that copies users' certificates to the namespaces of their applications. */
import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";

export interface DeliverCertificatesInput {
  /** The name of the ConfigMap that lists the certificates and their targets. */
  readonly plan: string;
  /**
   * If set, a certificate that brokers do not trust is only a warning, provided that its applications still have a
   * trusted one. The remedy may be a rotation of the CA, whose deployments must not fail for that reason.
   */
  readonly isDeployment?: boolean;
}

export const deliverCertificatesCommand = defineJsonCommand<DeliverCertificatesInput>({
  name: "deliver-certificates",
  description: "Copy users' certificates to the Secrets in their namespaces",
  async run({ plan, isDeployment }, { env, retry, out }) {
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    const { deliverCertificates } = await import("./deliver.ts");
    return deliverCertificates(createInClusterApiClient(env), plan, retry(), out, isDeployment);
  },
});
