/** Passes requests on to a server on this machine, and can do something in the middle of one. */

import { once } from "node:events";
import { request as ask, createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";

/** Before the server gets anything of a request, with half of its body there, or once the server has done it. */
export type RelayPhase = "before" | "half" | "after";

export interface HttpRelay {
  readonly endpoint: string;
  /** Called at each moment of each request that has a body; the client gets no answer to one for which it gives true. */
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
      // The signature is over the host that the client has named.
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
