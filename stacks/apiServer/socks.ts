/**
 * Connects to an API server through a SOCKS5 proxy. Version 2.0 of the Kubernetes client can neither log in to such a
 * proxy nor reach port 443 through it, but the checks must take the same route as Pulumi to see the same cluster.
 */
import { once } from "node:events";
import type { AgentOptions } from "node:https";
import { isIP, type Socket } from "node:net";
import { type ConnectionOptions, connect } from "node:tls";
import { callbackify } from "node:util";
import { type Cluster, type DispatcherOptions, KubeConfig } from "@kubernetes/client-node";
import { SocksClient } from "socks";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { withoutBrackets } from "./proxy.ts";

/** Keeps an idle watch from being dropped by the proxy. */
const KEEP_ALIVE_MS = 30_000;

async function connectThroughSocks(proxy: URL, server: URL, tls: ConnectionOptions): Promise<Socket> {
  const host = withoutBrackets(server.hostname);
  const { socket } = await SocksClient.createConnection({
    command: "connect",
    destination: { host, port: Number(server.port || 443) },
    proxy: {
      type: 5,
      host: withoutBrackets(proxy.hostname),
      port: Number(proxy.port || 1080),
      userId: decodeURIComponent(proxy.username),
      password: decodeURIComponent(proxy.password),
    },
  }).catch((error: unknown) => {
    // The original error is dropped, because it contains the password.
    throw new Error(`SOCKS proxy ${proxy.host}: ${getErrorMessage(error)}`);
  });
  socket.setKeepAlive(true, KEEP_ALIVE_MS);
  // With HTTP/2, concurrent requests share one tunnel.
  const ALPNProtocols = ["h2", "http/1.1"];
  const secured = connect({ ...(isIP(host) === 0 ? { servername: host } : {}), ...tls, host, socket, ALPNProtocols });
  await once(secured, "secureConnect");
  return secured;
}

export class SocksAwareKubeConfig extends KubeConfig {
  override createDispatcherOptions(cluster: Cluster | null, agentOptions: AgentOptions): DispatcherOptions {
    const options = super.createDispatcherOptions(cluster, agentOptions);
    // Without TLS options, the client would use the global dispatcher, whose connections cannot be replaced.
    if (options.type === "none") return { type: "agent", connect: { keepAliveInitialDelay: KEEP_ALIVE_MS } };
    if (options.type !== "socks" || !options.uri.startsWith("socks5") || !cluster?.server.startsWith("https:"))
      return options;
    const connector = callbackify(() =>
      connectThroughSocks(new URL(options.uri), new URL(cluster.server), options.requestTls),
    );
    // The connector ignores its destination, because the dispatcher serves only this cluster.
    // The client passes `connect` on to undici, which accepts a function as well as options.
    return { type: "agent", connect: connector as object };
  }
}
