/**
 * Sends each Kafka request over a new connection. At a few requests a minute, a persistent connection would only be one
 * more thing that can fail.
 */
import { type KafkaConnection, openKafkaConnection } from "./protocol/kafkaConnection.ts";
import { encodeRequestFrame, type NodeAddress, type NodeEndpoint, type SidecarRequest } from "./protocol/requests.ts";
import { authenticateSasl } from "./protocol/sasl.ts";
import { KafkaResponseReader } from "./protocol/wire.ts";

/** A node that does not respond within this time counts as unhealthy. */
const REQUEST_TIMEOUT_MS = 5_000;

/**
 * Sends a request and returns the parsed response.
 * @throws Error with the node's address if the node is unreachable, rejects the credentials or times out
 */
export async function sendSidecarRequest<T>(
  brokerEndpoint: NodeEndpoint,
  request: SidecarRequest<T>,
  timeout = REQUEST_TIMEOUT_MS,
): Promise<T> {
  let connection: KafkaConnection | undefined;
  let response: Buffer;
  try {
    connection = await openKafkaConnection(brokerEndpoint, timeout);
    if (brokerEndpoint.login) await authenticateSasl(connection, brokerEndpoint.login);
    response = await connection.exchange(encodeRequestFrame(request));
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    throw new Error(`${request.name} of ${brokerEndpoint.host}:${brokerEndpoint.port}: ${message}`, { cause: error });
  } finally {
    connection?.close();
  }
  const reader = new KafkaResponseReader(response);
  // Length and correlation id.
  reader.skip(8);
  reader.tags();
  return request.parse(reader);
}

/**
 * Returns whether a server listens at the address. Only a refused connection counts as no.
 * @throws Error if the connection is neither accepted nor refused, as happens with an overloaded server
 */
export async function isNodeListening({ host, port }: NodeAddress, timeout = 1_000): Promise<boolean> {
  try {
    const connection = await openKafkaConnection({ host, port }, timeout);
    connection.close();
    return true;
  } catch (error) {
    if (isConnectionRefused(error)) return false;
    throw error;
  }
}

/** A host name may resolve to several addresses, and an address that this machine lacks fails with a different code. */
function isConnectionRefused(error: unknown): boolean {
  const all = error instanceof AggregateError ? (error.errors as unknown[]) : [error];
  const codes = all.map((cause) => (cause as NodeJS.ErrnoException).code);
  return codes.includes("ECONNREFUSED") && !codes.includes("ETIMEDOUT");
}
