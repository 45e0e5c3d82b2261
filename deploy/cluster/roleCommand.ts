/**
 * The command of a pod that runs another role of the agent with the same login.
 * @param command of a pod whose variables say the rest
 */
export function commandOf(command: readonly string[], role: string, args: readonly string[]): string[] {
  const login = command.indexOf("--client-config");
  return [...command.slice(0, 2), role, ...args, ...(login < 0 ? [] : command.slice(login, login + 2))];
}
