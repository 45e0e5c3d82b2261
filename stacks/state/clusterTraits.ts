/** Asks the Kubernetes cluster for the facts on which a new stack's automatic settings depend. */

import { ZONE_LABEL } from "../../components/brokers/start/zone.ts";
import type { Settings } from "../../components/settings.ts";
import { formatLabelSelector } from "../../components/shared/labels.ts";
import { loadKubernetesClient } from "../apiServer/lazyClient.ts";

export interface ClusterTraits {
  /** True if the provider writes manifests to files, and therefore has no cluster. */
  readonly isRendered?: boolean | undefined;
  readonly isOpenShift?: boolean | undefined;
  /**
   * The zones of the Kubernetes nodes that the stack selects. It is undefined if the deployer may not list nodes, or if
   * there are none yet.
   */
  readonly zones?: readonly string[] | undefined;
}

export type ClusterTraitsLookup = (settings: Settings) => Promise<ClusterTraits>;

export const findTraitsOfCluster: ClusterTraitsLookup = async ({ kubernetes, rackAwareness, scheduling }) => {
  const { core, custom, ignoreStatus } = await loadKubernetesClient(kubernetes);
  const labelSelector = formatLabelSelector(scheduling.nodeSelector);
  const [securityApi, nodes] = await Promise.all([
    // OpenShift's own API server provides this group, and 503 means that the group exists but is unavailable.
    custom.getAPIResources({ group: "security.openshift.io", version: "v1" }).then(
      () => true,
      (error: unknown) => (error as { code?: unknown }).code === 503,
    ),
    rackAwareness.enabled ? core.listNode({ labelSelector }).catch(ignoreStatus(403)) : undefined,
  ]);
  const zones = nodes?.items.flatMap(({ metadata }) => metadata?.labels?.[ZONE_LABEL] ?? []);
  return { isOpenShift: securityApi, zones: nodes?.items.length ? [...new Set(zones)] : undefined };
};
