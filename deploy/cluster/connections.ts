/**
 * Lists the clients that are connected to a stack's brokers. It reads the kernel's TCP table in each broker pod and
 * maps addresses to pod names.
 */
import { once } from "node:events";
import type { V1Pod } from "@kubernetes/client-node";
import { listeningPorts } from "../../components/networkPolicies/activeFlows.ts";
import { alignTableRows } from "../../kafka/values/messageText.ts";
import { createKubernetesClient, type KubernetesClient } from "../../stacks/apiServer/client.ts";
import { createOwnerLookup } from "../affected/owners.ts";
import type { EngineOptions } from "../engine/engine.ts";
import { listPodsByApp } from "./cluster.ts";
import { withAbortSignal } from "./direct/portForward.ts";
import { addressesOf, readPodAddresses } from "./podAddresses.ts";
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
  /** The team that owns the pod's namespace, or null if there is none. */
  readonly team?: string | null;
  /** The team's contact, or the default contact. Null if the stack file has neither. */
  readonly contact?: string | null;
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
  const kubernetes = createKubernetesClient(access);
  const { peers, errors } = await readBrokerConnections(kubernetes, settings.namespace.name, EXEC_TIMEOUT_SECONDS);
  if (errors.length > 0) throw errors[0];
  const open = new Set(Object.values(listeningPorts("kafka", settings)).flat());
  const ownerOf = createOwnerLookup(settings);
  const isSidecar = ({ port, from }: Peer): boolean =>
    port === settings.listeners.replication.port && ["127.0.0.1", "::1"].includes(from);
  return peers
    .filter((peer) => !isSidecar(peer))
    .map((peer) => ({ ...peer, closes: !open.has(peer.port), ...ownerOf({ pod: peer.from }) }));
}

type Peer = Pick<Connection, "port" | "from" | "count">;

export interface BrokerConnectionsResult {
  readonly peers: readonly Peer[];
  /** The number of brokers whose connections were read. */
  readonly brokers: number;
  /** An error for each running broker whose connections could not be read. */
  readonly errors: readonly unknown[];
}

/** Reads the connections of all running brokers at once. */
export async function readBrokerConnections(
  { core, kubeconfig }: KubernetesClient,
  namespace: string,
  timeoutSeconds: number,
): Promise<BrokerConnectionsResult> {
  const pods = await listPodsByApp(core, namespace, "kafka");
  const brokers = pods.filter(({ status }) => status?.phase === "Running");
  const nodes = new Set(brokers.flatMap(addressesOf));
  const readTables = async ({ metadata }: V1Pod): Promise<string> => {
    const container = { namespace, pod: metadata?.name ?? "", container: "kafka" };
    const command = ["cat", "/proc/net/tcp", "/proc/net/tcp6"];
    // The handshake needs a limit too, because it hangs if the API server cannot reach the pod's Kubernetes node.
    const timeout = AbortSignal.timeout(Math.ceil(timeoutSeconds * 1000));
    const { output } = await Promise.race([
      once(timeout, "abort").then(() => {
        throw new Error(`${container.pod} did not answer within ${timeoutSeconds} s`);
      }),
      execInContainer(withAbortSignal(kubeconfig, timeout), container, command, Math.ceil(timeoutSeconds)),
    ]);
    // The exit code says nothing, because a kernel without IPv6 has no second table.
    if (!output.includes("local_address"))
      throw new Error(`Could not read the connections of ${container.pod}: ${output.trim()}`);
    return output;
  };
  const [podAt, tables] = await Promise.all([
    readPodAddresses(core, pods),
    Promise.allSettled(brokers.map(readTables)),
  ]);
  const counts = new Map<string, Peer>();
  const all = tables.flatMap((table) => (table.status === "fulfilled" ? parseTcpPeers(table.value) : []));
  for (const { port, address } of all.filter((peer) => !nodes.has(peer.address))) {
    const from = podAt(address) ?? address;
    counts.set(`${port} ${from}`, { port, from, count: (counts.get(`${port} ${from}`)?.count ?? 0) + 1 });
  }
  const errors = tables.flatMap((table): unknown[] => (table.status === "rejected" ? [table.reason] : []));
  return {
    peers: [...counts.values()].sort((a, b) => a.port - b.port || a.from.localeCompare(b.from)),
    brokers: brokers.length - errors.length,
    errors,
  };
}

const NOBODY = "No clients are connected, apart from the platform's own nodes.";

/** Formats connections one per line and without a header, as scripts expect from `deploy connections`. */
export function formatClientTcpConnections(found: readonly Connection[]): string {
  const lines = found.map(({ port, from, count, closes }) => `${port}  ${from}  ${count}${closes ? "  closes" : ""}`);
  return lines.length === 0 ? NOBODY : lines.join("\n");
}

/** Formats connections as a table with each client's team and contact. */
export function formatConnectionTable(found: readonly Connection[]): string {
  if (found.length === 0) return NOBODY;
  const rows = found.map(({ port, from, count, closes, team, contact }) => [
    String(port),
    from,
    String(count),
    team ?? "-",
    contact ?? "-",
    ...(closes ? ["closes with the next deployment"] : []),
  ]);
  return alignTableRows([["PORT", "CLIENT", "CONNECTIONS", "TEAM", "CONTACT"], ...rows]).join("\n");
}
