/** Tests TLS handshakes with listeners from a client's point of view. */
import { type ConnectionOptions, connect } from "node:tls";

export interface Handshake {
  readonly protocol: string | null;
  /** The serial number of the server's certificate. */
  readonly serial: string | undefined;
  /** The reason why the handshake failed. */
  readonly refused?: string;
}

/** Returns the negotiated protocol and the certificate's serial number, or the reason why the handshake failed. */
export const tryHandshake = (host: string, port: number, options: ConnectionOptions): Promise<Handshake> =>
  new Promise((resolve) => {
    const socket = connect({ host, port, ...options }, () => {
      resolve({ protocol: socket.getProtocol(), serial: socket.getPeerCertificate().serialNumber });
      socket.destroy();
    });
    socket.setTimeout(5_000, () => socket.destroy(new Error("no answer")));
    socket.on("error", (error: NodeJS.ErrnoException) => {
      resolve({ protocol: null, serial: undefined, refused: error.code ?? error.message });
    });
  });

/** How long to wait for the server to reject a connection, in milliseconds. */
const REFUSAL = 1_500;

/**
 * Returns `open`, or the reason why the connection was closed. It waits after the handshake, because with TLS 1.3 the
 * server checks the client's certificate only after the client has completed its side of the handshake.
 */
export const connectionOutcome = (host: string, port: number, options: ConnectionOptions): Promise<string> =>
  new Promise((resolve) => {
    const socket = connect({ host, port, ...options }, () => {
      setTimeout(() => {
        resolve("open");
        socket.destroy();
      }, REFUSAL);
    });
    socket.setTimeout(5_000, () => socket.destroy(new Error("no answer")));
    socket.on("error", (error: NodeJS.ErrnoException) => {
      resolve(error.code ?? error.message);
    });
    socket.on("close", () => {
      resolve("closed");
    });
  });
