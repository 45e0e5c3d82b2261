/** Suggests what the user meant by a word that is not a command. */
import { commandLine } from "../../kafka/values/commandLine.ts";
import { suggestSimilarWords } from "../../kafka/values/suggestions.ts";
import { type CommandGroup, isVisible, UsageError } from "./definition.ts";
import { listStackNames } from "./stackNames.ts";

/** The names that other tools and earlier releases use for a top-level command. */
const SYNONYMS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    apply: "up",
    balance: "rebalance",
    config: "check",
    create: "init",
    delete: "destroy",
    deploy: "up",
    diff: "preview",
    health: "status",
    next: "status",
    plan: "preview",
    restore: "backup restore",
    tool: "exec",
    validate: "check",
    who: "topic describe",
  }),
);

function suggestCommands(path: readonly string[], group: CommandGroup, word: string): string[] {
  if (path[0] === "deploy" && listStackNames().includes(word)) return [`up ${word}`];
  const names = group.commands.filter((node) => isVisible(node) || !isVisible(group)).map(({ name }) => name);
  if (path.length > 0) return suggestSimilarWords(word, names).map((name) => [...path, name].join(" "));
  const similar = SYNONYMS.has(word) ? [word] : suggestSimilarWords(word, [...names, ...SYNONYMS.keys()], 2);
  return [...new Set(similar.map((name) => SYNONYMS.get(name) ?? name))];
}

export function unknownCommandError(path: readonly string[], group: CommandGroup, word: string): UsageError {
  const suggestions = suggestCommands(path, group, word).map((command) => `\`${commandLine(command)}\``);
  // A group's details can explain why a command is absent, such as `topic delete`.
  const advice =
    suggestions.length > 0 ? `Did you mean ${suggestions.join(" or ")}?` : path.length > 0 && group.details;
  return new UsageError(`unknown command '${[...path, word].join(" ")}'.${advice ? ` ${advice}` : ""}`);
}
