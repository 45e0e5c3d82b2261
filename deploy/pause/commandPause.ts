/** The pause of a command that removes objects on purpose. The command never ends a pause that somebody else has begun. */
import { commandLine } from "../../kafka/values/commandLine.ts";
import { deletePause, readPause } from "./configMap.ts";
import { requestReconciliation } from "./operatorStack.ts";
import { locatePause, type PauseTarget, pausePlatform } from "./pause.ts";

export interface CommandPause {
  /** Runs the work while the stack is paused. If the work fails, the stack stays paused, because it is half changed. */
  during(work: () => Promise<void>): Promise<void>;
  /** Checks whether an earlier run of the command has left the stack paused. */
  isLeftOver(): Promise<boolean>;
  end(): Promise<void>;
}

/**
 * @param command identifies the pause, so that the next run of an interrupted command recognises it
 * @param flags the flags that select the same cluster, such as `--local`
 */
export function createCommandPause(target: PauseTarget, command: string, flags = ""): CommandPause {
  const { stack, say } = target;
  const resumeCommand = commandLine(`resume ${stack} ${flags}`.trimEnd());
  const end = async (): Promise<void> => {
    if (await deletePause(locatePause(target), command)) {
      say(`Stack ${stack} is resumed.`);
      await requestReconciliation(target, say);
      return;
    }
    const other = await readPause(locatePause(target));
    if (other) say(`Stack ${stack} stays paused (${other.reason}). To end that pause, run \`${resumeCommand}\`.`);
  };
  return {
    end,
    isLeftOver: async () => (await readPause(locatePause(target)))?.command === command,
    async during(work) {
      await pausePlatform(target, { reason: `${command} has not finished`, command });
      // A signal ends the process without a further message.
      say(`Stack ${stack} is paused. If this command is interrupted, the stack stays paused until you run it again.`);
      await work().catch((error: unknown) => {
        say(`! Stack ${stack} stays paused. Run the same command again, or give up with \`${resumeCommand}\`.`);
        throw error;
      });
      await end();
    },
  };
}
