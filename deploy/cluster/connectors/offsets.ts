/** Reads and changes the offsets of a connector in a running stack. */
import { CONNECT_APP } from "../../../components/connect/connectors.ts";
import { connectorOffsetsCommand } from "../../../components/connect/job/index.ts";
import type {
  ConnectorOffsets,
  ConnectorOffsetsInput,
  ConnectorOffsetsReport,
} from "../../../components/connect/job/offsets.ts";
import { connectWorkersUrl } from "../../../components/connect/workersObjects.ts";
import type { Settings } from "../../../components/settings.ts";
import { UsageError } from "../../usageError.ts";
import type { DeployedStack } from "../adminPod.ts";
import { OffsetResetRejectedError } from "../groups.ts";
import { runWorkersJob, unknownConnectorError, WORKERS_JOB_TIMEOUT_MS } from "./job.ts";

/** The offsets are one argument of the Job's program, and Linux limits an argument to 128 KiB. */
const MAX_INPUT_BYTES = 120_000;

type StackWithConnect = DeployedStack & { readonly settings: Pick<Settings, "connect"> };
type OffsetChange = NonNullable<ConnectorOffsetsInput["change"]>;

async function runOffsetsJob(
  stack: StackWithConnect,
  request: Omit<ConnectorOffsetsInput, "url">,
): Promise<ConnectorOffsetsReport> {
  const { connect, namespace } = stack.settings;
  if (!connect.enabled) throw new UsageError("The stack has no connectors, because connect.enabled is false.");
  const input = { url: connectWorkersUrl(CONNECT_APP, namespace), ...request };
  const command = connectorOffsetsCommand.withInput(input, WORKERS_JOB_TIMEOUT_MS);
  const report = (await runWorkersJob(stack, command, [CONNECT_APP])) as ConnectorOffsetsReport;
  if (report.outcome === "unknown") throw unknownConnectorError(request.connector, report.known);
  if (report.outcome === "refused") throw new OffsetResetRejectedError(`${report.reason} Nothing was changed.`);
  return report;
}

/** @throws UsageError if the workers have no such connector */
export const readConnectorOffsets = async (stack: StackWithConnect, connector: string): Promise<ConnectorOffsets> =>
  (await runOffsetsJob(stack, { connector })) as ConnectorOffsets;

/** @throws OffsetResetRejectedError if the offsets do not fit into one Job */
export function assertChangeFits(offsets: OffsetChange["offsets"]): void {
  const bytes = Buffer.byteLength(JSON.stringify(offsets));
  if (bytes > MAX_INPUT_BYTES)
    throw new OffsetResetRejectedError(
      `Found ${bytes} bytes of offsets, expected at most ${MAX_INPUT_BYTES}. Reset fewer partitions at a time, with --topic or a shorter file. Nothing was changed.`,
    );
}

/** @throws OffsetResetRejectedError if the connector is not stopped, or its offsets have changed since they were read */
export async function changeConnectorOffsets(
  stack: StackWithConnect,
  connector: string,
  change: OffsetChange,
): Promise<void> {
  await runOffsetsJob(stack, { connector, change });
}
