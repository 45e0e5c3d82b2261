/** The differences between the imitated platforms. */
import { type AdmissionRule, AUTOPILOT_ANTI_AFFINITY, RESTRICTED_V2_IDS, RESTRICTED_V2_LIMITS } from "./admission.ts";
import type { LoadBalancerMode } from "./infrastructure.ts";

export interface StorageClassSpec {
  readonly name: string;
  readonly isDefault?: boolean;
  /** Every provisioner creates zonal disks. Defaults to `disk.example.com`. */
  readonly provisioner?: string;
  /** Defaults to `WaitForFirstConsumer`. */
  readonly binding?: "WaitForFirstConsumer" | "Immediate";
  /** Defaults to true. */
  readonly canExpand?: boolean;
}

export interface Platform {
  readonly storageClasses: readonly StorageClassSpec[];
  readonly admission: readonly AdmissionRule[];
  readonly loadBalancers: LoadBalancerMode;
}

export const PLATFORMS = {
  /** A cluster without any peculiarity. */
  plain: { storageClasses: [{ name: "standard", isDefault: true }], admission: [], loadBalancers: "ip" },
  eks: {
    storageClasses: [{ name: "gp2", provisioner: "kubernetes.io/aws-ebs", canExpand: false }],
    admission: [],
    loadBalancers: "hostname",
  },
  autopilot: {
    storageClasses: [
      { name: "standard-rwo", provisioner: "pd.csi.storage.gke.io", isDefault: true },
      { name: "premium-rwo", provisioner: "pd.csi.storage.gke.io" },
    ],
    admission: [AUTOPILOT_ANTI_AFFINITY],
    loadBalancers: "ip",
  },
  aks: {
    storageClasses: [
      { name: "default", provisioner: "disk.csi.azure.com", isDefault: true },
      { name: "managed-csi-premium", provisioner: "disk.csi.azure.com" },
      { name: "azurefile-csi", provisioner: "file.csi.azure.com", binding: "Immediate" },
    ],
    admission: [],
    loadBalancers: "ip",
  },
  openshift: {
    storageClasses: [{ name: "gp3-csi", provisioner: "ebs.csi.aws.com", isDefault: true }],
    admission: [RESTRICTED_V2_IDS, RESTRICTED_V2_LIMITS],
    loadBalancers: "hostname",
  },
} as const satisfies Record<string, Platform>;

export type PlatformName = keyof typeof PLATFORMS;
