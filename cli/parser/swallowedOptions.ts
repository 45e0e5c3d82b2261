/**
 * Detects options that npm kept for itself because the `--` after the script's name was missing. Without them, the
 * command would act on another cluster, or make a change that was only meant to be shown. npm passes such options on as
 * environment variables, except `--local`, which leaves no trace.
 */

import { UsageError } from "../../deploy/usageError.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { isGroup } from "./definition.ts";
import { optionsOf, type ScannedCommandLine } from "./scan.ts";

const CRITICAL_OPTIONS = ["--context", "--kubeconfig", "--stack", "--namespace", "--dry-run"];

export function assertNoSwallowedOptions(scanned: ScannedCommandLine, env: NodeJS.ProcessEnv): void {
  const { path, node, operands, options } = scanned;
  if (isGroup(node) || env["npm_lifecycle_event"] !== path[0]) return;
  // A project's own script may pass the stack on itself, as in `kafka-platform deploy up $npm_config_stack`.
  const isPassedOn = (option: string): boolean =>
    options.has(option) || (option === "--stack" && operands[0] === env["npm_config_stack"]);
  const swallowed = CRITICAL_OPTIONS.find(
    (option) =>
      env[`npm_config_${option.slice(2).replace("-", "_")}`] &&
      !isPassedOn(option) &&
      optionsOf(node).some(({ long }) => long === option),
  );
  if (swallowed === undefined) return;
  throw new UsageError(
    `npm did not pass ${swallowed} on, so nothing was done. Put -- after the script's name, or run \`${commandLine(`${path.join(" ")} …`)}\`.`,
  );
}
