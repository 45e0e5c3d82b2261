/** Implements `status`. */

import { colorsFor } from "../../deploy/colors.ts";
import { formatStatus } from "../../deploy/status/format.ts";
import type { PlatformStatus } from "../../deploy/status/report.ts";
import { status } from "../../deploy/status/status.ts";
import { SECOND_MS } from "../../kafka/values/units.ts";
import { EXIT_CODES } from "../parser/exitCodes.ts";
import { type OutputFlags, printResult } from "./output.ts";
import type { StackInput } from "./target/cluster.ts";
import { resolveEngineTarget } from "./target/engine.ts";

const EXIT_CODE_BY_HEALTH: Readonly<Record<PlatformStatus["health"], number>> = {
  healthy: EXIT_CODES.done,
  unknown: EXIT_CODES.failed,
  unhealthy: EXIT_CODES.unhealthy,
};

interface StatusInput extends StackInput, OutputFlags {
  /** In seconds. */
  readonly timeout?: number;
}

export async function runStatus(input: StatusInput): Promise<void> {
  const { stack, timeout } = input;
  const { engine } = await resolveEngineTarget(stack, { ...input, readsOnly: true });
  const result = await status(stack, { ...engine, timeoutMs: timeout && timeout * SECOND_MS });
  printResult(result, formatStatus(result, colorsFor(process.stdout), process.stdout.columns), input);
  process.exitCode = EXIT_CODE_BY_HEALTH[result.health];
}
