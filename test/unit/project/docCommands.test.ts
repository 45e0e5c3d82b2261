/** What pages tell people to type is what the commands take: each sub-command exists, and knows the options. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { projectPath } from "../../support/paths.ts";

const FILES: Readonly<Record<string, string>> = {
  backup: "deploy/commands/backup.ts",
  benchmark: "deploy/commands/benchmark.ts",
  config: "deploy/commands/config.ts",
  deploy: "deploy/commands/deploy.ts",
  dr: "deploy/commands/dr.ts",
  import: "deploy/commands/import.ts",
  init: "deploy/commands/init.ts",
  local: "local/cli.ts",
  render: "deploy/commands/render.ts",
  request: "deploy/commands/request.ts",
  start: "deploy/commands/start.ts",
};
/** Commands whose first word is one of their own; the others take options alone. */
const WITH_VERBS = ["backup", "config", "deploy", "dr", "local", "request"];

const pages = [
  "README.md",
  "CONTRIBUTING.md",
  ...readdirSync(projectPath("docs"), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".md"))
    .map((file) => join("docs", file)),
];

interface Typed {
  readonly page: string;
  readonly text: string;
  readonly command: string;
  readonly verb: string;
  readonly options: readonly string[];
}

/** Commands of code blocks and of code in sentences. */
function typedOn(page: string): Typed[] {
  const text = readFileSync(projectPath(page), "utf8");
  const found = text.matchAll(
    /(?:npm (?:run (?:-s )?)?(start|deploy|backup|dr|benchmark|config|local|render|import|init|request)\b(?: --)?|npx kafka-platform (\w+))([^`\n#|&]*)/g,
  );
  return [...found].flatMap(([whole, script, packaged, rest = ""]) => {
    const command = script ?? packaged ?? "";
    // What follows the name of one of Kafka's tools is that tool's.
    const words = rest
      .replace(/ kafka-\S+\.sh.*/, "")
      .trim()
      .split(/\s+/);
    const [first = ""] = words;
    const verb = WITH_VERBS.includes(command) && /^[a-z]+$/.test(first) ? first : "";
    const options = words.filter((word) => /^--[a-z]/.test(word)).map((word) => word.replace(/[=,.;:)].*$/, ""));
    return command in FILES ? [{ page, text: whole.trim(), command, verb, options }] : [];
  });
}

/** Help by file and verb; one process, as each would load much. */
function readHelp(): Record<string, Record<string, string>> {
  const args = ["test/support/pages/commandHelp.ts", ...Object.values(FILES)];
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: PROJECT_ROOT, encoding: "utf8" });
  assert.match(stdout, /^\{/, stderr);
  return JSON.parse(stdout) as Record<string, Record<string, string>>;
}

describe("commands on pages", () => {
  const all = pages.flatMap(typedOn);
  let helps: ReturnType<typeof readHelp>;
  before(function () {
    this.timeout(300_000);
    helps = readHelp();
  });

  it("are ones that there are, with options that they know", () => {
    assert.ok(all.length > 60, String(all.length));
    for (const one of all) {
      const help = helps[FILES[one.command] ?? ""]?.[one.verb];
      assert.ok(help, `npm run ${one.command} ${one.verb}: there is no such command`);
      for (const option of one.options)
        assert.match(help, new RegExp(`${option}\\b`), `${one.page}: ${one.text}: there is no ${option}`);
    }
  });

  it("R-DOC-06 explain themselves", () => {
    for (const file of Object.values(FILES)) assert.match(helps[file]?.[""] ?? "", /^Usage: .*Options:.*--help/s, file);
  });
});
