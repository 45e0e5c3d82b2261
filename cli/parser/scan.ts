/**
 * Finds the command that a command line refers to, without validating the rest. Unlike commander's parser, it also
 * works on a wrong or unfinished command line, as exit codes and completion require.
 */
import type { Option } from "commander";
import { ROOT } from "../definitions/index.ts";
import { type CommandDefinition, type CommandNode, type CommandWords, isGroup } from "./definition.ts";
import { STACK_OPTION } from "./options.ts";

export interface ScannedCommandLine extends CommandWords {
  /** The names that lead to the command, such as `backup` and `list`. */
  readonly path: readonly string[];
  readonly node: CommandNode;
  /** The values of each option that has any, in the order in which they were typed. */
  readonly values: ReadonlyMap<string, readonly string[]>;
  /** The last word, if it is an option whose value is missing. */
  readonly pendingOption: Option | undefined;
}

/** Returns a command's options, including `--stack`. */
export const optionsOf = ({ stack, options = [] }: CommandDefinition): readonly Option[] =>
  stack === undefined || stack.isOperandOnly ? options : [STACK_OPTION, ...options];

function findOption(known: readonly Option[], word: string): { option: Option | undefined; hasValue: boolean } {
  const isLong = word.startsWith("--");
  const [name = ""] = isLong ? word.split("=") : [word.slice(0, 2)];
  return { option: known.find(({ long, short }) => name === long || name === short), hasValue: word !== name };
}

export function scanCommandLine(words: readonly string[]): ScannedCommandLine {
  const path: string[] = [];
  let node: CommandNode = ROOT;
  while (isGroup(node)) {
    const child: CommandNode | undefined = node.commands.find(({ name }) => name === words[path.length]);
    if (child === undefined) break;
    path.push(child.name);
    node = child;
  }
  const known = isGroup(node) ? [] : optionsOf(node);
  const operands: string[] = [];
  const options = new Set<string>();
  const values = new Map<string, string[]>();
  const addValue = ({ long = "" }: Option, value: string): void => {
    values.set(long, [...(values.get(long) ?? []), value]);
  };
  let pendingOption: Option | undefined;
  const rest = words.slice(path.length);
  for (const [index, word] of rest.entries()) {
    if (pendingOption !== undefined) {
      addValue(pendingOption, word);
      pendingOption = undefined;
    } else if (word === "--") {
      operands.push(...rest.slice(index + 1));
      break;
    } else if (/^-./.test(word)) {
      const { option, hasValue } = findOption(known, word);
      options.add(option?.long ?? word);
      if (option?.required && !hasValue) pendingOption = option;
      else if (option?.required) addValue(option, word.replace(/^--[^=]*=|^-./, ""));
    } else {
      operands.push(word);
    }
  }
  return { path, node, operands, options, values, pendingOption };
}
