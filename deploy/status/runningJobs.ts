/** Lists the running Jobs of deployments, and the Job that holds the Lease for moving replicas and stopping pods. */
import type { V1Job } from "@kubernetes/client-node";
import { OPERATIONS_LEASE } from "../../components/shared/jobs/operationsLease.ts";
import { currentHolder } from "../../components/shared/runtime/lease.ts";
import { ignoreStatus } from "../../stacks/apiServer/retry.ts";
import type { StatusContext } from "./context.ts";
import type { ChangeStatus } from "./report.ts";

/** Returns undefined if the Lease is free. A 403 is not reported, because Kubernetes' role `view` does not cover Leases. */
export async function readLeaseHolderName({ kubernetes, namespace, skip }: StatusContext): Promise<string | undefined> {
  const place = { group: "coordination.k8s.io", version: "v1", plural: "leases", namespace, name: OPERATIONS_LEASE };
  const request = kubernetes.custom.getNamespacedCustomObject(place) as Promise<Parameters<typeof currentHolder>[0]>;
  const lease = await request.catch(ignoreStatus(403, 404)).catch(skip("the Jobs of commands and CronJobs"));
  return currentHolder(lease);
}

/** @param holder may be missing from `jobs`, because the Jobs of commands lack the platform's labels */
export function describeRunningJobs(
  jobs: readonly V1Job[],
  holder: string | undefined,
  { kubectl }: Pick<StatusContext, "kubectl">,
): ChangeStatus[] {
  const running = jobs
    .filter(
      ({ metadata, status }) => status?.active && !metadata?.ownerReferences?.some(({ kind }) => kind === "CronJob"),
    )
    .map(({ metadata }) => metadata?.name ?? "");
  return [...new Set([running, holder ?? []].flat())].map((name) => {
    const lease = `holds Lease ${OPERATIONS_LEASE}, so no other Job may move replicas or stop pods`;
    const states = [...(running.includes(name) ? ["is running"] : []), ...(name === holder ? [lease] : [])];
    return { kind: "job", message: `Job ${name} ${states.join(" and ")}.`, command: kubectl(`logs -f job/${name}`) };
  });
}
