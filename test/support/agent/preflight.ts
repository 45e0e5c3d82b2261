/** Runs the preflight against an in-memory cluster. */
import { once } from "node:events";
import { createServer, type Server } from "node:net";
import type { PreflightOptions } from "../../../components/rollout/job/preflight/options.ts";
import { runPreflight } from "../../../components/rollout/job/preflight/preflight.ts";
import type { FakeBrokers } from "../fakes/fakeBrokers.ts";
import { runAgentCommand } from "./runCommand.ts";

/** For a `describe`, whose tests find a port that answers as a broker's does. */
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

/** Configs of a broker whose replicas a run that was cut short has throttled. */
export const throttledConfigs = (): Map<string, string> =>
  new Map(["leader.replication.throttled.rate", "follower.replication.throttled.rate"].map((rate) => [rate, "1"]));
