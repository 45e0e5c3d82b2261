/** A connection to a node on which requests are answered one after the other. */
import { connect, type Socket } from "node:net";
import type { ConnectionOptions } from "node:tls";
import type { Address } from "./requests.ts";

export interface KafkaConnection {
  /** Sends a whole message, length first, and gives the whole answer. Rejects where the line ends before. */
  exchange(message: Buffer): Promise<Buffer>;
  /** Serial number of the certificate that the server has shown; undefined without TLS. */
  serial(): string | undefined;
  close(): void;
}

export interface Target extends Address {
  /** Gives the TLS options; default: no TLS. */
  readonly tls?: (() => ConnectionOptions) | undefined;
}

/** Nothing came in time: the other side may be dead, or have too much to do. */
export class NoAnswerError extends Error {
  constructor(milliseconds: number) {
    super(`no answer within ${milliseconds} ms`);
  }
}
/** Whether a failure was mere silence. */
export const isNoAnswer = (error: unknown): boolean =>
  error instanceof NoAnswerError || (error instanceof Error && isNoAnswer(error.cause));

/**
 * Opens a line that ends by itself.
 * @param timeout milliseconds, for all that happens on it
 * @throws Error where nothing answers there in time
 */
export async function connectTo({ host, port, lookup, tls }: Target, timeout: number): Promise<KafkaConnection> {
  const state: { fail?: (error: Error) => void; answer?: (whole: Buffer) => void } = {};
  /** Why the line has ended; nobody may have listened at that moment. */
  let ended: Error | undefined;
  const broken = (error: Error) => {
    ended ??= error;
    socket.destroy();
    state.fail?.(error);
  };
  let received: Buffer[] = [];
  let size = 0;
  const take = (chunk: Buffer) => {
    received.push(chunk);
    size += chunk.length;
    if (size < 4) return;
    if ((received[0]?.length ?? 0) < 4) received = [Buffer.concat(received)];
    if (size < (received[0]?.readInt32BE(0) ?? 0) + 4) return;
    const whole = Buffer.concat(received);
    [received, size] = [[], 0];
    state.answer?.(whole);
  };
  // Another 4 MB that most brokers in plaintext do without.
  const secure = tls && { connect: (await import("node:tls")).connect, options: tls() };
  // The server of this pod may show a certificate that has ended: it is told of the next one over this very line.
  const rejectUnauthorized = host !== "localhost";
  const encrypted = secure?.connect({ ...secure.options, host, port, lookup, servername: host, rejectUnauthorized });
  const socket: Socket = encrypted ?? connect({ host, port, lookup });
  const timer = setTimeout(() => {
    broken(new NoAnswerError(timeout));
  }, timeout);
  const expect = <T>(listen: (done: (value: T) => void) => void) =>
    new Promise<T>((resolve, reject) => {
      state.fail = reject;
      listen(resolve);
    });
  socket.on("data", take);
  socket.on("error", broken);
  socket.on("close", () => {
    clearTimeout(timer);
    state.fail?.(new Error("closed without an answer"));
  });
  await expect<boolean>((done) => {
    socket.once(tls ? "secureConnect" : "connect", () => {
      done(true);
    });
  });
  return {
    exchange: (message) =>
      expect<Buffer>((done) => {
        state.answer = done;
        if (socket.destroyed) state.fail?.(ended ?? new Error("closed without an answer"));
        else socket.write(message);
      }),
    serial: () => encrypted?.getPeerX509Certificate()?.serialNumber,
    close: () => {
      clearTimeout(timer);
      socket.destroy();
    },
  };
}
