/** A connection to a Kafka node that handles one request at a time. */
import { connect, isIP, type Socket } from "node:net";
import type { ConnectionOptions } from "node:tls";
import type { NodeAddress } from "./requests.ts";

export interface KafkaConnection {
  /** Sends a length-prefixed message and returns the full response. Rejects if the connection closes first. */
  exchange(message: Buffer): Promise<Buffer>;
  /** Returns the serial number of the server's certificate, or undefined without TLS. */
  serial(): string | undefined;
  close(): void;
}

export interface ConnectionTarget extends NodeAddress {
  /** Returns the TLS options. If unset, the connection is not encrypted. */
  readonly tls?: (() => ConnectionOptions) | undefined;
}

/** Thrown if no response arrives in time. The server may be dead or overloaded. */
export class ResponseTimeoutError extends Error {
  constructor(milliseconds: number) {
    super(`no answer within ${milliseconds} ms`);
  }
}
/** Returns whether the error, or one of its causes, is a response timeout. */
export const isResponseTimeout = (error: unknown): boolean =>
  error instanceof ResponseTimeoutError || (error instanceof Error && isResponseTimeout(error.cause));

/**
 * Opens a connection that closes automatically after the timeout.
 * @param timeout the milliseconds allowed for the connection's whole lifetime
 * @throws Error if the server does not respond in time
 */
export async function openKafkaConnection(
  { host, port, lookup, tls }: ConnectionTarget,
  timeout: number,
): Promise<KafkaConnection> {
  const state: { fail?: (error: Error) => void; answer?: (whole: Buffer) => void } = {};
  /** The error that closed the connection. It is stored, because no request may have been pending at that moment. */
  let closeError: Error | undefined;
  const abort = (error: Error) => {
    closeError ??= error;
    socket.destroy();
    state.fail?.(error);
  };
  let received: Buffer[] = [];
  let size = 0;
  const onData = (chunk: Buffer) => {
    received.push(chunk);
    size += chunk.length;
    if (size < 4) return;
    if ((received[0]?.length ?? 0) < 4) received = [Buffer.concat(received)];
    if (size < (received[0]?.readInt32BE(0) ?? 0) + 4) return;
    const whole = Buffer.concat(received);
    [received, size] = [[], 0];
    state.answer?.(whole);
  };
  // Import TLS lazily, because it uses 4 MB that plaintext brokers do not need.
  const secure = tls && { connect: (await import("node:tls")).connect, options: tls() };
  // The local server's certificate may have expired, and this connection is how it is told to load the new certificate.
  const rejectUnauthorized = host !== "localhost";
  // TLS allows no IP address as a server name, and Node.js 26 enforces that.
  const name = isIP(host) === 0 ? { servername: host } : {};
  const encrypted = secure?.connect({ ...secure.options, host, port, lookup, ...name, rejectUnauthorized });
  const socket: Socket = encrypted ?? connect({ host, port, lookup });
  const timer = setTimeout(() => {
    abort(new ResponseTimeoutError(timeout));
  }, timeout);
  const expect = <T>(listen: (done: (value: T) => void) => void) =>
    new Promise<T>((resolve, reject) => {
      state.fail = reject;
      listen(resolve);
    });
  socket.on("data", onData);
  socket.on("error", abort);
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
        if (socket.destroyed) state.fail?.(closeError ?? new Error("closed without an answer"));
        else socket.write(message);
      }),
    serial: () => encrypted?.getPeerX509Certificate()?.serialNumber,
    close: () => {
      clearTimeout(timer);
      socket.destroy();
    },
  };
}
