/**
 * Installs cert-manager from its Helm chart, for Kubernetes clusters that lack it. It is installed once per cluster and
 * has cluster-wide permissions. It needs the `kubernetes-cert-manager` plugin and access to the chart's registry.
 */

import * as certManager from "@pulumi/kubernetes-cert-manager";
import * as pulumi from "@pulumi/pulumi";
import type { PlatformContext } from "../context.ts";
import type { ResourceContext } from "../definition.ts";

/** cert-manager's default namespace. */
const NAMESPACE = "cert-manager";

export class KafkaCertManager extends pulumi.ComponentResource {
  constructor(name: string, args: { readonly deletionProtection: boolean }, opts?: pulumi.ComponentResourceOptions) {
    super("kafka:index:KafkaCertManager", name, {}, opts);
    new certManager.CertManager(
      `${name}-release`,
      { installCRDs: true, helmOptions: { namespace: NAMESPACE, createNamespace: true } },
      // Removing cert-manager stops all renewals, and removing its CRDs deletes every Certificate in the cluster.
      { parent: this, protect: args.deletionProtection },
    );
    this.registerOutputs({ namespace: NAMESPACE });
  }
}

/** Installs cert-manager in the platform's Kubernetes cluster. */
export function installCertManager(
  { stack }: PlatformContext,
  { scope, providers }: ResourceContext,
): pulumi.Resource[] {
  const options = { ...scope.options, provider: providers.kubernetes };
  return [
    new KafkaCertManager(`${scope.prefix}cert-manager`, { deletionProtection: stack.deletionProtection }, options),
  ];
}
