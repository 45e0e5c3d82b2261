/** Forwards HTTP requests to a server on this machine, and lets a test interrupt a request partway. */

import { once } from "node:events";
import { request as ask, createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";

/**
 * The points at which a request can be interrupted: before the server receives anything, after it has received half of
 * the body, or after it has processed the request.
 */
export type RelayPhase = "before" | "half" | "after";

export interface HttpRelay {
  readonly endpoint: string;
  /** Called at each phase of each request that has a body. If it returns true, the client gets no response. */
  meanwhile: (moment: RelayPhase) => boolean;
  close(): void;
}

export async function startHttpRelay(target: string): Promise<HttpRelay> {
  const server = createServer((incoming, outgoing) => {
    void (async () => {
      const body = await buffer(incoming);
      const cut = (moment: RelayPhase) => body.length > 0 && relay.meanwhile(moment);
      if (cut("before")) return;
      const { method, headers, url: path } = incoming;
      // The client's Host header is kept, because the request's signature covers it.
      const passed = ask(target, { method, headers, path, setHost: false });
      if (cut("half")) {
        passed.on("error", () => undefined);
        passed.write(body.subarray(0, body.length / 2), () => passed.destroy());
        return;
      }
      passed.end(body);
      const [answer] = (await once(passed, "response")) as [IncomingMessage];
      const content = await buffer(answer);
      if (cut("after")) return;
      outgoing.writeHead(answer.statusCode ?? 502, answer.headers).end(content);
    })();
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const relay: HttpRelay = {
    endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    meanwhile: () => false,
    close: () => {
      server.closeAllConnections();
      server.close();
    },
  };
  return relay;
}
