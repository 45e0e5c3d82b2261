/** Runs the agent's `connector-restart` command, because the network policies admit only pods to the workers' REST API. */
import type { V1PodSpec } from "@kubernetes/client-node";
import { restLoginFolder, restLoginSecretName } from "../../../components/connect/config/restLogin.ts";
import { CONNECT_APP } from "../../../components/connect/connectors.ts";
import { requestedConnectorRestartCommand } from "../../../components/connect/job/index.ts";
import type {
  ConnectorRestartInput,
  ConnectorRestartReport,
  FoundConnectorReport,
  WorkerGroupRef,
} from "../../../components/connect/job/requestedRestart.ts";
import { connectWorkersUrl } from "../../../components/connect/workersObjects.ts";
import { MIRROR_MAKER_NAME } from "../../../components/mirrorMaker/connectors.ts";
import { isMirrorMakerEnabled } from "../../../components/mirrorMaker/flows.ts";
import type { Settings } from "../../../components/settings.ts";
import { printable, summarizeList } from "../../../kafka/values/messageText.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";
import { UsageError } from "../../usageError.ts";
import { buildAdminPodSpec, type DeployedStack, FULL_LOG_LINES, parseJobReport } from "../adminPod.ts";
import { runOneOffJob } from "../cluster.ts";
import { RestartRefusedError } from "./errors.ts";

const AGENT_TIMEOUT_MS = 120_000;
/** A request that starts at the end of the agent's timeout may take another 90 s. */
const JOB_DEADLINE_SECONDS = 240;
const LISTED_CONNECTORS = 12;

/**
 * Returns the worker groups that may run a connector, with the more likely group first.
 * @throws RestartRefusedError if the stack has no workers
 */
export function listWorkerGroups(settings: Settings, connector: string): WorkerGroupRef[] {
  const connect = settings.connect.enabled ? [CONNECT_APP] : [];
  const mirrorMaker = isMirrorMakerEnabled(settings) ? [MIRROR_MAKER_NAME] : [];
  const isDeclared = Object.hasOwn(settings.connect.connectors, connector);
  const names = isDeclared ? [...connect, ...mirrorMaker] : [...mirrorMaker, ...connect];
  if (names.length === 0)
    throw new RestartRefusedError(
      "The stack has no connectors, because it enables neither Kafka Connect nor MirrorMaker 2.",
    );
  return names.map((name) => ({ name, url: connectWorkersUrl(name, settings.namespace) }));
}

/** The Secrets are optional, so that the pod has a login exactly if the deployed workers do, whatever the stack file says. */
function mountRestLogins(pod: V1PodSpec, groups: readonly WorkerGroupRef[]): void {
  for (const { name: workers } of groups) {
    const name = restLoginSecretName(workers);
    const mount = { name, mountPath: restLoginFolder(workers), readOnly: true };
    for (const container of pod.containers)
      Object.assign(container, { volumeMounts: [...(container.volumeMounts ?? []), mount] });
    const volume = { name, secret: { secretName: name, optional: true } };
    Object.assign(pod, { volumes: [...(pod.volumes ?? []), volume] });
  }
}

/**
 * @throws UsageError if the workers have no such connector
 * @throws RestartRefusedError if a restart would not make the connector run
 */
export async function runConnectorJob(
  stack: DeployedStack,
  input: ConnectorRestartInput,
): Promise<FoundConnectorReport> {
  const pod = await buildAdminPodSpec(stack, requestedConnectorRestartCommand.withInput(input, AGENT_TIMEOUT_MS));
  mountRestLogins(pod, input.workers);
  const run = {
    namespace: stack.settings.namespace.name,
    name: "kafka-connector-restart",
    pod,
    seconds: JOB_DEADLINE_SECONDS,
  };
  const result = await runOneOffJob(stack.access, { ...run, tailLines: FULL_LOG_LINES, remove: true });
  const report = parseJobReport(result) as ConnectorRestartReport;
  if (report.outcome === "refused") throw new RestartRefusedError(report.reason);
  if (report.outcome !== "unknown") return report;
  const known = report.known.map(printable);
  const [similar] = suggestSimilarWords(input.connector, known);
  throw new UsageError(
    `found the connector '${input.connector}', expected a connector that the workers have: ${summarizeList(known, LISTED_CONNECTORS) || "none"}.` +
      (similar === undefined ? "" : ` Did you mean ${similar}?`),
  );
}
