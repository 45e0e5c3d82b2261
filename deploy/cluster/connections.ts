/**
 * Lists the clients that are connected to a stack's brokers. It reads the kernel's TCP table in each broker pod and
 * maps addresses to pod names.
 */
import type { V1Pod } from "@kubernetes/client-node";
import { listeningPorts } from "../../components/networkPolicies/flows.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import type { EngineOptions } from "../engine/engine.ts";
import { listPodsByApp } from "./cluster.ts";
import { execInContainer } from "./podExec.ts";
import { resolveStackAccess } from "./stackAccess.ts";

export interface Connection {
  /** The listener's port. */
  readonly port: number;
  /** The client as `namespace/pod`, or its IP address if it is not a known pod. */
  readonly from: string;
  /** The total number of connections from this client to all brokers. */
  readonly count: number;
  /** Whether the next deployment closes this port, according to the stack's settings. */
  readonly closes: boolean;
}

const [ESTABLISHED, LISTENING] = ["01", "0A"];
const EXEC_TIMEOUT_SECONDS = 30;

/**
 * Parses `/proc/net/tcp` and `/proc/net/tcp6`, and returns the remote address of each connection to a listening port.
 */
export function parseTcpPeers(tables: string): { readonly port: number; readonly address: string }[] {
  const rows = tables.split("\n").flatMap((line) => {
    const [, local = "", remote = "", state = ""] = /^\s*\d+: (\S+) (\S+) (\w+) /.exec(line) ?? [];
    return state === "" ? [] : [{ port: Number.parseInt(local.split(":")[1] ?? "", 16), remote, state }];
  });
  const listening = new Set(rows.filter(({ state }) => state === LISTENING).map(({ port }) => port));
  return rows
    .filter(({ port, state }) => state === ESTABLISHED && listening.has(port))
    .map(({ port, remote }) => ({ port, address: decodeProcAddress(remote.split(":")[0] ?? "") }));
}

/** Decodes a hexadecimal IP address. The kernel writes each 4-byte word in reverse byte order. */
function decodeProcAddress(hex: string): string {
  const words = (hex.match(/.{8}/g) ?? []).map((word) => (word.match(/../g) ?? []).reverse());
  const isIpv4 = words.length === 1 || /^0{20}ffff$/i.test(words.slice(0, 3).flat().join(""));
  if (isIpv4) return (words.at(-1) ?? []).map((byte) => Number.parseInt(byte, 16)).join(".");
  const groups = words.flat().join("").match(/.{4}/g) ?? [];
  return new URL(`http://[${groups.join(":")}]`).hostname.slice(1, -1);
}

/**
 * Returns the connections to a stack's brokers, excluding connections between its own Kafka nodes.
 *
 * @throws Error if the account is not allowed to run commands in the pods
 */
export async function connections(stack: string, options: EngineOptions = {}): Promise<Connection[]> {
  const { access, settings } = resolveStackAccess(stack, options);
  const namespace = settings.namespace.name;
  const { core, kubeconfig } = createKubernetesClient(access);
  const items = await listPodsByApp(core, namespace, "kafka");
  const brokers = items.filter(({ status }) => status?.phase === "Running");
  const nodes = new Set(brokers.map(({ status }) => status?.podIP));
  // An account that cannot list pods in all namespaces sees IP addresses instead of pod names.
  const pods = await core.listPodForAllNamespaces().then(
    (all) => all.items,
    () => items,
  );
  const names = new Map(pods.filter(hasPodIp).map((pod) => [pod.status?.podIP ?? "", qualifiedName(pod)]));

  const counts = new Map<string, Connection>();
  const open = new Set(Object.values(listeningPorts("kafka", settings)).flat());
  for (const { metadata } of brokers) {
    const container = { namespace, pod: metadata?.name ?? "", container: "kafka" };
    const { output } = await execInContainer(
      kubeconfig,
      container,
      ["cat", "/proc/net/tcp", "/proc/net/tcp6"],
      EXEC_TIMEOUT_SECONDS,
    );
    for (const { port, address } of parseTcpPeers(output).filter((peer) => !nodes.has(peer.address))) {
      const from = names.get(address) ?? address;
      const count = (counts.get(`${port} ${from}`)?.count ?? 0) + 1;
      counts.set(`${port} ${from}`, { port, from, count, closes: !open.has(port) });
    }
  }
  return [...counts.values()].sort((a, b) => a.port - b.port || a.from.localeCompare(b.from));
}

const hasPodIp = ({ spec }: V1Pod): boolean => spec?.hostNetwork !== true;
const qualifiedName = ({ metadata }: V1Pod): string => `${metadata?.namespace ?? ""}/${metadata?.name ?? ""}`;

/** Formats connections for the terminal, one per line. */
export function formatClientTcpConnections(found: readonly Connection[]): string {
  const lines = found.map(({ port, from, count, closes }) => `${port}  ${from}  ${count}${closes ? "  closes" : ""}`);
  return lines.length === 0 ? "Nobody is connected but the platform's own nodes." : lines.join("\n");
}
