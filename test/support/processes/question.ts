/** A terminal for commands that run in the test's process. */
import { Readable } from "node:stream";

/**
 * Returns a replacement for standard input.
 * @param answer what the user types. Without it, the stream is not a terminal.
 * @param duringQuestion runs while the question is open, because a command reads its input only then
 */
export function createTerminalInput(answer: string | undefined, duringQuestion?: () => unknown): Readable {
  async function* type(): AsyncGenerator<string> {
    await duringQuestion?.();
    if (answer) yield `${answer}\n`;
  }
  return Object.assign(Readable.from(type()), { isTTY: answer !== undefined });
}
