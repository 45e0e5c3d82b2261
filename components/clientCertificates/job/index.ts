/** The agent command that copies users' certificates to the namespaces of their applications. */
import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";

export interface DeliverCertificatesInput {
  /** The name of the ConfigMap that lists the certificates and their targets. */
  readonly plan: string;
  /**
   * When a certificate that brokers do not trust is only a warning: if its applications still have a trusted one, or
   * always. The remedy may be a rotation of the CA, whose deployments must not fail for that reason.
   */
  readonly toleratesUntrusted?: "renewals" | "all";
}

export const deliverCertificatesCommand = defineJsonCommand<DeliverCertificatesInput>({
  name: "deliver-certificates",
  description: "Copy users' certificates to the Secrets in their namespaces",
  async run({ plan, toleratesUntrusted }, { env, retry, out }) {
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    const { deliverCertificates } = await import("./deliver.ts");
    return deliverCertificates(createInClusterApiClient(env), plan, retry(), out, toleratesUntrusted);
  },
});
