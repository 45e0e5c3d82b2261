/**
 * The readiness probe of the disk guard. The alert KafkaDiskGuardDown counts Ready pods, so it also fires if the guard
 * is running but cannot check the brokers.
 */
import { once } from "node:events";
import { createServer, type Server } from "node:http";

export async function startReadinessServer(port: number, isReady: () => boolean): Promise<Server> {
  const server = createServer((_, response) => {
    response.writeHead(isReady() ? 200 : 503, { connection: "close" }).end();
  }).listen(port);
  await once(server, "listening");
  return server;
}
