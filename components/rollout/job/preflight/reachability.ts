/** Finds out whether brokers are listening, based on how connection attempts fail. */
import { once } from "node:events";
import { connect } from "node:net";

/**
 * `up` means that at least one broker accepts connections. `down` means that every broker refuses or has no address.
 * `unclear` means that no broker accepts and at least one gives no clear answer.
 */
export type BrokerReachability = "up" | "down" | "unclear";

/**
 * The result of a connection attempt. `refused` means that nothing listens on the port, `nameless` that the host name
 * does not resolve, and `silent` that there was no clear answer.
 */
export type ConnectionProbeResult = "up" | "refused" | "nameless" | "silent";

const CONNECT_TIMEOUT_MS = 2_000;
const RESULT_BY_ERROR_CODE: Readonly<Record<string, ConnectionProbeResult>> = {
  ECONNREFUSED: "refused",
  ENOTFOUND: "nameless",
  ENODATA: "nameless",
};

/** @param brokers the `host:port` of each broker */
export async function probeBrokers(brokers: readonly string[]): Promise<BrokerReachability> {
  const answers = await Promise.all(brokers.map(probeConnection));
  if (answers.includes("up")) return "up";
  return answers.includes("silent") ? "unclear" : "down";
}

/** @param broker the broker's `host:port` */
export async function probeConnection(broker: string): Promise<ConnectionProbeResult> {
  const at = broker.lastIndexOf(":");
  const socket = connect({ host: broker.slice(0, at), port: Number(broker.slice(at + 1)) });
  const timer = setTimeout(() => {
    socket.destroy(new Error("no answer"));
  }, CONNECT_TIMEOUT_MS);
  try {
    await once(socket, "connect");
    return "up";
  } catch (error) {
    const code = error instanceof Error && "code" in error ? String(error.code) : "";
    return RESULT_BY_ERROR_CODE[code] ?? "silent";
  } finally {
    clearTimeout(timer);
    socket.destroy();
  }
}
