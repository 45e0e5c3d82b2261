/** Reads a command line of the Pulumi CLI, as far as the `pulumi` wrapper needs to understand it. */

export interface PulumiCommandLine {
  /** The command and its positional arguments, such as `["stack", "output", "brokers"]`. */
  readonly words: readonly string[];
  /** The names of the long flags, such as `--yes`. */
  readonly flags: readonly string[];
  /** The stack that the command line specifies, or undefined if the command uses the selected stack. */
  readonly stack: string | undefined;
  readonly cwd: string | undefined;
}

/** The global flags and `--stack`. Their value may be the next argument, which must not be mistaken for a command. */
const FLAGS_WITH_VALUE = new Set([
  "--stack",
  "--cwd",
  "--verbose",
  "--color",
  "--tracing",
  "--tracing-header",
  "--otel-traces",
  "--profiling",
  "--memprofilerate",
]);
const LONG_NAMES: Readonly<Record<string, string>> = { s: "--stack", C: "--cwd", v: "--verbose", h: "--help" };
/** A short flag may follow switches in the same argument, as in `-ys shop`, and its value may be attached. */
const SHORT_FLAG = /^-[defjQy]*([sCvh])=?(.+)?$/s;
const LONG_FLAG = /^(--[^=]+)(?:=(.*))?$/s;

export function parsePulumiCommandLine(args: readonly string[]): PulumiCommandLine {
  const words: string[] = [];
  const values = new Map<string, string | undefined>();
  const rest = [...args];
  for (let arg = rest.shift(); arg !== undefined && arg !== "--"; arg = rest.shift()) {
    const [, flag, attached] = LONG_FLAG.exec(arg) ?? SHORT_FLAG.exec(arg) ?? [];
    if (flag !== undefined) {
      const name = LONG_NAMES[flag] ?? flag;
      values.set(name, attached ?? (FLAGS_WITH_VALUE.has(name) ? rest.shift() : undefined));
    } else if (!arg.startsWith("-")) words.push(arg);
  }
  words.push(...rest);
  const positional = /^(?:cancel|stack (?:select|rm|remove)) (\S+)/.exec(words.join(" "))?.[1];
  return { words, flags: [...values.keys()], stack: positional ?? values.get("--stack"), cwd: values.get("--cwd") };
}

/** Returns the arguments with further flags, which must come before any `--`. */
export function addPulumiFlags(args: readonly string[], flags: readonly string[]): string[] {
  const end = args.includes("--") ? args.indexOf("--") : args.length;
  return [...args.slice(0, end), ...flags, ...args.slice(end)];
}
