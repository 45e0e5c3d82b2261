/** Suggests what the user meant by a word that is not a command. */

import { UsageError } from "../../deploy/usageError.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { suggestSimilarWords } from "../../kafka/values/suggestions.ts";
import { type CommandGroup, isVisible } from "./definition.ts";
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
    roll: "restart",
    rollout: "restart",
    tool: "exec",
    validate: "check",
    who: "topic describe",
  }),
);

/** The commands that people look for and that do not exist, with what to do instead. */
const ADVICE_BY_COMMAND: readonly (readonly [typed: RegExp, advice: string])[] = [
  [
    /^(?:topic (?:list|ls)|topics)$/,
    `To list the topics in Kafka, run \`${commandLine("exec <stack> -- kafka-topics.sh --list")}\`. ` +
      `To show the declared topics, run \`${commandLine("explain <stack> topics.items")}\`.`,
  ],
  [
    /^(?:users?|acls?)$/,
    `Users are declared under \`users.items\` in the stack file. To show them, run \`${commandLine("explain <stack> users.items")}\`.`,
  ],
  [
    /^scale$/,
    "To change the number of brokers, edit `kafka.replicas` or a pool's `replicas` in the stack file, and run `up`.",
  ],
  [/^group (?:describe|show|lag)$/, `To show one group, run \`${commandLine("group list <stack> <group>")}\`.`],
];

function suggestCommands(path: readonly string[], group: CommandGroup, word: string): string[] {
  if (path[0] === "deploy" && listStackNames().includes(word)) return [`up ${word}`];
  const names = group.commands.filter((node) => isVisible(node) || !isVisible(group)).map(({ name }) => name);
  if (path.length > 0) return suggestSimilarWords(word, names).map((name) => [...path, name].join(" "));
  const similar = SYNONYMS.has(word) ? [word] : suggestSimilarWords(word, [...names, ...SYNONYMS.keys()], 2);
  return [...new Set(similar.map((name) => SYNONYMS.get(name) ?? name))];
}

export function unknownCommandError(path: readonly string[], group: CommandGroup, word: string): UsageError {
  const typed = [...path, word].join(" ");
  const known = ADVICE_BY_COMMAND.find(([pattern]) => pattern.test(typed))?.[1];
  if (known !== undefined) return new UsageError(`unknown command '${typed}'. ${known}`);
  const suggestions = suggestCommands(path, group, word).map((command) => `\`${commandLine(command)}\``);
  // A group's details can explain why a command is absent, such as `topic delete`.
  const advice =
    suggestions.length > 0 ? `Did you mean ${suggestions.join(" or ")}?` : path.length > 0 && group.details;
  return new UsageError(`unknown command '${typed}'.${advice ? ` ${advice}` : ""}`);
}
