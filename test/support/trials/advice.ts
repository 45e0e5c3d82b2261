/** Turns the advice that a command prints into steps, as a user who follows it word for word would. */
import { parse, parseDocument } from "yaml";
import {
  getAtPath,
  type JsonObject,
  parseSettingPath,
  type TreeEdit,
} from "../../../components/shared/settings/path.ts";
import type { Step } from "./steps.ts";

export interface Advice {
  readonly steps: readonly Step[];
  /** The flags to add to the next `up`. */
  readonly flags: readonly string[];
}

const DEPLOYING_COMMANDS = ["up", "upgrade", "rotate", "migrate"];
const ASKING_COMMANDS = ["cancel", "restart"];
const ASSIGNMENT = /([a-zA-Z]\w*(?:\.[\w-]+|\["[^"]*"\])*)=("[^"]*"|[[{]|[^\s,;]*[^\s,;.])/g;

/** Reads the list or map with which a text begins, by trying each closing bracket in turn. */
function parseCollection(text: string): unknown {
  const documents = [...text.matchAll(/[\]}]/g)].map(({ index }) => parseDocument(text.slice(0, index + 1)));
  return documents.find(({ errors }) => errors.length === 0)?.toJS();
}

/** A value that is not valid YAML is left out, so the advice fails as it would for a user. */
const readAssignments = (remedy: string): TreeEdit[] =>
  [...remedy.matchAll(ASSIGNMENT)].flatMap(({ 0: match, 1: path = "", 2: text = "", index }) => {
    const document = parseDocument(text);
    const scalar: unknown = document.errors.length === 0 ? document.toJS() : undefined;
    const value = /^[[{]/.test(text) ? parseCollection(remedy.slice(index + match.length - 1)) : scalar;
    return value === undefined ? [] : [{ path: parseSettingPath(path), value }];
  });

/** Returns the first alternative of each error's remedy. Warnings are not followed, because they stop nothing. */
const listRemedies = (output: string): string[] =>
  [...output.matchAll(/^ *error: .*\n +\[[\w-]+\] .*\n(?: +(?:Found|Expected): .*\n)* +Fix: +(.*)/gm)].map(
    ([, remedy = ""]) => remedy.split(/[,;] or |; otherwise /)[0] ?? "",
  );

/** Returns the settings at which rules have reported an error. */
export const listRefusedPaths = (output: string): string[][] =>
  [...output.matchAll(/^ *error: .*\n +\[[\w-]+\] (\S+)/gm)].map(([, path = ""]) => parseSettingPath(path));

/** Matches a line of a failed drift check. It begins with the topic, so its remedy has only the last key of a setting. */
const DIFFERENCE = /^ *(.+?): [\w.]+: Kafka has .*/gm;

function readEdits(output: string, settings: JsonObject): TreeEdit[] {
  const [remedies, differences] = [listRemedies(output), [...output.matchAll(DIFFERENCE)]];
  const assignments = [
    ...remedies.flatMap((remedy) => readAssignments(remedy.replaceAll(/`[^`]*`/g, ""))),
    ...differences.flatMap(([line, topic = ""]) =>
      readAssignments(/; set \S+/.exec(line)?.[0] ?? "").map(({ path, value }) => ({
        path: ["topics", "items", topic, ...path],
        value,
      })),
    ),
  ];
  const losses = [...remedies, ...differences.map(([line]) => line)]
    .filter((remedy) => remedy.includes("allowDataLoss"))
    .flatMap((remedy) =>
      [...remedy.matchAll(/"(?:[^"\\]|\\.)*: (?:[^"\\]|\\.)*"/g)].map(([line]) => parse(line) as string),
    );
  const allowed = (getAtPath(settings, ["allowDataLoss"]) ?? []) as string[];
  return losses.length === 0
    ? assignments
    : [...assignments, { path: ["allowDataLoss"], value: [...allowed, ...losses] }];
}

function readCommands(output: string, stack: string): Step[] {
  const text = output
    .replaceAll(" && ", "\n")
    .replaceAll("$(date +%s)", String(Math.floor(Date.now() / 1000)))
    .replaceAll("--from-file=<key>=<file>", "--from-literal=key=value");
  const lines = new Set([...text.matchAll(/npx kafka-platform ([^`\n]+)/g)].map(([, line = ""]) => line));
  const own = [...lines].flatMap((line): Step[] => {
    const words = line.split(" ").filter((word) => word !== stack && word !== "<stack>");
    const [name = ""] = words;
    if (DEPLOYING_COMMANDS.includes(name)) return [{ kind: "deploy", way: "yes", words }];
    if (name === "exec") return [{ kind: "kafkaTool", words: words.slice(2).map((word) => word.replaceAll("'", "")) }];
    if (ASKING_COMMANDS.includes(name)) return [{ kind: "command", words: [...words, "--yes"] }];
    return name === "resume" ? [{ kind: "command", words }] : [];
  });
  const kubectl = [...text.matchAll(/kubectl (-n \S+ (?:create|delete|scale|patch) [^`\n]+)/g)].map(
    ([, line = ""]): Step => ({ kind: "kubectl", words: line.split(" ") }),
  );
  return [...own, ...kubectl];
}

/**
 * It never follows the offer to override a rule with `allowUnsafe`, because that accepts the risk which the properties check.
 * @param output the output of a command that has failed, or the problems that `status` reports
 */
export function readAdvice(output: string, stack: string, settings: JsonObject): Advice {
  const remedies = listRemedies(output);
  const failure = remedies.length > 0 ? remedies.join("\n") : output.slice(Math.max(0, output.search(/^error: /m)));
  const edits = readEdits(output, settings);
  // The first alternative of `restart-outside-window` is to wait for days.
  const flags = [
    ...output
      .slice(Math.max(0, output.search(/^error: /m)))
      .matchAll(/(?:(?:add|with|pass) `?|`up )(--(?:allow-data-loss|now|while-paused|refresh))/g),
  ];
  return {
    steps: [
      ...(edits.length > 0 ? [{ kind: "edit", intent: "advice", edits } as const] : []),
      ...readCommands(failure, stack),
    ],
    flags: [...new Set(flags.map(([, flag = ""]) => flag))],
  };
}
