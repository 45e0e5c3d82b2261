/** Simulates a network partition between a pod and other pods. Packets are dropped, so connections hang. */
import { execFileSync } from "node:child_process";
import type { Pods } from "./kube.ts";

const TABLE = "ip partition";

/**
 * Installs rules in a pod's network namespace.
 * @param chains builds the chains from the addresses of the other pods
 * @returns a function that removes the rules. The pod's network namespace must still exist when it is called.
 */
async function dropPackets(
  pods: Pods,
  name: string,
  others: readonly string[],
  chains: (addresses: string) => readonly string[],
): Promise<() => void> {
  const addresses = await Promise.all(others.map(async (other) => (await pods.get(other)).status?.podIP ?? ""));
  const network = `--net=/proc/${await pods.mainProcess(name)}/ns/net`;
  const nft = (input: string) => execFileSync("nsenter", [network, "nft", "-f", "-"], { input: `${input}\n` });
  nft(`table ${TABLE} { ${chains(`{ ${addresses.join(", ")} }`).join(" ")} }`);
  return () => {
    nft(`delete table ${TABLE}`);
  };
}

const drop = (hook: "input" | "output", match: string): string =>
  `chain ${hook} { type filter hook ${hook} priority 0; ${match} drop; };`;

/** @returns a function that ends the partition */
export const isolatePod = (pods: Pods, name: string, others: readonly string[]): Promise<() => void> =>
  dropPackets(pods, name, others, (addresses) => [
    drop("input", `ip saddr ${addresses}`),
    drop("output", `ip daddr ${addresses}`),
  ]);

/**
 * Blocks the connections from a pod to one port of the other pods. They can still connect to the pod.
 * @returns a function that ends the block
 */
export const blockConnections = (
  pods: Pods,
  name: string,
  others: readonly string[],
  port: number,
): Promise<() => void> =>
  dropPackets(pods, name, others, (addresses) => [drop("output", `ip daddr ${addresses} tcp dport ${port}`)]);
