/** Runs the agent's `connector-restart` command. */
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
import type { DeployedStack } from "../adminPod.ts";
import { runWorkersJob, unknownConnectorError, WORKERS_JOB_TIMEOUT_MS } from "../connectors/job.ts";
import { RestartRefusedError } from "./errors.ts";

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

/**
 * @throws UsageError if the workers have no such connector
 * @throws RestartRefusedError if a restart would not make the connector run
 */
export async function runConnectorJob(
  stack: DeployedStack,
  input: ConnectorRestartInput,
): Promise<FoundConnectorReport> {
  const command = requestedConnectorRestartCommand.withInput(input, WORKERS_JOB_TIMEOUT_MS);
  const workers = input.workers.map(({ name }) => name);
  const report = (await runWorkersJob(stack, command, workers)) as ConnectorRestartReport;
  if (report.outcome === "refused") throw new RestartRefusedError(report.reason);
  if (report.outcome === "unknown") throw unknownConnectorError(input.connector, report.known);
  return report;
}
