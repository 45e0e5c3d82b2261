/** Formats the commands that messages suggest. */

/**
 * Returns a command as the user can type it. The same text works in a checkout and in a project that uses the package.
 * @param command the words after the program's name, such as `up shop --local`
 */
export function commandLine(command: string): string {
  return `npx kafka-platform ${command}`;
}

/**
 * Completes the commands in a message that was written without knowing the stack. Such commands are in backticks, and
 * have `<stack>` in place of its name. A command with `<its stack>` is for another stack, and is left as it is.
 * @param flags the flags that select the stack's cluster, such as `--local`
 */
export function completeCommands(text: string, stack: string, flags = ""): string {
  return text.replaceAll(/`([^`]+)`/g, (quoted, command: string) => {
    if (!command.startsWith(commandLine("")) || command.includes("<its stack>")) return quoted;
    const named = command.replace("<stack>", () => stack);
    const needsFlags = flags !== "" && !named.includes(flags) && !/^\S+ \S+ (?:init|check|explain|team) /.test(named);
    // Words after `--` belong to another program, so the flags go before them.
    return `\`${needsFlags ? named.replace(/ -- |$/, (end) => ` ${flags}${end}`) : named}\``;
  });
}
