/** Holds one watch connection to the API server. It reports that objects have changed, and not how. */
import type { IncomingMessage } from "node:http";
import type { RequestOptions } from "node:https";
import { text } from "node:stream/consumers";

/** Asks the API server for events whose objects have nothing but their metadata. */
export const METADATA_EVENTS_ACCEPT = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1";

export interface ApiWatchOptions {
  /** Called after each change. It is also called when the watch starts, because changes before that are unknown. */
  readonly onChange: () => void;
  /** The API server ends the watch after this many seconds. */
  readonly seconds: number;
  readonly signal: AbortSignal;
  /** How late the start and the end of the response may be, in milliseconds. Defaults to 10 s. */
  readonly tolerance?: number;
}

const TOLERANCE_MS = 10_000;
/** TCP probes keep a firewall from dropping the idle connection, and reveal a server that has disappeared. */
const KEEP_ALIVE_MS = 30_000;

interface Status {
  readonly code?: number;
  readonly message?: string;
}

/** Version 0 starts from the API server's cache. Unlike the version of an earlier event, it never expires (410 Gone). */
export const watchQuery = ({ seconds }: ApiWatchOptions): Record<string, string> => ({
  watch: "true",
  resourceVersion: "0",
  timeoutSeconds: String(seconds),
});

/**
 * Resolves when the API server ends the watch.
 * @throws Error if the watch is refused, breaks off, outlasts its time or is aborted
 */
export async function streamWatchEvents(
  url: string,
  requestOptions: Pick<RequestOptions, "ca" | "headers">,
  { onChange, seconds, signal, tolerance = TOLERANCE_MS }: ApiWatchOptions,
): Promise<void> {
  const { request } = await import("node:https");
  // The shared agent would apply its own short idle timeout to the connection.
  const call = request(url, { ...requestOptions, signal, agent: false });
  const failed = new Promise<never>((_, reject) => call.on("error", reject));
  const failAfter = (milliseconds: number) =>
    setTimeout(() => call.destroy(new Error("the API server has stopped responding")), milliseconds);
  let timer = failAfter(tolerance);
  const read = async (): Promise<void> => {
    const response = await new Promise<IncomingMessage>((resolve) => call.on("response", resolve).end());
    if (response.statusCode !== 200)
      throw statusError({ ...parseStatus(await text(response)), code: response.statusCode ?? 0 });
    clearTimeout(timer);
    timer = failAfter(seconds * 1000 + tolerance);
    response.socket.setKeepAlive(true, KEEP_ALIVE_MS);
    onChange();
    await readEvents(response, onChange);
  };
  try {
    await Promise.race([failed, read()]);
  } finally {
    clearTimeout(timer);
    call.destroy();
  }
}

async function readEvents(response: IncomingMessage, onChange: () => void): Promise<void> {
  let rest = "";
  for await (const chunk of response.setEncoding("utf8") as AsyncIterable<string>) {
    const lines = (rest + chunk).split("\n");
    rest = lines.pop() ?? "";
    for (const line of lines) {
      const { type, object } = JSON.parse(line) as { type: string; object: Status };
      if (type === "ERROR") throw statusError(object);
      onChange();
    }
  }
}

function parseStatus(body: string): Status {
  try {
    return JSON.parse(body) as Status;
  } catch {
    // A proxy in front of the API server may answer with HTML.
    return {};
  }
}

const statusError = ({ code = 0, message = "" }: Status): Error =>
  new Error(`the API server answered ${code} ${message}`.trimEnd());
