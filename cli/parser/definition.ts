/**
 * Describes a command as data. Help, completion and the command reference are built from these definitions, so a
 * definition must not import the code that does the work. It loads that code in `load`.
 */
import type { Argument, Option } from "commander";

/** What the user typed after a command's name. */
export interface CommandWords {
  readonly operands: readonly string[];
  /** The long names of the options, such as `--stack`. */
  readonly options: ReadonlySet<string>;
}

/** How a command selects its stack. The stack is the first argument, or the value of `--stack`. */
export interface StackArgument {
  readonly description?: string;
  readonly default?: string;
  /** The options that replace the stack, such as `--namespace`. */
  readonly alternatives?: readonly string[];
  /** Decides whether the first operand is the stack, if it could also be the next argument. */
  readonly isFirstOperand?: (operands: readonly string[]) => boolean;
  readonly parse?: (text: string) => string;
  /** Omits `--stack`, for a command that passes unknown options on. */
  readonly isOperandOnly?: boolean;
}

interface Described {
  readonly name: string;
  /** One line for the list of commands, without a full stop. */
  readonly summary: string;
  /** Further sentences for the command's own help. */
  readonly details?: string;
  /** Marks a released form that only remains for existing scripts, and names the command that replaces it. */
  readonly replacedBy?: string;
}

export interface CommandDefinition extends Described {
  readonly stack?: StackArgument;
  /** The arguments after the stack. */
  readonly arguments?: readonly Argument[];
  readonly options?: readonly Option[];
  /** Each example is the text after the program's name. */
  readonly examples: readonly string[];
  /** The page in docs/ that explains the command. */
  readonly page: string;
  /**
   * Set if an earlier release had a command with the same name. `always` means that both forms look the same.
   * `withoutStackOperand` means that the earlier release took the stack only from `--stack`.
   */
  readonly released?: "always" | "withoutStackOperand";
  /** `pass` treats unknown options as arguments. `passWithHelp` also does so for `--help`. */
  readonly unknownOptions?: "pass" | "passWithHelp";
  /** Loads the action, which receives the arguments, the flags and the options of behavior.ts in one object. */
  readonly load: () => Promise<(input: never) => unknown>;
}

export interface CommandGroup extends Described {
  readonly commands: readonly CommandNode[];
}

export type CommandNode = CommandDefinition | CommandGroup;

/** A heading of the top-level help. */
export interface CommandSection {
  readonly title: string;
  readonly commands: readonly CommandNode[];
}

export const isGroup = (node: CommandNode): node is CommandGroup => "commands" in node;

export const isVisible = (node: CommandNode): boolean => node.replacedBy === undefined;

/** Returns whether the first operand is the stack. */
export function hasStackOperand({ stack, arguments: others = [] }: CommandDefinition, words: CommandWords): boolean {
  if (stack === undefined || words.operands.length === 0) return false;
  if (words.operands.length > others.length && !others.some(({ variadic }) => variadic)) return true;
  if (["--stack", ...(stack.alternatives ?? [])].some((option) => words.options.has(option))) return false;
  return stack.isFirstOperand?.(words.operands) ?? true;
}
