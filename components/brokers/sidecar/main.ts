/** Entry of the sidecar. Argument: the server.properties of the node beside it, which may not be there yet. */
import { existsSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { NODE_PATHS } from "../../../kafka/paths.ts";
import type { KeySources } from "../../../kafka/security/tokens.ts";
import { SIDECAR } from "../sidecarContract.ts";
import { ask } from "./ask.ts";
import { openClusterView } from "./clusterView.ts";
import { watchFormerControllers } from "./formerControllers.ts";
import { createGate } from "./gate.ts";
import { watchLostVoter } from "./lostVoter.ts";
import { keepHeapSmall } from "./memory.ts";
import { readNode } from "./node.ts";
import { features } from "./protocol/featureRequests.ts";
import { watch } from "./readiness.ts";
import { watchRenewals } from "./renewal.ts";
import { gateServer, openServer, type SidecarState } from "./server.ts";
import { isQuorumGone, untilServerExits } from "./shutdown.ts";
import { keepTokenKeys } from "./tokenKeys.ts";

/** Milliseconds between two looks for the file. */
const LOOK = 100;

const [file = "server.properties"] = process.argv.slice(2);
const seconds = Number(process.env[SIDECAR.gateSeconds]);
if (!(seconds > 0)) {
  throw new Error(`found ${SIDECAR.gateSeconds}=${process.env[SIDECAR.gateSeconds] ?? ""}, expected seconds above 0`);
}
const log = (line: string) => {
  console.log(`${new Date().toISOString()} ${line}`);
};
const node: { sidecar?: SidecarState } = {};
let isLeaving = false;

process.on("SIGTERM", () => {
  isLeaving = true;
  const serving = () => node.sidecar?.serving() ?? Promise.resolve(false);
  void untilServerExits(serving, () => node.sidecar?.gate.stopping ?? false).then(() => process.exit(0));
});
openServer(() => node.sidecar).listen(SIDECAR.port);
gateServer(() => node.sidecar).listen(SIDECAR.gatePort, "127.0.0.1");

keepHeapSmall();

// The server's container waits for them before it prepares the node.
const { [SIDECAR.tokenKeys]: tokenKeys } = process.env;
if (tokenKeys !== undefined)
  keepTokenKeys(JSON.parse(tokenKeys) as KeySources, NODE_PATHS.tokenKeys, SIDECAR.access, log);

// The server's container prepares the node while this one starts: a pod is there sooner than with one after the other.
while (!existsSync(file)) await sleep(LOOK);
const clusterView = openClusterView(readNode(file, readFileSync(file, "utf8")));
const gate = createGate(clusterView, { budget: seconds * 1000, log });
const { encrypted = [], controller } = clusterView.node;
if (controller) {
  // In a static quorum nobody can begin as another one, so that it finds nothing to do.
  void watchLostVoter(clusterView, log);
  void watchFormerControllers(clusterView, () => ask(controller, features()), log);
}
const checks = [
  watch(clusterView, gate, log),
  watchRenewals(encrypted, (listener) => clusterView.reload(listener), log),
];
node.sidecar = {
  readiness: {
    get reasons() {
      return checks.flatMap(({ reasons }) => reasons);
    },
  },
  gate,
  serving: () => clusterView.serving(),
  leaving: () => isLeaving,
  isQuorumGone: () => isQuorumGone(clusterView),
};
