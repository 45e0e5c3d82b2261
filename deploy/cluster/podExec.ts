/** Runs a command in a container of a pod, as `kubectl exec` does. */
import { Writable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { ApiException, Exec, type KubeConfig, type V1Status } from "@kubernetes/client-node";
import { ask } from "./ask.ts";

/** How long the last words of a command may come after its end. */
const LAST_WORDS_MS = 2_000;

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
  const body = { kind: "Status" };
  return status === undefined
    ? new Error(cause.message, { cause })
    : new ApiException(Number(status), "no command was begun", body, {});
}

/** @throws Error where the command runs longer than that many seconds */
export async function execIn(
  kubeconfig: KubeConfig,
  { namespace, pod, container }: Container,
  command: readonly string[],
  seconds: number,
): Promise<Executed> {
  const chunks: string[] = [];
  const sink = () =>
    new Writable({
      write(chunk: Buffer, _, done) {
        chunks.push(String(chunk));
        done();
      },
    });
  let ended: (code: number) => void = () => undefined;
  const end = new Promise<number>((resolve) => {
    ended = resolve;
  });
  const onStatus = ({ status, details, message = "" }: V1Status): void => {
    const code = details?.causes?.find(({ reason }) => reason === "ExitCode")?.message;
    if (status !== "Success" && code === undefined) chunks.push(message);
    ended(status === "Success" ? 0 : Number(code ?? -1));
  };
  const streams = [sink(), sink(), null, false] as const;
  const remote = new Exec(kubeconfig);
  const connect = () =>
    remote.exec(namespace, pod, container, [...command], ...streams, onStatus).catch((event: unknown) => {
      throw refusal(event);
    });
  const socket = (await ask(connect, { until: Date.now() + CONNECTING_MS })) as unknown;
  const closed = new Promise((resolve) => {
    (socket as EventTarget).addEventListener("close", resolve);
  });
  const late = new AbortController();
  const tooLong = sleep(seconds * 1000, undefined, { signal: late.signal, ref: false }).then(() => {
    throw new Error(`${command.join(" ")} in ${pod} runs longer than ${seconds} s: ${chunks.join("")}`);
  });
  try {
    const code = await Promise.race([end, tooLong]);
    // The end comes on a stream of its own, which may overtake the last words on the others.
    await Promise.race([closed, sleep(LAST_WORDS_MS, undefined, { ref: false })]);
    return { code, output: chunks.join("") };
  } finally {
    late.abort();
    tooLong.catch(() => undefined);
    (socket as { close(): void }).close();
  }
}
