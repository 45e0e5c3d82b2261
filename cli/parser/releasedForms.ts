/**
 * Translates the command forms of earlier releases into options. These forms keep their confirmations, output and exit
 * codes, because pipelines depend on them. The commands receive only the options, and do not know which form was typed.
 */
import type { CommandBehavior, FailureBehavior } from "./behavior.ts";
import { hasStackOperand, isGroup, isVisible } from "./definition.ts";
import { EXIT_CODES } from "./exitCodes.ts";
import type { ScannedCommandLine } from "./scan.ts";

/** Command lines that the parser accepts although they are ambiguous or incomplete. */
export interface SyntaxAllowances {
  /** The operand takes precedence over `--stack`. */
  readonly stackGivenTwice?: boolean;
  /** A command that accepts `--namespace` then uses the default namespace. */
  readonly missingNamespace?: boolean;
  /** A command without an engine then ignores `--context`. */
  readonly localWithContext?: boolean;
}

export interface FormOptions {
  readonly allows: SyntaxAllowances;
  /** Added to the input of the command's action. */
  readonly behavior: CommandBehavior;
  readonly onFailure: FailureBehavior;
}

const RELEASED_BEHAVIOR: Required<CommandBehavior> = {
  yesConfirmsDataLoss: true,
  allowsUnattendedRecordLoss: true,
  afterJobPlan: "stop",
  // These forms never used the state of `pulumi login` with --kubeconfig. If they did now, a script that cleans up a test
  // cluster would destroy the state of the real stack with the same name.
  kubeconfigSelectsState: true,
  allowsContextMismatch: true,
  contextWithoutKubeconfig: "warn",
  // Scripts may expect the target in the first line, and may read the stack's outputs from the last lines.
  omitsPreparingLine: true,
  operationReport: "summary",
  connectionsFormat: "list",
  workflowsOnlyOnRequest: true,
  problemsExitCode: EXIT_CODES.failed,
  usesPodExitCode: true,
};

/** Returns whether an earlier release offered the command in the form in which it was typed. */
export function isReleasedForm(scanned: ScannedCommandLine): boolean {
  const { node } = scanned;
  if (!isVisible(node)) return true;
  if (isGroup(node)) return false;
  return node.released === "always" || (node.released === "withoutStackOperand" && !hasStackOperand(node, scanned));
}

/** Returns the options that the form of a command line implies. A current form implies none. */
export function translateForm(scanned: ScannedCommandLine): FormOptions {
  if (!isReleasedForm(scanned)) return { allows: {}, behavior: {}, onFailure: {} };
  const [command] = scanned.path;
  return {
    allows: { stackGivenTwice: command === "config", missingNamespace: true, localWithContext: true },
    behavior: RELEASED_BEHAVIOR,
    // In earlier releases, only `deploy` distinguished between failures.
    onFailure:
      command === "deploy" ? { settingsErrorExitCode: EXIT_CODES.refused } : { maxExitCode: EXIT_CODES.failed },
  };
}
