/** Turns the error output of other programs into messages, to which a command adds its own `error:` label. */

/** Removes the labels with which programs such as Pulumi, kind and Node.js begin an error. */
export const stripErrorLabel = (message: string): string => message.replace(/^(?:\s*error: +)+/i, "");

/** Whether the Automation API has thrown the error with this name. Unlike `instanceof`, it works for any copy of the SDK. */
export const isAutomationError = (
  error: unknown,
  name: "ConcurrentUpdateError" | "StackAlreadyExistsError" | "StackNotFoundError",
): boolean => error instanceof Error && error.name === name && "commandResult" in error;

/** Extracts the engine's standard error from the Automation API's report of a failed command. */
export function extractEngineStderr(report: string): string {
  const [, stream] = / stderr: ([\s\S]*?)\n err\?: /.exec(report) ?? [];
  // The engine's command line tells the user nothing.
  return (stream ?? report).replace(/^Command failed with exit code \d+: .*\n(?=.)/, "").trim();
}
