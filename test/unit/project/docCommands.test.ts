/** Checks that the commands in the documentation exist, have the options that they are given, and are not released aliases. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isGroup, isVisible } from "../../../cli/parser/definition.ts";
import { optionsOf, scanCommandLine } from "../../../cli/parser/scan.ts";
import { projectPath } from "../../support/paths.ts";

const pages = [
  "README.md",
  "CONTRIBUTING.md",
  ...readdirSync(projectPath("docs"), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".md"))
    .map((file) => join("docs", file)),
];

const COMMAND =
  /(?:npm (?=start\b)|npm run (?:-s )?(?=(?:deploy|backup|dr|benchmark|config|local|render|import|init|request)\b)|npx kafka-platform )([^`\n#|&)"]*)/g;

/** Returns the commands in a page's code blocks and sentences. */
function commandsOn(page: string) {
  return [...readFileSync(projectPath(page), "utf8").matchAll(COMMAND)].map(([text, rest = ""]) => {
    // Everything after the name of one of Kafka's tools belongs to that tool.
    const words = rest
      .replace(/ kafka-\S+\.sh.*/, "")
      .split(/\s+/)
      .filter((word) => word !== "" && word !== "--")
      .map((word) => word.replace(/[,.;:]$/, ""));
    return { where: `${page}: ${text.trim()}`, words, ...scanCommandLine(words) };
  });
}

describe("commands in the documentation", () => {
  const commands = pages.flatMap(commandsOn).filter(({ words: [first = ""] }) => /^(?!help$)[a-z]/.test(first));

  it("exist, and have the options that they are given", () => {
    assert.ok(commands.length > 60, String(commands.length));
    for (const { where, node, options, operands } of commands) {
      assert.ok(!isGroup(node) || !/^[a-z]/.test(operands[0] ?? ""), `${where}: there is no such command`);
      const known = ["--help", ...(isGroup(node) ? [] : optionsOf(node).map(({ long }) => long))];
      for (const option of options) assert.ok(known.includes(option), `${where}: there is no ${option}`);
    }
  });

  it("use the current forms", () => {
    const outdated = commands.filter(({ node, where }) => !isVisible(node) && !where.startsWith("docs/commands.md"));
    assert.deepEqual(
      outdated.map(({ where }) => where),
      [],
    );
  });
});
