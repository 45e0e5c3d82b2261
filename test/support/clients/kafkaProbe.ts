/** Sends the first request of any Kafka client (ApiVersions), over TLS or in plaintext, and collects the response. */
import { connect as connectPlain } from "node:net";
import { type ConnectionOptions, connect } from "node:tls";

/** The first byte of a TLS alert, with which a TLS server responds to data that it does not understand. */
export const TLS_ALERT = 21;

const CORRELATION = 20_261_130;
/** Builds an ApiVersions request of version 0, which has a header with an empty client id and no body. */
function versionsRequest(): Buffer {
  const request = Buffer.alloc(14);
  request.writeInt32BE(10, 0);
  request.writeInt16BE(18, 4);
  request.writeInt32BE(CORRELATION, 8);
  return request;
}

export interface KafkaProbeOptions {
  readonly host: string;
  readonly port: number;
  /** The TLS options. By default, the connection is in plaintext. */
  readonly tls?: ConnectionOptions;
}

/** Sends an ApiVersions request, and returns the bytes received until Kafka responds or the connection closes. */
export const probeKafka = ({ host, port, tls }: KafkaProbeOptions): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    let said = Buffer.alloc(0);
    const send = () => socket.write(versionsRequest());
    const socket = tls ? connect({ host, port, ...tls }, send) : connectPlain({ host, port }, send);
    const end = () => {
      resolve(said);
      socket.destroy();
    };
    socket.setTimeout(10_000, () => {
      reject(new Error(`${host}:${port} neither answers nor closes`));
      socket.destroy();
    });
    socket.on("data", (chunk: Buffer) => {
      said = Buffer.concat([said, chunk]);
      if (isKafkaAnswering(said)) end();
    });
    // A connection that the server has reset counts as closed.
    socket.on("error", (error: NodeJS.ErrnoException) => {
      if (error.code === "ECONNRESET" || error.code === "EPIPE") end();
      else reject(error);
    });
    socket.on("close", end);
  });

/** Returns whether the bytes are Kafka's response to the probe's request. */
export const isKafkaAnswering = (said: Buffer): boolean => said.length >= 8 && said.readInt32BE(4) === CORRELATION;
