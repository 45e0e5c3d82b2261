/** Implements `connections`. */
import { affectedLines } from "../../deploy/affected/format.ts";
import { connections, formatClientTcpConnections, formatConnectionTable } from "../../deploy/cluster/connections.ts";
import { colorsFor } from "../../deploy/colors.ts";
import type { EngineOptions } from "../../deploy/engine/engine.ts";
import { UsageError } from "../../deploy/usageError.ts";
import type { OutputBehavior } from "../parser/behavior.ts";
import { EXIT_CODES } from "../parser/exitCodes.ts";
import { type OutputFlags, printResult, printStderr } from "./output.ts";
import type { StackInput } from "./target/cluster.ts";
import { resolveEngineTarget } from "./target/engine.ts";

const DEFAULT_WATCH_SECONDS = 30;
const STOP_SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

interface ConnectionsInput extends OutputBehavior, StackInput, OutputFlags {
  readonly oldClients?: boolean;
  readonly seconds?: number;
}

export async function runConnections(input: ConnectionsInput): Promise<void> {
  if (input.seconds !== undefined && !input.oldClients) throw new UsageError("--seconds needs --old-clients.");
  const { engine } = await resolveEngineTarget(input.stack, input);
  if (input.oldClients) return printOldClients(input, engine);
  const found = await connections(input.stack, engine);
  const format = input.connectionsFormat === "list" ? formatClientTcpConnections : formatConnectionTable;
  printResult(found, format(found), input);
}

async function printOldClients(input: ConnectionsInput, engine: EngineOptions): Promise<void> {
  const { stack, seconds = DEFAULT_WATCH_SECONDS } = input;
  const { watchOldClients } = await import("../../deploy/affected/watchOldClients.ts");
  // A signal only ends the watch, because the process must live on to switch the brokers' request log off.
  const stop = new AbortController();
  const onSignal = (): void => {
    stop.abort();
  };
  for (const name of STOP_SIGNALS) process.on(name, onSignal);
  try {
    printStderr(`Watching the brokers for ${seconds} s. Press Ctrl-C to stop early.`);
    const result = await watchOldClients(stack, { ...engine, seconds, signal: stop.signal });
    printResult(result, affectedLines(result, colorsFor(process.stdout)).join("\n"), input);
    if (stop.signal.aborted) process.exitCode = EXIT_CODES.interrupted;
  } finally {
    for (const name of STOP_SIGNALS) process.off(name, onSignal);
  }
}
