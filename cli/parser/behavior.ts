/**
 * Options of commands that have no flag. An action receives them in the same object as its arguments and flags. Each option
 * may be omitted, and the command then behaves as its help describes.
 */

export interface ConfirmationBehavior {
  /** Lets `--yes` answer the question about a loss of data, which otherwise also needs `--allow-data-loss`. */
  readonly yesConfirmsDataLoss?: boolean;
  /**
   * Lets a deployment that asks no question delete records without `--allow-data-loss`. The replacement of a resource that
   * contains data is still refused.
   */
  readonly allowsUnattendedRecordLoss?: boolean;
  /** What a change by a Job does after its plan if `--yes` is missing. With `stop`, `--yes` alone confirms any change. */
  readonly afterJobPlan?: "ask" | "stop";
}

export interface TargetBehavior {
  /** Makes `--kubeconfig` select the state that `start` keeps, even if that state does not contain the stack. */
  readonly kubeconfigSelectsState?: boolean;
  /** Uses the context that `--kubeconfig` or the state selects, even if the stack file specifies a different context. */
  readonly allowsContextMismatch?: boolean;
  /** How `start` treats `--context` without `--kubeconfig`. */
  readonly contextWithoutKubeconfig?: "reject" | "warn";
}

export interface OutputBehavior {
  /** Omits the line that `up` and `preview` print while their code loads, so that the target is the first line. */
  readonly omitsPreparingLine?: boolean;
  /**
   * How the output of `up` and `destroy` ends. `closing` is a few lines for people. `summary` is the operation's summary,
   * followed in `up` by the stack's outputs and the data losses.
   */
  readonly operationReport?: "closing" | "summary";
  readonly connectionsFormat?: "table" | "list";
}

export interface InitBehavior {
  /** Gives a new project its workflows only with `--workflows`. */
  readonly workflowsOnlyOnRequest?: boolean;
}

export interface ExitCodeBehavior {
  /** The exit code if `check`, `explain`, `import` or `team check` reports errors as its result. */
  readonly problemsExitCode?: number;
  /** Exits with the code of a failed Job's pod, instead of the matching code of the command line. */
  readonly usesPodExitCode?: boolean;
}

/** Sets the exit code of a command that has thrown an error. */
export interface FailureBehavior {
  /** The exit code for any error in the settings, including a missing stack file. */
  readonly settingsErrorExitCode?: number;
  /** Replaces every higher exit code. */
  readonly maxExitCode?: number;
}

export type CommandBehavior = ConfirmationBehavior & TargetBehavior & OutputBehavior & InitBehavior & ExitCodeBehavior;
