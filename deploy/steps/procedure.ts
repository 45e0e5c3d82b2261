/** Describes a change that takes several deployments, and its steps. */

/**
 * The path of a setting under `kafka-platform:` and its new value. An undefined value removes the setting from the
 * stack file.
 */
export type SettingChange = readonly [path: readonly [string, ...string[]], value: unknown];

export interface ProcedureStep {
  /** Completes both "This step" and "The next step", so it must not refer to another step as the next one. */
  readonly does: string;
  /** What the user must have done when the step starts. It is an instruction, such as "restart all clients". */
  readonly preparation?: string | undefined;
  readonly changes: readonly SettingChange[];
  /** Set if the step cannot be undone. */
  readonly forGood?: true;
}

/** A change that takes several deployments. */
export interface MultiStepProcedure {
  /** The name as typed on the command line, such as `security` or `user/billing`. */
  readonly name: string;
  /** A description of the stack's current stage. */
  readonly now: string;
  /** The stack file values of the current stage. */
  readonly values: readonly SettingChange[];
  /** Whether the procedure has started but not finished. */
  readonly isUnderWay: boolean;
  /** The next step, or undefined if there is nothing to do. */
  readonly forward?: ProcedureStep | undefined;
  readonly back?: ProcedureStep | undefined;
}
