/** Implements `verify`. */

import type { VerificationCheck } from "../../deploy/cluster/verification/agentLog.ts";
import { formatVerification, formatVerificationCheck } from "../../deploy/cluster/verification/format.ts";
import { verify } from "../../deploy/cluster/verify.ts";
import { colorsFor } from "../../deploy/colors.ts";
import { wrapProse } from "../../deploy/progress/wrapLines.ts";
import { EXIT_CODES } from "../parser/exitCodes.ts";
import { type OutputFlags, printResult, printStderr, printStdout } from "./output.ts";
import type { StackInput } from "./target/cluster.ts";
import { resolveEngineTarget } from "./target/engine.ts";

export async function runVerify(input: StackInput & OutputFlags): Promise<void> {
  const { engine } = await resolveEngineTarget(input.stack, input);
  const colors = colorsFor(process.stdout);
  // An unready pod is printed at once, because the Job's checks take a while.
  const printed: VerificationCheck[] = [];
  const onUnreadyPod = (check: VerificationCheck): void => {
    printed.push(check);
    if (!input.json) printStdout(wrapProse(formatVerificationCheck(check, colors), process.stdout));
  };
  const result = await verify(input.stack, { ...engine, flags: engine.target, onUnreadyPod, onProgress: printStderr });
  printResult(result, wrapProse(formatVerification(result, colors, printed), process.stdout), input);
  if (!result.healthy) process.exitCode = EXIT_CODES.unhealthy;
}
