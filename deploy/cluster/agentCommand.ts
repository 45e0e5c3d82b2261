/**
 * Rewrites a pod's command line to run a different agent command with the same credentials.
 * @param command the command line of an existing pod, whose environment variables supply the remaining configuration
 */
export function replaceAgentCommand(command: readonly string[], name: string, args: readonly string[]): string[] {
  const configIndex = command.indexOf("--client-config");
  return [
    ...command.slice(0, 2),
    name,
    ...args,
    ...(configIndex < 0 ? [] : command.slice(configIndex, configIndex + 2)),
  ];
}
