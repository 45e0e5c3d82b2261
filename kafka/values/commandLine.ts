/** Formats the commands that messages suggest. */

/**
 * Returns a command as the user can type it. The same text works in a checkout and in a project that uses the package.
 * @param command the words after the program's name, such as `up shop --local`
 */
export function commandLine(command: string): string {
  return `npx kafka-platform ${command}`;
}
