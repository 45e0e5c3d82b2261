/** The confirmation prompts that commands show before they change anything. `--yes` answers all of them. */
import { basename } from "node:path";
import { createInterface } from "node:readline/promises";

export class NotConfirmedError extends Error {}

interface Flags {
  readonly yes?: true;
}

async function ask(question: string, isAccepted: (answer: string) => boolean, { yes }: Flags): Promise<void> {
  if (yes) return;
  if (!process.stdin.isTTY) throw new NotConfirmedError("Not a terminal: confirm with --yes.");
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const answer = await terminal.question(question);
  terminal.close();
  if (!isAccepted(answer.trim())) throw new NotConfirmedError("Nothing was done.");
}

export const requireConfirmation = (question: string, flags: Flags): Promise<void> =>
  ask(`${question} [y/N] `, (answer) => /^y(es)?$/i.test(answer), flags);

/**
 * Asks the user to type the stack's name, because people type "y" out of habit.
 * @param stack the stack's name, or `organization/project/name`
 * @param warning describes what will be deleted
 */
export function confirmByTypingStackName(stack: string, warning: string, flags: Flags): Promise<void> {
  const name = basename(stack);
  const question = `${warning}\nType the name of the stack, ${name}, to continue: `;
  return ask(question, (answer) => answer === name || answer === stack, flags);
}
