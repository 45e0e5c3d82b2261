/** The questions that commands ask after they have shown a plan, and before they change anything. */
import { once } from "node:events";
import { basename } from "node:path";
import { createInterface } from "node:readline/promises";
import { pauseCommandTime } from "../../deploy/progress/commandTime.ts";
import type { ConfirmationBehavior } from "../parser/behavior.ts";

export interface ConfirmationFlags extends ConfirmationBehavior {
  readonly yes?: boolean;
  readonly dryRun?: boolean;
  readonly allowDataLoss?: boolean;
}

export class NotConfirmedError extends Error {}

export class DataLossNotAllowedError extends Error {
  /** @param losses lines about what would be lost, if the user has not seen a plan */
  constructor(losses: readonly string[] = []) {
    const advice = "This change deletes data, so nothing was changed. To accept the loss, add --allow-data-loss.";
    super([advice, ...losses].join("\n"));
  }
}

/** Ends a command at the point where it would ask for confirmation. The command counts as successful. */
export class DryRunEnd extends Error {
  constructor() {
    super("This was a dry run. Nothing was changed.");
  }
}

async function ask(question: string, isAccepted: (answer: string) => boolean): Promise<void> {
  if (!process.stdin.isTTY)
    throw new NotConfirmedError("Nothing was changed, because there is no terminal to ask on. To confirm, add --yes.");
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  // Ctrl-C, Ctrl-D and the end of the input all mean no.
  const typed = Promise.race([terminal.question(question), once(terminal, "close").then(() => "")]);
  const answer = await pauseCommandTime(typed).catch(() => "");
  terminal.close();
  if (!isAccepted(answer.trim())) throw new NotConfirmedError("Nothing was changed.");
}

/** Asks a question that `--yes` answers. */
export async function requireConfirmation(question: string, { yes, dryRun }: ConfirmationFlags): Promise<void> {
  if (dryRun) throw new DryRunEnd();
  if (!yes) await ask(`${question} [y/N] `, (answer) => /^y(es)?$/i.test(answer));
}

/**
 * Asks the user to type the stack's name, because people type "y" and `--yes` out of habit. `--allow-data-loss` turns
 * this into an ordinary question.
 * @param stack the stack's name, or `organization/project/name`
 * @param warning describes what will be deleted, and where
 * @param noun what `stack` is the name of, because some commands accept a namespace instead
 */
export async function confirmDataLoss(
  stack: string,
  warning: string,
  flags: ConfirmationFlags,
  noun = "stack",
): Promise<void> {
  const { allowDataLoss, dryRun, yes, yesConfirmsDataLoss } = flags;
  if (dryRun || allowDataLoss || (yesConfirmsDataLoss && yes))
    return requireConfirmation(`${warning}\nContinue?`, flags);
  // If --yes is enough, `ask` reports the missing terminal and suggests that flag.
  if (!process.stdin.isTTY && !yesConfirmsDataLoss) throw new DataLossNotAllowedError();
  const name = basename(stack);
  await ask(`${warning}\nType the name of the ${noun}, ${name}, to continue: `, (answer) =>
    [name, stack].includes(answer),
  );
}
