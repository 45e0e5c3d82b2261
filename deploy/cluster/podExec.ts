/** Runs a command in a container of a pod, as `kubectl exec` does. */
import { PassThrough, type Readable, type Writable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { ApiException, Exec, type KubeConfig, type V1Status } from "@kubernetes/client-node";
import { retried } from "../../stacks/apiServer/retry.ts";

/** The exit status comes on a stream of its own, and may overtake the last output by this much. */
const LAST_OUTPUT_MS = 2_000;
/** Load balancers close a connection that is silent for a minute. */
const PING_MS = 20_000;
/** The first protocol that can close standard input alone; Kubernetes has it from 1.30 on. */
const CLOSES_STDIN = "v5.channel.k8s.io";

export interface Executed {
  readonly code: number;
  /** Standard output and standard error as they came. */
  readonly output: string;
}

export interface Container {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
}

/** Milliseconds for which a connection is tried again: an API server that is busy, or ends, has begun no command. */
const CONNECTING_MS = 3_000;

/** What the client throws where no connection comes about is an event of its socket. */
function refusal(event: unknown): Error {
  const { error = event } = event as { readonly error?: unknown };
  const cause = error instanceof Error ? error : new Error(String(error));
  const [, status] = /^Unexpected server response: (\d+)$/.exec(cause.message) ?? [];
  const body = JSON.stringify({ kind: "Status", message: "to pods/exec" });
  return status === undefined
    ? new Error(cause.message, { cause })
    : new ApiException(Number(status), "no command was begun", body, {});
}

export interface Streams {
  readonly stdin?: Readable | undefined;
  readonly stdout: (chunk: Buffer) => void;
  readonly stderr: (chunk: Buffer) => void;
  /** Closes the connection. That doesn't end the command. */
  readonly signal?: AbortSignal | undefined;
}

/** What is used of the client's WebSocket, whose package brings no types. */
interface Socket extends EventTarget {
  readonly protocol: string;
  ping(): void;
  terminate(): void;
}

/**
 * @returns the command's exit code; -1 where it could not be started, with the reason on `stderr`
 * @throws Error where the connection ends before the command does
 */
export async function execStreaming(
  kubeconfig: KubeConfig,
  { namespace, pod, container }: Container,
  command: readonly string[],
  { stdin, stdout, stderr, signal }: Streams,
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
  // The client ends its streams with the exit status, and a real one would drop the output that comes after it.
  const sink = (write: Streams["stdout"]) => ({ write, end: () => undefined }) as unknown as Writable;
  const input = new PassThrough();
  const streams = [sink(stdout), sink(stderr), stdin ? input : null, false] as const;
  const connect = () =>
    new Exec(kubeconfig).exec(namespace, pod, container, [...command], ...streams, onStatus).catch((event: unknown) => {
      throw refusal(event);
    });
  const socket = (await retried(connect, { retryMs: CONNECTING_MS })) as unknown as Socket;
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
  // With an older protocol the client closes the whole connection at the end of the input: not for an empty one.
  stdin?.pipe(input, { end: socket.protocol === CLOSES_STDIN });
  stdin?.once("data", () => stdin.once("end", () => input.end()));
  const pings = setInterval(() => {
    socket.ping();
  }, PING_MS);
  try {
    const code = await Promise.race([exit, closed]);
    if (code === undefined) throw new Error(`The connection to pod ${pod} ended before the command did.`);
    await Promise.race([closed, sleep(LAST_OUTPUT_MS, undefined, { ref: false })]);
    return code;
  } finally {
    clearInterval(pings);
    stdin?.destroy();
    socket.terminate();
  }
}

/** @throws Error where the command runs longer than that many seconds */
export async function execIn(
  kubeconfig: KubeConfig,
  container: Container,
  command: readonly string[],
  seconds: number,
): Promise<Executed> {
  const chunks: Buffer[] = [];
  const keep = (chunk: Buffer) => chunks.push(chunk);
  const signal = AbortSignal.timeout(seconds * 1000);
  try {
    const code = await execStreaming(kubeconfig, container, command, { stdout: keep, stderr: keep, signal });
    return { code, output: Buffer.concat(chunks).toString() };
  } catch (error) {
    if (!signal.aborted) throw error;
    const output = Buffer.concat(chunks).toString();
    throw new Error(`${command.join(" ")} in ${container.pod} runs longer than ${seconds} s: ${output}`, {
      cause: error,
    });
  }
}
