/** Stands in for a network plugin, because the local cluster has none that enforces policies. */
import { execFileSync } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { NetworkingV1Api, type V1Pod } from "@kubernetes/client-node";
import type { PlatformUnderTest } from "../cluster/platformUnderTest.ts";
import { isConnectionAllowed, type PolicyManifest, type PolicyPod } from "./networkPolicy.ts";

const TABLE = "ip enforcement";

/**
 * Drops new connections to some ports of a pod, unless the deployed policies admit the pod that opens them.
 * @returns a function that ends the enforcement
 */
export async function enforceNetworkPolicies(
  { pods, stack, clientNamespace }: PlatformUnderTest,
  name: string,
  ports: readonly number[],
): Promise<() => Promise<void>> {
  const networking = stack.kubeconfig.makeApiClient(NetworkingV1Api);
  const { items } = await networking.listNamespacedNetworkPolicy({ namespace: stack.namespace });
  // The client library renames `from` to `_from`.
  const policies = JSON.parse(JSON.stringify(items).replaceAll('"_from":', '"from":')) as PolicyManifest[];
  const toEndpoint = ({ metadata, status }: V1Pod): PolicyPod => ({
    namespace: metadata?.namespace ?? "",
    namespaceLabels: { "kubernetes.io/metadata.name": metadata?.namespace ?? "" },
    labels: metadata?.labels ?? {},
    ip: status?.podIP ?? "",
  });
  const target = toEndpoint(await pods.get(name));
  const network = `--net=/proc/${await pods.mainProcess(name)}/ns/net`;
  const nft = (input: string) => execFileSync("nsenter", [network, "nft", "-f", "-"], { input: `${input}\n` });

  async function update(): Promise<void> {
    const lists = await Promise.all(
      [stack.namespace, clientNamespace].map((namespace) =>
        pods.core.listNamespacedPod({ namespace, fieldSelector: "status.phase=Running" }),
      ),
    );
    const sources = lists.flatMap((list) => list.items.map(toEndpoint)).filter(({ ip }) => ip !== "");
    const rules = ports.flatMap((port) => [
      ...sources
        .filter((source) => isConnectionAllowed(policies, source, target, port))
        .map(({ ip }) => `ip saddr ${ip} tcp dport ${port} accept`),
      // Only the first packet is dropped, so that the broker sees a connection close even if its pod has ended.
      `tcp dport ${port} tcp flags & (syn | ack) == syn drop`,
    ]);
    const chain = `chain input { type filter hook input priority 0; ${rules.join("; ")}; };`;
    // One file is one transaction, so the ports are never open in between.
    nft(`add table ${TABLE}\ndelete table ${TABLE}\ntable ${TABLE} { ${chain} }`);
  }

  await update();
  const stopped = new AbortController();
  const updates = (async () => {
    while (!stopped.signal.aborted) {
      await sleep(300);
      await update();
    }
  })();
  return async () => {
    stopped.abort();
    await updates;
    nft(`delete table ${TABLE}`);
  };
}
