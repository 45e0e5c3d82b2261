/**
 * Models the rotation of a credential that nodes use to authenticate to each other, so that it works in the middle of a
 * rolling restart. First all nodes accept both generations, then they all present the new one, and finally they stop
 * accepting the old one.
 */

/**
 * The state of a rotation. In `done` there is only one generation. In `trust` both are accepted and the old one is
 * presented. In the third step, which the type parameter names, both are accepted and the new one is presented.
 */
export interface RotationState<SwitchStep extends string> {
  /** The generation number, starting at 1. */
  readonly generation: number;
  readonly rotation: "done" | "trust" | SwitchStep;
}

/** Returns the generations that are accepted, newest first. */
export const acceptedCredentialGenerations = ({ generation, rotation }: RotationState<string>): number[] =>
  rotation === "done" || generation === 1 ? [generation] : [generation, generation - 1];

/** Returns the generation that nodes present. */
export const activeCredentialGeneration = ({ generation, rotation }: RotationState<string>): number =>
  rotation === "trust" ? Math.max(1, generation - 1) : generation;

/**
 * Returns the states that may come next, with the forward step first.
 * @param switchStep the name of the step in which the new generation is presented
 */
export function nextRotationStates<SwitchStep extends string>(
  { generation, rotation }: RotationState<SwitchStep>,
  switchStep: SwitchStep,
): readonly RotationState<SwitchStep>[] {
  const toState = (
    step: RotationState<SwitchStep>["rotation"],
    stepGeneration = generation,
  ): RotationState<SwitchStep> => ({
    generation: stepGeneration,
    rotation: step,
  });
  if (rotation === "done") return [toState("trust", generation + 1)];
  if (rotation === switchStep) return [toState("done"), toState("trust")];
  return [toState(switchStep), ...(generation > 1 ? [toState("done", generation - 1)] : [])];
}

/** Returns the name suffix for a generation's resources. The first generation has no suffix. */
export const generationSuffix = (generation: number): string => (generation === 1 ? "" : `-${generation}`);

export const formatRotationState = ({ generation, rotation }: RotationState<string>): string =>
  `generation ${generation}, ${rotation}`;
