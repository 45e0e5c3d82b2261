/** Opens a byte stream to a port of a pod through the API server, as `kubectl port-forward` does. */
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { Duplex, PassThrough, pipeline, type Writable } from "node:stream";
import { text } from "node:stream/consumers";
import { type KubeConfig, PortForward } from "@kubernetes/client-node";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import { MissingPermissionError, PortForwardError } from "./errors.ts";

export const LOOPBACK = "127.0.0.1";

export interface PodPort {
  readonly namespace: string;
  readonly pod: string;
  readonly port: number;
}

/** The members of the client's WebSocket that this file uses, because its package has no type declarations. */
interface WebSocket extends EventTarget {
  terminate(): void;
}

/**
 * Connects to a port of a pod. If nothing listens there, the stream fails soon after it has opened.
 * @param signal closes the stream, or abandons the attempt to open it
 * @throws MissingPermissionError if the account may not forward ports
 * @throws PortForwardError if Kubernetes does not open the port-forward for another reason
 */
export async function openPortForward(
  kubeconfig: KubeConfig,
  { namespace, pod, port }: PodPort,
  signal: AbortSignal,
): Promise<Duplex> {
  const input = new PassThrough();
  const stream = new Duplex({ read: () => undefined, write: (chunk, _encoding, done) => input.write(chunk, done) });
  // The stream can fail before the caller has it. The caller then finds the reason in `errored`.
  stream.on("error", () => undefined);
  // Each channel begins with an empty chunk.
  const sink = (write: (chunk: Buffer) => void) =>
    ({
      write: (chunk: Buffer) => {
        if (chunk.length > 0) write(chunk);
      },
    }) as unknown as Writable;
  const output = sink((chunk) => stream.push(chunk));
  const errors = sink((chunk) => stream.destroy(new Error(describeForwardingError(chunk.toString(), port))));
  const socket = (await new PortForward(withAbortSignal(kubeconfig, signal))
    .portForward(namespace, pod, [port], output, errors, input)
    .catch((event: unknown) => {
      throw toConnectionError(event, namespace, pod);
    })) as unknown as WebSocket;
  const close = (): void => {
    stream.destroy();
  };
  const release = (): void => {
    signal.removeEventListener("abort", close);
    socket.terminate();
  };
  socket.addEventListener("close", () => stream.push(null));
  signal.addEventListener("abort", close);
  stream.once("close", release);
  if (signal.aborted) close();
  if (stream.destroyed) release();
  return stream;
}

/** Sends a text to a port of a pod, and returns everything that the server sends until it closes the connection. */
export async function askPodPort(
  kubeconfig: KubeConfig,
  target: PodPort,
  request: string,
  timeoutMs: number,
): Promise<string> {
  const stream = await openPortForward(kubeconfig, target, AbortSignal.timeout(timeoutMs));
  try {
    stream.write(request);
    return await text(stream);
  } finally {
    stream.destroy();
  }
}

/**
 * Makes a stream available on a loopback port, for a library that can only connect to an address. The port accepts one
 * connection and then closes, so that other programs on the machine cannot use it to reach the pod.
 * @param isExpected tells whether a connection comes from the caller
 */
export async function serveOnce(stream: Duplex, isExpected: (socket: Socket) => boolean): Promise<number> {
  const server = createServer({ noDelay: true }, (socket) => {
    if (!isExpected(socket)) {
      socket.destroy();
      return;
    }
    server.close();
    pipeline(socket, stream, socket, () => {
      socket.destroy();
      stream.destroy();
    });
  });
  await once(server.listen(0, LOOPBACK), "listening");
  const { port } = server.address() as AddressInfo;
  if (stream.destroyed) server.close();
  else stream.once("close", () => server.close());
  return port;
}

/** The client has no option to abandon a WebSocket handshake, and a pending handshake would keep the process alive. */
export function withAbortSignal(kubeconfig: KubeConfig, signal: AbortSignal): KubeConfig {
  const applyToHTTPSOptions: KubeConfig["applyToHTTPSOptions"] = async (options) => {
    await kubeconfig.applyToHTTPSOptions(options);
    Object.assign(options, { signal });
  };
  return Object.assign(Object.create(kubeconfig) as KubeConfig, { applyToHTTPSOptions });
}

/** Converts a failed handshake to an Error, because the client throws a socket event instead. */
function toConnectionError(event: unknown, namespace: string, pod: string): Error {
  const { error = event } = event as { readonly error?: unknown };
  const [, status] = /^Unexpected server response: (\d+)$/.exec(getErrorMessage(error)) ?? [];
  // A WebSocket request counts as `get`. Newer API servers also require `create`, which kubectl needs too.
  if (status === "403") return new MissingPermissionError("get and create pods/portforward", namespace);
  const reason = status ? `the API server responded with status ${status}` : getErrorMessage(error);
  return new PortForwardError(`Could not forward a port to pod ${pod}: ${reason.replace(/\.$/, "")}.`);
}

/** Shortens the container runtime's message, which includes the ids of the pod and its network namespace. */
const describeForwardingError = (message: string, port: number): string =>
  message.includes("connection refused") ? `nothing listens on port ${port}` : `the port-forward failed: ${message}`;
