/** Shows the progress of a step of the `local` commands. */
import { colorsFor } from "../deploy/colors.ts";
import type { StepDurationCache } from "../deploy/engine/stepTimes.ts";
import { startProgressDisplay } from "../deploy/progress/liveProgress.ts";
import { createScreen } from "../deploy/progress/screen.ts";
import type { ProgressCallback } from "./cache.ts";

/** Only the steps of a deployment have recorded durations. */
const NO_DURATIONS: StepDurationCache = { lastSeconds: () => undefined, record: () => undefined };

/** The display removes its live line when the process exits, but not when a signal kills the process. */
const exitOnInterrupt = (): never => process.exit(130);

/** Runs one step and shows its progress, as a live line on a terminal or as plain lines in a log. */
export async function runWithProgress(
  title: string,
  work: (progress: ProgressCallback) => Promise<unknown>,
  stream: NodeJS.WriteStream = process.stdout,
  env: NodeJS.ProcessEnv = process.env,
): Promise<void> {
  if (!createScreen(stream, env).isTerminal) {
    stream.write(`${title}\n`);
    await work((line) => void stream.write(`  ${line}\n`));
    return;
  }
  const colors = colorsFor(stream);
  const display = startProgressDisplay(stream, NO_DURATIONS, { colors, env });
  const task = display.begin(title);
  process.on("SIGINT", exitOnInterrupt);
  try {
    await work((line) => {
      task.update(line.trim().replace(/\s+/g, " "));
    });
    task.finish(title);
  } catch (error) {
    // `task.fail` would write "Failed while …", which does not fit a title such as "Control plane".
    display.print(colors.danger(`✗ ${title}`));
    throw error;
  } finally {
    process.off("SIGINT", exitOnInterrupt);
    display.stop();
  }
}
