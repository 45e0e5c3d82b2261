/** Implements `preview`. */
import { resolve } from "node:path";
import { requireStackFile } from "../../../deploy/engine/engine.ts";
import { CancelledError } from "../../../deploy/engine/errors.ts";
import * as operations from "../../../deploy/engine/operations.ts";
import { reviewMarkdown } from "../../../deploy/plan/markdown.ts";
import { losses } from "../../../deploy/plan/notices.ts";
import { review } from "../../../deploy/plan/review.ts";
import { withOverriddenSettings } from "../../../deploy/settingsOverrides.ts";
import { UsageError } from "../../../deploy/usageError.ts";
import { NOW_ENV, WHILE_PAUSED_ENV } from "../../../stacks/maintenance/switches.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { EXIT_CODES } from "../../parser/exitCodes.ts";
import { formatReleasePreview, previewRelease, releasePreviewToJson } from "../../release/preview.ts";
import { printResult, printResultVerbatim, printStderr } from "../output.ts";
import { parseSetOverrides } from "../settingsFlags.ts";
import { resolveEngineTarget } from "../target/engine.ts";
import { formatPlanFor, type OperationInput, prepareOperation } from "./operation.ts";
import { createStopSignal, wasInterrupted } from "./stopSignal.ts";

export interface PreviewInput extends OperationInput {
  readonly set?: readonly string[];
  readonly release?: string;
  readonly markdown?: boolean;
}

/** Converts parsed flags back to arguments. */
function toCliArgs(
  flags: Readonly<Record<string, string | number | boolean | readonly string[] | undefined>>,
): string[] {
  return Object.entries(flags).flatMap(([key, flagValue]) => {
    const flag = `--${key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    return [flagValue ?? []].flat().map((value) => (value === true ? flag : `${flag}=${value}`));
  });
}

/**
 * Returns the flags that select the cluster for another release, which runs in a different folder. In earlier releases
 * these flags also select the state, so where only the cluster is meant, it is passed on in $KUBECONFIG.
 */
async function selectClusterForRelease(input: PreviewInput): Promise<string[]> {
  const { stack, local, kubeconfig, context } = input;
  const hasFlags = !local && (kubeconfig ?? context) !== undefined;
  const target = hasFlags && !input.kubeconfigSelectsState ? await resolveEngineTarget(stack, input) : undefined;
  if (target === undefined || target.usesStartState)
    return toCliArgs({ local, kubeconfig: kubeconfig && resolve(kubeconfig), context });
  Object.assign(process.env, target.engine.env);
  return [];
}

async function runReleasePreview(release: string, input: PreviewInput): Promise<void> {
  const { stack, set, refresh, expectNoChanges, parallel, markdown, json } = input;
  if (markdown && json)
    throw new UsageError("--release accepts either --markdown or --json, but found both. Remove one of them.");
  // Checks that the stack file exists before starting an install that takes a minute.
  requireStackFile(stack);
  // Earlier releases have neither --verbose nor --lookup-seconds, so those are not passed on.
  const flags = toCliArgs({ set, refresh, expectNoChanges, parallel, markdown, json });
  // Earlier releases would reject these two flags, but they ignore the variables.
  if (input.now) process.env[NOW_ENV] = "true";
  if (input.whilePaused) process.env[WHILE_PAUSED_ENV] = "true";
  const args = [stack, ...flags, ...(await selectClusterForRelease(input))];
  const project = { cwd: PROJECT_ROOT, signal: createStopSignal() };
  // Closing the terminal would otherwise kill this process without running the exit handlers that remove the temporary
  // copy.
  process.once("SIGHUP", () => process.exit(EXIT_CODES.interrupted));
  const result = await previewRelease(project, release, args, printStderr).catch((error: unknown) => {
    throw project.signal.aborted || wasInterrupted() ? new CancelledError(stack) : error;
  });
  process.stderr.write(result.stderr);
  printResultVerbatim(
    json && releasePreviewToJson(stack, result),
    formatReleasePreview(result, markdown ? {} : process.stdout),
    input,
  );
  process.exitCode = wasInterrupted() ? EXIT_CODES.interrupted : result.code;
}

async function printPreview(input: PreviewInput, options: operations.DeployOptions): Promise<void> {
  const { stack } = input;
  if (input.markdown) {
    const result = await review(stack, options);
    const markdown = reviewMarkdown(result);
    printResultVerbatim({ ...result, markdown }, markdown.trimEnd(), input);
    if (result.outcome === "refused") process.exitCode = EXIT_CODES.refused;
    return;
  }
  const plan = await operations.preview(stack, options);
  printResult({ ...losses(plan), ...plan }, formatPlanFor(process.stdout, plan, input), input);
}

export async function runPreview(input: PreviewInput): Promise<void> {
  const { stack, release } = input;
  const set = parseSetOverrides(input.set ?? []);
  if (release !== undefined) return runReleasePreview(release, input);
  const { options } = await prepareOperation(input);
  if (set.length === 0) return printPreview(input, options);
  const file = requireStackFile(stack, options.configFile);
  return withOverriddenSettings(stack, file, set, (configFile) => printPreview(input, { ...options, configFile }));
}
