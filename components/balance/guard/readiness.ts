/** The readiness probe of the disk guard. The alert KafkaDiskGuardDown counts Ready pods, so it also fires for a guard that is blind. */
import { once } from "node:events";
import { createServer, type Server } from "node:http";

export async function serveReadiness(port: number, isReady: () => boolean): Promise<Server> {
  const server = createServer((_, response) => {
    response.writeHead(isReady() ? 200 : 503, { connection: "close" }).end();
  }).listen(port);
  await once(server, "listening");
  return server;
}
