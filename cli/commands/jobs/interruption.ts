/** Tells the user that Ctrl-C ends only this process, which is easy to mistake for the end of a Job's work. */
import { EXIT_CODES } from "../../parser/exitCodes.ts";
import { printStderr } from "../output.ts";

/** @param advice further lines, such as how to stop the Job */
export async function withInterruptionNotice<T>(advice: readonly string[], work: () => Promise<T>): Promise<T> {
  const onInterrupt = (): void => {
    printStderr(
      ["\nThe Job continues in the cluster. To see its result, run the same command again.", ...advice].join("\n"),
    );
    process.exit(EXIT_CODES.interrupted);
  };
  process.once("SIGINT", onInterrupt);
  try {
    return await work();
  } finally {
    process.off("SIGINT", onInterrupt);
  }
}
