/** Implements `pause` and `resume`. */

import { type PauseTarget, pausePlatform, resumePlatform } from "../../deploy/pause/pause.ts";
import { printable } from "../../kafka/values/messageText.ts";
import { type OutputFlags, printResult, printStderr } from "./output.ts";
import { resolveStackCluster, type StackInput } from "./target/cluster.ts";

async function resolveTarget(input: StackInput): Promise<PauseTarget> {
  const { access, namespace } = await resolveStackCluster(input.stack, input);
  return { stack: input.stack, access, namespace, say: printStderr };
}

export async function runPause(input: StackInput & OutputFlags & { readonly reason: string }): Promise<void> {
  const { stack, reason } = input;
  const pause = await pausePlatform(await resolveTarget(input), { reason });
  const text =
    pause.reason === reason
      ? `Stack ${stack} is paused. Until you resume it, nothing is repaired and unattended deployments are refused.`
      : `Stack ${stack} has been paused since ${pause.since} for another reason (${printable(pause.reason)}). Check that this work is finished too before you resume.`;
  printResult({ stack, ...pause }, text, input);
}

export async function runResume(input: StackInput & OutputFlags): Promise<void> {
  const { stack } = input;
  const result = await resumePlatform(await resolveTarget(input));
  const { ended, reconciliationRequested } = result;
  const lines = [
    ended ? `Stack ${stack} is resumed. It was paused (${printable(ended.reason)}).` : `Stack ${stack} is not paused.`,
    ...(reconciliationRequested ? ["The Pulumi operator was asked to deploy the latest commit."] : []),
  ];
  printResult({ stack, ...result }, lines.join("\n"), input);
}
