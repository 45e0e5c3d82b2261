/** Implements `restart`, which shows a plan, asks for confirmation, and then restarts pods or a connector. */

import { pinContext } from "../../../deploy/cluster/pinContext.ts";
import { RestartRefusedError } from "../../../deploy/cluster/restart/errors.ts";
import { UsageError } from "../../../deploy/usageError.ts";
import { completeCommands } from "../../../kafka/values/commandLine.ts";
import { EXIT_CODES } from "../../parser/exitCodes.ts";
import { formatClusterFlags } from "../../parser/formatClusterFlags.ts";
import { requireConfirmation } from "../confirm.ts";
import { reportCommandFailure } from "../failure.ts";
import { type OutputFlags, printJson, printStderr, printStdout } from "../output.ts";
import { resolveStackCluster } from "../target/cluster.ts";
import { resolveEngineTarget } from "../target/engine.ts";
import { restartConnector } from "./connector.ts";
import type { RestartDialogue, RestartOutcome } from "./dialogue.ts";
import { type PodRestartInput, restartPods } from "./pods.ts";

interface RestartInput extends PodRestartInput, OutputFlags {
  readonly connector?: string;
  readonly failed?: boolean;
}

export async function runRestart(input: RestartInput): Promise<void> {
  const dialogue: RestartDialogue = {
    say: input.json ? printStderr : printStdout,
    confirm: (question) =>
      requireConfirmation(question, input).then(
        () => true,
        // After a dry run or a "no", the plan is the command's result.
        async (error: unknown) => {
          process.exitCode = await reportCommandFailure(error);
          return false;
        },
      ),
  };
  const { report, failure } = await restartSelected(input, dialogue).catch((error: unknown): RestartOutcome => {
    if (!(error instanceof RestartRefusedError)) throw error;
    const reason = completeCommands(error.message, input.stack, formatClusterFlags(input));
    return { report: { outcome: "refused", problems: [reason] }, failure: reason };
  });
  if (input.json) printJson(report);
  if (failure === undefined) return;
  printStderr(failure);
  process.exitCode = report.outcome === "refused" ? EXIT_CODES.refused : EXIT_CODES.failed;
}

async function restartSelected(input: RestartInput, dialogue: RestartDialogue): Promise<RestartOutcome> {
  const { stack, connector, failed = false, pods: [pod] = [] } = input;
  if (connector === undefined) {
    if (failed) throw new UsageError("--failed needs --connector <name>.");
    return restartPods(input, await resolveEngineTarget(stack, { ...input, readsOnly: true }), dialogue);
  }
  if (pod !== undefined) throw new UsageError(`found the pod '${pod}' and also --connector. Use only one of them.`);
  const target = pinContext(await resolveStackCluster(stack, input));
  return restartConnector(target, { connector, onlyFailed: failed }, dialogue);
}
