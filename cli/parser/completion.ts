/** Computes the candidates that the completion scripts offer for the word that is being typed. */
import { type CommandDefinition, hasStackOperand, isGroup, isVisible } from "./definition.ts";
import { optionsOf, type ScannedCommandLine, scanCommandLine } from "./scan.ts";
import { listStackNames } from "./stackNames.ts";

function operandCandidates(definition: CommandDefinition, scanned: ScannedCommandLine): readonly string[] {
  const { operands } = scanned;
  const hasStack = hasStackOperand(definition, { ...scanned, operands: [...operands, ""].slice(0, 1) });
  const isStackDue = definition.stack !== undefined && operands.length === 0 && !scanned.options.has("--stack");
  if (isStackDue) return listStackNames();
  return definition.arguments?.[operands.length - Number(hasStack)]?.argChoices ?? [];
}

function candidates(before: readonly string[], current: string): readonly string[] {
  const scanned = scanCommandLine(before[0] === "help" ? before.slice(1) : before);
  const { node, pendingOption } = scanned;
  if (isGroup(node)) {
    const names = node.commands.filter(isVisible).map(({ name }) => name);
    return scanned.operands.length > 0 ? [] : [...names, ...(before.length === 0 ? ["help"] : [])];
  }
  if (before.includes("--")) return [];
  if (pendingOption) return pendingOption.long === "--stack" ? listStackNames() : (pendingOption.argChoices ?? []);
  if (!current.startsWith("-")) return operandCandidates(node, scanned);
  return [...optionsOf(node).flatMap(({ hidden, long }) => (hidden || long === undefined ? [] : [long])), "--help"];
}

/**
 * Returns the possible completions. If there are none, the shell completes file names.
 * @param words the words after the program's name, ending with the unfinished word
 */
export function complete(words: readonly string[]): string[] {
  const current = words.at(-1) ?? "";
  // Stack names come from file names, and bash would insert a name such as `$(command)` without quoting it.
  return candidates(words.slice(0, -1), current).filter((word) => word.startsWith(current) && /^[\w./-]+$/.test(word));
}
