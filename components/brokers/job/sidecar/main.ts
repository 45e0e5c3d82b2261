/**
 * The entry point of the sidecar. Its argument is the path of the Kafka node's server.properties, which may not exist
 * yet.
 */

import { existsSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { KAFKA_NODE_PATHS, NODE_CONFIG_FILES } from "../../../../kafka/paths.ts";
import type { TokenKeySources } from "../../../../kafka/security/tokens.ts";
import { startJsonLogging } from "../../../shared/runtime/jsonLogging.ts";
import { type ListenerSecretFiles, SIDECAR_CONTRACT } from "../../sidecarContract.ts";
import { createSidecarClusterReader } from "./clusterView.ts";
import { createSafeShutdownGate } from "./gate.ts";
import { ListenerKeystores } from "./listenerSecrets.ts";
import { localServerLoggers, watchLogLevels } from "./logLevels.ts";
import { watchLostVoter } from "./lostVoter.ts";
import { schedulePeriodicGc } from "./memory.ts";
import { parseLocalKafkaNode } from "./node.ts";
import { featureLevelsRequest } from "./protocol/featureRequests.ts";
import { watchReadiness } from "./readiness.ts";
import { watchRemovedControllers } from "./removedControllers.ts";
import { watchCertificateRenewals } from "./renewal.ts";
import { sendSidecarRequest } from "./sendRequest.ts";
import { createShutdownGateServer, createStatusServer, type SidecarState } from "./server.ts";
import { isQuorumGone, waitForServerExit } from "./shutdown.ts";
import { watchTokenKeys } from "./tokenKeys.ts";

const FILE_POLL_MS = 100;

const writesJson = startJsonLogging("sidecar") !== undefined;
const [file = "server.properties"] = process.argv.slice(2);
const seconds = Number(process.env[SIDECAR_CONTRACT.gateSeconds]);
if (!(seconds > 0)) {
  throw new Error(
    `found ${SIDECAR_CONTRACT.gateSeconds}=${process.env[SIDECAR_CONTRACT.gateSeconds] ?? ""}, expected seconds above 0`,
  );
}
const log = (line: string) => {
  console.log(writesJson ? line : `${new Date().toISOString()} ${line}`);
};
const node: { sidecar?: SidecarState } = {};
let isLeaving = false;

process.on("SIGTERM", () => {
  isLeaving = true;
  const serving = () => node.sidecar?.serving() ?? Promise.resolve(false);
  void waitForServerExit(serving, () => node.sidecar?.gate.stopping ?? false).then(() => process.exit(0));
});
createStatusServer(() => node.sidecar).listen(SIDECAR_CONTRACT.port);
createShutdownGateServer(() => node.sidecar).listen(SIDECAR_CONTRACT.gatePort, "127.0.0.1");

schedulePeriodicGc();

// The Kafka container waits for the token keys before it prepares the node.
const { [SIDECAR_CONTRACT.tokenKeys]: tokenKeys } = process.env;
if (tokenKeys !== undefined)
  watchTokenKeys(JSON.parse(tokenKeys) as TokenKeySources, KAFKA_NODE_PATHS.tokenKeys, SIDECAR_CONTRACT.access, log);

// The Kafka container prepares the node while the sidecar starts, which is faster than doing one after the other.
while (!existsSync(file)) await sleep(FILE_POLL_MS);
const clusterView = createSidecarClusterReader(parseLocalKafkaNode(file, readFileSync(file, "utf8")));
const gate = createSafeShutdownGate(clusterView, { budget: seconds * 1000, log });
const { encrypted = [], controller } = clusterView.node;
// The Kafka container waits for these key stores before it starts the server.
const { [SIDECAR_CONTRACT.listenerSecrets]: listenerSecrets = "[]" } = process.env;
const keystores = new ListenerKeystores(JSON.parse(listenerSecrets) as ListenerSecretFiles[], clusterView.node, log);
await keystores.watch();
if (controller) {
  // This does nothing in a static quorum, where a node cannot come back as a different replica.
  void watchLostVoter(clusterView, log);
  void watchRemovedControllers(clusterView, () => sendSidecarRequest(controller, featureLevelsRequest()), log);
}
const logLevelFiles = {
  declared: `${SIDECAR_CONTRACT.folder}/${SIDECAR_CONTRACT.logLevels}`,
  log4j: [NODE_CONFIG_FILES.log4j, NODE_CONFIG_FILES.log4j2].map((name) => `${KAFKA_NODE_PATHS.rendered}/${name}`),
  // The container has no writable volume, and adding one would restart every node. /dev/shm lasts as long as the pod.
  applied: "/dev/shm/kafka-platform-log-levels",
};
void watchLogLevels(logLevelFiles, localServerLoggers(clusterView.node), log);
const renewals = watchCertificateRenewals(encrypted, (listener) => clusterView.reload(listener), log);
const checks = [watchReadiness(clusterView, gate, log), renewals];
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
  listenerProblems: () => keystores.problems(renewals),
};
