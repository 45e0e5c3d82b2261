/**
 * Installs cert-manager from its Helm chart, for Kubernetes clusters that lack it. It is installed once per cluster and
 * has cluster-wide permissions. It needs the `kubernetes-cert-manager` plugin and access to the chart's registry.
 */

import * as certManager from "@pulumi/kubernetes-cert-manager";
import * as pulumi from "@pulumi/pulumi";
import type { PlatformContext } from "../context.ts";
import type { ResourceContext } from "../definition.ts";
import { type CertManagerRelease, chooseCertManagerRelease } from "./release.ts";

/** cert-manager's default namespace. */
const NAMESPACE = "cert-manager";

export interface KafkaCertManagerArgs {
  readonly deletionProtection: boolean;
  /**
   * The name and the chart version. Without them, a new release gets a random name, and every deployment upgrades it to
   * the newest chart.
   */
  readonly release?: CertManagerRelease;
}

export class KafkaCertManager extends pulumi.ComponentResource {
  constructor(name: string, args: KafkaCertManagerArgs, opts?: pulumi.ComponentResourceOptions) {
    super("kafka:index:KafkaCertManager", name, {}, opts);
    new certManager.CertManager(
      `${name}-release`,
      // The chart treats `installCRDs` like its newer `crds.enabled`. Switching would upgrade every installed release.
      { installCRDs: true, helmOptions: { namespace: NAMESPACE, createNamespace: true, ...args.release } },
      // Removing cert-manager stops all renewals in the cluster, although its CRDs and the Certificates stay.
      { parent: this, protect: args.deletionProtection },
    );
    this.registerOutputs({ namespace: NAMESPACE });
  }
}

/** Installs cert-manager in the platform's Kubernetes cluster. */
export function installCertManager(
  { stack }: PlatformContext,
  { scope, providers, installedCertManager }: ResourceContext,
): pulumi.Resource[] {
  const options = { ...scope.options, provider: providers.kubernetes };
  const release = chooseCertManagerRelease(stack.certificates.certManagerVersion, installedCertManager);
  return [
    new KafkaCertManager(
      `${scope.prefix}cert-manager`,
      { deletionProtection: stack.deletionProtection, release },
      options,
    ),
  ];
}
