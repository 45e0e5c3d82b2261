/**
 * Starts `up` and `preview`. Loading their code takes seconds, so the first line is printed and the program's process is
 * started before that. This file must therefore import neither Pulumi nor the settings.
 */
import type { OutputBehavior } from "../../parser/behavior.ts";
import { printStderr } from "../output.ts";

interface LaunchInput extends OutputBehavior {
  readonly stack: string;
  readonly release?: string;
}

/** Returns the action of a command that runs the program. */
const withEarlyStart =
  <Input extends LaunchInput>(load: () => Promise<(input: Input) => Promise<void>>) =>
  async (input: Input): Promise<void> => {
    if (!input.omitsPreparingLine) printStderr(`Preparing the plan for stack "${input.stack}" …`);
    const { startSpareProgramProcess } = await import("../../../deploy/engine/programProcess.ts");
    // Another release runs its own program.
    const stopSpare = input.release === undefined ? startSpareProgramProcess() : undefined;
    try {
      await (await load())(input);
    } finally {
      stopSpare?.();
    }
  };

export const launchPreview = withEarlyStart(async () => (await import("./preview.ts")).runPreview);

export const launchUp = withEarlyStart(async () => (await import("./up.ts")).runUp);
