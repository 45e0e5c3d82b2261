/** Runs the preflight against an in-memory cluster. */
import { once } from "node:events";
import { createServer, type Server } from "node:net";
import type { PreflightOptions } from "../../../components/rollout/job/preflight/options.ts";
import { runPreflight } from "../../../components/rollout/job/preflight/preflight.ts";
import type { FakeBrokers } from "../fakes/fakeBrokers.ts";
import { runAgentCommand } from "./runCommand.ts";

/**
 * Returns a function that runs the preflight. Call it inside a `describe`, because it registers hooks that open and
 * close a TCP port, which stands in for a broker's port.
 */
export function usePreflightRunner() {
  let server: Server;
  let port: number;

  before(async () => {
    server = createServer((socket) => socket.end()).listen(0, "127.0.0.1");
    await once(server, "listening");
    port = (server.address() as { port: number }).port;
  });
  after(() => server.close());

  return (fake: FakeBrokers, change: Partial<PreflightOptions> = {}) =>
    runAgentCommand((out) =>
      runPreflight(
        fake.cluster,
        {
          replicas: fake.up.size,
          brokers: [`127.0.0.1:${port}`],
          discovery: null,
          leaving: null,
          former: null,
          phase: null,
          reads: null,
          clusterId: null,
          voters: [],
          members: [],
          checks: true,
          wait: 0,
          grace: 0,
          lag: 0,
          throttle: null,
          deadline: Date.now() + 10_000,
          ...change,
        },
        out,
      ),
    );
}

/** Returns the configs of a broker on which an interrupted run has left a replication throttle. */
export const throttledConfigs = (): Map<string, string> =>
  new Map(["leader.replication.throttled.rate", "follower.replication.throttled.rate"].map((rate) => [rate, "1"]));
