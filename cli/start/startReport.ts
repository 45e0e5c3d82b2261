/** Runs `start` under the progress display, and formats its result. */

import { describePodsOfFailure } from "../../deploy/cluster/logs/unreadyPods.ts";
import { type Colors, colorsFor, NO_COLORS } from "../../deploy/colors.ts";
import { ResourceFailedError } from "../../deploy/engine/errors.ts";
import { openStepDurationCache } from "../../deploy/engine/stepTimes.ts";
import { formatPlanDataLosses, losses } from "../../deploy/plan/notices.ts";
import { startProgressDisplay } from "../../deploy/progress/liveProgress.ts";
import { formatElapsed } from "../../kafka/values/elapsedTime.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { EXIT_CODES } from "../parser/exitCodes.ts";
import { formatConnectionGuide, formatNextSteps } from "./connectionGuide.ts";
import { tryLoadLocalSettings } from "./local.ts";
import { describeOmittedComponents } from "./omittedComponents.ts";
import { type StartedStack, type StartRequest, startStack } from "./startStack.ts";

/** This is longer than in other commands, so that a healthy start fits on one screen even on a slow machine. */
const SILENCE_SECONDS = 60;

/** Starts a stack, and shows the progress on standard error. If a failure is unexplained, it prints the unready pods. */
export async function startWithProgress(request: StartRequest): Promise<StartedStack> {
  const display = startProgressDisplay(process.stderr, openStepDurationCache(request.stack), {
    verbose: request.verbose,
    colors: colorsFor(process.stderr),
    silenceSeconds: SILENCE_SECONDS,
  });
  let cluster: KubeconfigSource | undefined;
  const onTarget: StartRequest["onTarget"] = (access, namespace) => {
    cluster = access;
    request.onTarget(access, namespace);
  };
  // Without a listener, Ctrl-C would skip the exit handlers, one of which clears the running steps from the terminal.
  const exit = (): never => process.exit(EXIT_CODES.interrupted);
  process.on("SIGINT", exit);
  try {
    return await startStack({ ...request, onTarget }, display);
  } catch (error) {
    if (error instanceof ResourceFailedError && cluster) {
      for (const pod of await describePodsOfFailure(cluster, error)) display.print(pod);
    }
    throw error;
  } finally {
    process.off("SIGINT", exit);
    display.stop();
  }
}

export function formatStartResult(
  { access, platform, result, omitted, seconds, secondsToFirstRecords }: StartedStack,
  { stack, topic, access: requested }: StartRequest,
  colors: Colors = NO_COLORS,
): string {
  // The two times differ only if large components were deployed after the first records.
  const firstRecords =
    seconds - secondsToFirstRecords < 10 ? "" : ` (${Math.round(secondsToFirstRecords)} s to the first records)`;
  const missing = describeOmittedComponents(stack, omitted);
  return [
    ...formatPlanDataLosses(result, colors),
    colors.success(`Done in ${formatElapsed(seconds)}${firstRecords}.`),
    formatConnectionGuide(platform, access, { stack, ...(topic === undefined ? {} : { topic }) }, !requested),
    ...(missing === undefined ? [] : [missing]),
    ...(requested ? [] : formatNextSteps(stack === "dev" && tryLoadLocalSettings(stack)?.preset !== "none")),
  ].join("\n");
}

/** Returns the result for `--json`. */
export function startResultToJson({
  access,
  platform,
  result,
  omitted,
  seconds,
  secondsToFirstRecords,
}: StartedStack): object {
  const { namespace, bootstrap } = platform;
  return {
    stack: result.stack,
    ...access,
    namespace,
    bootstrap,
    omitted,
    ...losses(result),
    seconds,
    secondsToFirstRecords,
  };
}
