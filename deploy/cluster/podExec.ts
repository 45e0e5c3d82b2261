/** Runs a command in a container of a pod, as `kubectl exec` does. */
import { PassThrough, type Readable, type Writable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { ApiException, Exec, type KubeConfig, type V1Status } from "@kubernetes/client-node";
import { retryApiRequest } from "../../stacks/apiServer/retry.ts";

/** The exit status arrives on a separate stream, and can arrive this much earlier than the last output. */
const OUTPUT_DRAIN_MS = 2_000;
/** The interval between pings, because load balancers close connections that are idle for a minute. */
const PING_MS = 20_000;
/** The first protocol version that can close standard input separately. Kubernetes supports it since 1.30. */
const STDIN_CLOSE_PROTOCOL = "v5.channel.k8s.io";

export interface ExecResult {
  readonly code: number;
  /** Standard output and standard error, interleaved in order of arrival. */
  readonly output: string;
}

export interface ContainerRef {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
}

/**
 * How long to retry the connection. Retrying is safe, because a busy or stopping API server has not started the
 * command.
 */
const CONNECT_RETRY_MS = 3_000;

/** Converts a connection failure to an Error, because the client throws a socket event instead. */
function toConnectionError(event: unknown): Error {
  const { error = event } = event as { readonly error?: unknown };
  const cause = error instanceof Error ? error : new Error(String(error));
  const [, status] = /^Unexpected server response: (\d+)$/.exec(cause.message) ?? [];
  const body = JSON.stringify({ kind: "Status", message: "to pods/exec" });
  return status === undefined
    ? new Error(cause.message, { cause })
    : new ApiException(Number(status), "no command was begun", body, {});
}

export interface ExecStreams {
  readonly stdin?: Readable | undefined;
  readonly stdout: (chunk: Buffer) => void;
  readonly stderr: (chunk: Buffer) => void;
  /** Closes the connection, but does not stop the command. */
  readonly signal?: AbortSignal | undefined;
}

/** The members of the client's WebSocket that this file uses, because its package has no type declarations. */
interface Socket extends EventTarget {
  readonly protocol: string;
  ping(): void;
  terminate(): void;
}

/**
 * Runs a command in a container and streams its input and output.
 * @returns the command's exit code, or -1 if it could not be started, in which case the reason is written to `stderr`
 * @throws Error if the connection closes before the command exits
 */
export async function streamPodExec(
  kubeconfig: KubeConfig,
  { namespace, pod, container }: ContainerRef,
  command: readonly string[],
  { stdin, stdout, stderr, signal }: ExecStreams,
): Promise<number> {
  let exited: (code: number) => void = () => undefined;
  const exit = new Promise<number>((resolve) => {
    exited = resolve;
  });
  const onStatus = ({ status, details, message = "" }: V1Status): void => {
    const code = details?.causes?.find(({ reason }) => reason === "ExitCode")?.message;
    if (status !== "Success" && code === undefined) stderr(Buffer.from(`${message}\n`));
    exited(status === "Success" ? 0 : Number(code ?? -1));
  };
  // The client ends its streams when the exit status arrives, so a real Writable would drop any later output.
  const sink = (write: ExecStreams["stdout"]) => ({ write, end: () => undefined }) as unknown as Writable;
  const input = new PassThrough();
  const streams = [sink(stdout), sink(stderr), stdin ? input : null, false] as const;
  const connect = () =>
    new Exec(kubeconfig).exec(namespace, pod, container, [...command], ...streams, onStatus).catch((event: unknown) => {
      throw toConnectionError(event);
    });
  const socket = (await retryApiRequest(connect, { retryMs: CONNECT_RETRY_MS })) as unknown as Socket;
  const closed = new Promise<void>((resolve) => {
    for (const [target, event] of [
      [socket, "close"],
      [signal, "abort"],
    ] as const)
      target?.addEventListener(event, () => {
        resolve();
      });
    if (signal?.aborted) resolve();
  });
  // With an older protocol, ending the input closes the whole connection, so an empty input is never ended.
  stdin?.pipe(input, { end: socket.protocol === STDIN_CLOSE_PROTOCOL });
  stdin?.once("data", () => stdin.once("end", () => input.end()));
  const pings = setInterval(() => {
    socket.ping();
  }, PING_MS);
  try {
    const code = await Promise.race([exit, closed]);
    if (code === undefined) throw new Error(`The connection to pod ${pod} ended before the command did.`);
    await Promise.race([closed, sleep(OUTPUT_DRAIN_MS, undefined, { ref: false })]);
    return code;
  } finally {
    clearInterval(pings);
    stdin?.destroy();
    socket.terminate();
  }
}

/**
 * Runs a command in a container and returns its exit code and output.
 * @throws Error if the command runs longer than `seconds`
 */
export async function execInContainer(
  kubeconfig: KubeConfig,
  container: ContainerRef,
  command: readonly string[],
  seconds: number,
): Promise<ExecResult> {
  const chunks: Buffer[] = [];
  const collect = (chunk: Buffer) => chunks.push(chunk);
  const signal = AbortSignal.timeout(seconds * 1000);
  try {
    const code = await streamPodExec(kubeconfig, container, command, { stdout: collect, stderr: collect, signal });
    return { code, output: Buffer.concat(chunks).toString() };
  } catch (error) {
    if (!signal.aborted) throw error;
    const output = Buffer.concat(chunks).toString();
    throw new Error(`${command.join(" ")} in ${container.pod} runs longer than ${seconds} s: ${output}`, {
      cause: error,
    });
  }
}
