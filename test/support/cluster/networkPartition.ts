/** Cuts a pod off from others, as a broken network does: they get no answer, and no refusal either. */
import { execFileSync } from "node:child_process";
import type { Pods } from "./kube.ts";

const TABLE = "ip partition";

/** @returns puts the connection back; the pod's network must still be there */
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
