/** Simulates a network partition between a pod and other pods. Packets are dropped, so connections hang. */
import { execFileSync } from "node:child_process";
import type { Pods } from "./kube.ts";

const TABLE = "ip partition";

/** @returns a function that ends the partition. The pod's network namespace must still exist when it is called. */
export async function isolatePod(pods: Pods, name: string, others: readonly string[]): Promise<() => void> {
  const addresses = await Promise.all(others.map(async (other) => (await pods.get(other)).status?.podIP ?? ""));
  const network = `--net=/proc/${await pods.mainProcess(name)}/ns/net`;
  const nft = (input: string) => execFileSync("nsenter", [network, "nft", "-f", "-"], { input: `${input}\n` });
  const drop = (hook: "input" | "output", side: "saddr" | "daddr") =>
    `chain ${hook} { type filter hook ${hook} priority 0; ip ${side} { ${addresses.join(", ")} } drop; };`;
  nft(`table ${TABLE} { ${drop("input", "saddr")} ${drop("output", "daddr")} }`);
  return () => {
    nft(`delete table ${TABLE}`);
  };
}
