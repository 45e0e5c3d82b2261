/**
 * A port on which connection attempts hang. The listening process never accepts a connection, and the kernel's accept
 * queue is already full.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { connect, type Socket } from "node:net";

const PROGRAM = `
const server = require("node:net").createServer().listen({ host: "127.0.0.1", port: 0, backlog: 1 }, () => {
  require("node:fs").writeSync(1, String(server.address().port));
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
});`;
/** Linux queues one more connection than the backlog. Other kernels differ, so tests must use `itOnLinux`. */
const WAITING = 2;

/** Runs `work` with an unresponsive port. */
export async function withUnresponsivePort<T>(work: (port: number) => Promise<T>): Promise<T> {
  const program = spawn(process.execPath, ["-e", PROGRAM], { stdio: ["ignore", "pipe", "inherit"] });
  const waiting: Socket[] = [];
  try {
    const [said] = (await once(program.stdout, "data")) as [Buffer];
    const port = Number(said.toString());
    for (let taken = 0; taken < WAITING; taken += 1) {
      const socket = connect({ host: "127.0.0.1", port }).on("error", () => undefined);
      waiting.push(socket);
      await once(socket, "connect");
    }
    return await work(port);
  } finally {
    for (const socket of waiting) socket.destroy();
    program.kill("SIGKILL");
  }
}
