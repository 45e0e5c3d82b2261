/** Who is connected to a stack's brokers: the kernel's own list in each broker's pod, with the names of pods for their addresses. */
import type { V1Pod } from "@kubernetes/client-node";
import { openPorts } from "../../components/networkPolicies/flows.ts";
import { apiServer } from "../../stacks/apiServer/client.ts";
import type { EngineOptions } from "../engine/engine.ts";
import { podsOfApp } from "./cluster.ts";
import { execIn } from "./podExec.ts";
import { stackAccess } from "./stackAccess.ts";

export interface Connection {
  /** Port of the listener. */
  readonly port: number;
  /** `namespace/pod`, else the address. */
  readonly from: string;
  /** Connections from there to all brokers together. */
  readonly count: number;
  /** Whether the settings of the stack close the port with the next `up`. */
  readonly closes: boolean;
}

const [ESTABLISHED, LISTENS] = ["01", "0A"];
const SECONDS = 30;

/** Ports that a process listens on, and who is connected to them, from `/proc/net/tcp` and `tcp6`. */
export function peersOf(tables: string): { readonly port: number; readonly address: string }[] {
  const rows = tables.split("\n").flatMap((line) => {
    const [, local = "", remote = "", state = ""] = /^\s*\d+: (\S+) (\S+) (\w+) /.exec(line) ?? [];
    return state === "" ? [] : [{ port: Number.parseInt(local.split(":")[1] ?? "", 16), remote, state }];
  });
  const listening = new Set(rows.filter(({ state }) => state === LISTENS).map(({ port }) => port));
  return rows
    .filter(({ port, state }) => state === ESTABLISHED && listening.has(port))
    .map(({ port, remote }) => ({ port, address: addressOf(remote.split(":")[0] ?? "") }));
}

/** The kernel writes each four bytes of an address from the last to the first. */
function addressOf(hex: string): string {
  const words = (hex.match(/.{8}/g) ?? []).map((word) => (word.match(/../g) ?? []).reverse());
  const isIpv4 = words.length === 1 || /^0{20}ffff$/i.test(words.slice(0, 3).flat().join(""));
  if (isIpv4) return (words.at(-1) ?? []).map((byte) => Number.parseInt(byte, 16)).join(".");
  const groups = words.flat().join("").match(/.{4}/g) ?? [];
  return new URL(`http://[${groups.join(":")}]`).hostname.slice(1, -1);
}

/**
 * Connections to the brokers of a stack, without those of its own nodes.
 *
 * @throws Error where nobody may look into the pods
 */
export async function connections(stack: string, options: EngineOptions = {}): Promise<Connection[]> {
  const { access, settings } = stackAccess(stack, options);
  const namespace = settings.namespace.name;
  const { core, kubeconfig } = apiServer(access);
  const items = await podsOfApp(core, namespace, "kafka");
  const brokers = items.filter(({ status }) => status?.phase === "Running");
  const nodes = new Set(brokers.map(({ status }) => status?.podIP));
  // Whoever may not list them all sees addresses.
  const pods = await core.listPodForAllNamespaces().then(
    (all) => all.items,
    () => items,
  );
  const names = new Map(pods.filter(hasOwnAddress).map((pod) => [pod.status?.podIP ?? "", nameOf(pod)]));

  const counts = new Map<string, Connection>();
  const open = new Set(Object.values(openPorts("kafka", settings)).flat());
  for (const { metadata } of brokers) {
    const container = { namespace, pod: metadata?.name ?? "", container: "kafka" };
    const { output } = await execIn(kubeconfig, container, ["cat", "/proc/net/tcp", "/proc/net/tcp6"], SECONDS);
    for (const { port, address } of peersOf(output).filter((one) => !nodes.has(one.address))) {
      const from = names.get(address) ?? address;
      const count = (counts.get(`${port} ${from}`)?.count ?? 0) + 1;
      counts.set(`${port} ${from}`, { port, from, count, closes: !open.has(port) });
    }
  }
  return [...counts.values()].sort((a, b) => a.port - b.port || a.from.localeCompare(b.from));
}

const hasOwnAddress = ({ spec }: V1Pod): boolean => spec?.hostNetwork !== true;
const nameOf = ({ metadata }: V1Pod): string => `${metadata?.namespace ?? ""}/${metadata?.name ?? ""}`;

/** A line a connection, for people. */
export function connectionsText(found: readonly Connection[]): string {
  const lines = found.map(({ port, from, count, closes }) => `${port}  ${from}  ${count}${closes ? "  closes" : ""}`);
  return lines.length === 0 ? "Nobody is connected but the platform's own nodes." : lines.join("\n");
}
