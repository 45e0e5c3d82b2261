/** Whether anybody listens: told apart by how connections fail. */
import { once } from "node:events";
import { connect } from "node:net";

/** up: one accepts. down: every one refuses or has no address. unclear: none accepts, and one gives no clear answer. */
export type Reach = "up" | "down" | "unclear";

/** What comes of an attempt to connect; refused: the host says that nothing listens. */
export type Answer = "up" | "refused" | "nameless" | "silent";

const CONNECT_MS = 2_000;
const CLEAR: Readonly<Record<string, Answer>> = { ECONNREFUSED: "refused", ENOTFOUND: "nameless", ENODATA: "nameless" };

/** @param brokers `host:port` each */
export async function reachable(brokers: readonly string[]): Promise<Reach> {
  const answers = await Promise.all(brokers.map(answerOf));
  if (answers.includes("up")) return "up";
  return answers.includes("silent") ? "unclear" : "down";
}

/** @param broker `host:port` */
export async function answerOf(broker: string): Promise<Answer> {
  const at = broker.lastIndexOf(":");
  const socket = connect({ host: broker.slice(0, at), port: Number(broker.slice(at + 1)) });
  const timer = setTimeout(() => {
    socket.destroy(new Error("no answer"));
  }, CONNECT_MS);
  try {
    await once(socket, "connect");
    return "up";
  } catch (error) {
    const code = error instanceof Error && "code" in error ? String(error.code) : "";
    return CLEAR[code] ?? "silent";
  } finally {
    clearTimeout(timer);
    socket.destroy();
  }
}
