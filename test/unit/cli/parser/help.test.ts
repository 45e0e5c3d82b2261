import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { ROOT } from "../../../../cli/definitions/index.ts";
import { bindInput } from "../../../../cli/parser/bind.ts";
import { type CommandDefinition, type CommandNode, isGroup, isVisible } from "../../../../cli/parser/definition.ts";
import { createProgram } from "../../../../cli/parser/program.ts";
import { isReleasedForm } from "../../../../cli/parser/releasedForms.ts";
import { optionsOf, scanCommandLine } from "../../../../cli/parser/scan.ts";
import { renderCommandReferencePage } from "../../../../tools/docs/commands.ts";
import { projectPath } from "../../../support/paths.ts";
import { runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";

const visibleCommands = (node: CommandNode, path: string[] = []): { name: string; definition: CommandDefinition }[] =>
  isGroup(node)
    ? node.commands.filter(isVisible).flatMap((child) => visibleCommands(child, [...path, child.name]))
    : [{ name: path.join(" "), definition: node }];

function run(line: string) {
  const [name = "", ...args] = line.split(" ");
  return runCommandInProcess(name, args);
}

describe("the command tree", () => {
  const commands = visibleCommands(ROOT);

  it("R-DOC-06 has a usage line, an example and an existing page in every command's help", async () => {
    for (const { name, definition } of commands) {
      const { status, stdout } = await run(`${name} --help`);
      assert.equal(status, 0, name);
      assert.ok(stdout.startsWith(`Usage: kafka-platform ${name} `), stdout);
      assert.ok(stdout.includes(`Examples:\n  npx kafka-platform ${name}`), stdout);
      assert.ok(existsSync(projectPath("docs", definition.page.replace(/#.*/, ""))), definition.page);
      assert.equal((await run(`help ${name}`)).stdout, stdout);
    }
  });

  it("has every command, with its options and examples, in the command reference", () => {
    const sections = renderCommandReferencePage().split(/^### /m);
    for (const { name, definition } of commands) {
      const section = sections.find((text) => text.startsWith(`${name}\n`)) ?? "";
      const options = optionsOf(definition).flatMap(({ hidden, long = "" }) => (hidden ? [] : [long]));
      for (const text of [...options, ...definition.examples]) assert.ok(section.includes(text), `${name}: ${text}`);
    }
  });

  it("accepts all of its examples", async () => {
    for (const example of commands.flatMap(({ definition }) => definition.examples)) {
      // `backup show` takes its first argument as a stack only if the stack file exists.
      const words = example.replace(" shop", " prod").split(" ");
      const scanned = scanCommandLine(words);
      const inputs: object[] = [];
      const program = createProgram((definition, operands, options) => {
        inputs.push(bindInput(definition, scanned, operands, options));
        return Promise.resolve();
      });
      await program.parseAsync(words, { from: "user" });
      assert.equal(inputs.length, 1, example);
      const { node } = scanned;
      assert.equal(isReleasedForm(scanned), !isGroup(node) && node.released === "always", example);
    }
  });

  it("offers --json for every command except exec, completion and the local commands", () => {
    const without = commands.filter(({ definition }) => !optionsOf(definition).some(({ long }) => long === "--json"));
    assert.deepEqual(
      without.map(({ name }) => name).filter((name) => !name.startsWith("local ")),
      ["exec", "completion"],
    );
  });

  for (const [line, expected] of [
    ["stauts shop", /Did you mean `npx kafka-platform status`/],
    ["plan shop", /Did you mean `npx kafka-platform preview`\?/],
    ["deploy prod", /Did you mean `npx kafka-platform up prod`\?/],
    ["backup lsit shop", /Did you mean `npx kafka-platform backup list`\?/],
    ["topic delete shop orders", /set `state: absent`/],
    ["up shop --locl", /Did you mean --local\?/],
    ["up", /name a stack\. This project has .*prod/],
    ["up shop prod", /'prod' was not expected/],
    ["up shop --stack prod", /found the stack 'shop' and also --stack/],
    ["migrate shop", /<migration> is missing\. Expected one of security, kraft/],
    ["rotate shop certs", /Expected ca, client-ca, passwords or user\/<name>/],
    ["status shop --local --context prod", /'--local' cannot be used with option '--context/],
  ] as const)
    it(`explains the mistake in \`${line}\`, and exits with 2`, async () => {
      const { status, stdout, stderr } = await run(line);
      assert.deepEqual([status, stdout], [2, ""]);
      assert.match(stderr, expected);
    });

  it("exits with 7 for a stack that has no file, and with 3 for invalid settings", async () => {
    for (const line of ["check prdo", "group list prdo", "up prdo --local", "render prdo --out none"]) {
      const { status, stdout, stderr } = await run(line);
      assert.equal(status, 7, line);
      assert.match(stdout + stderr, /Did you mean "prod"\?/);
    }
    assert.equal((await run("check prod --set kafka.replicas=2")).status, 3);
  }).timeout(120_000);

  it("does nothing if npm has consumed the --context option instead of passing it on", () => {
    const env = { ...process.env, npm_lifecycle_event: "deploy", npm_config_context: "true" };
    const args = [projectPath("deploy/command.mjs"), "deploy", "destroy", "prod"];
    const { status, stderr } = spawnSync(process.execPath, args, { env, encoding: "utf8" });
    assert.equal(status, 2);
    assert.match(stderr, /npm did not pass --context on, so nothing was done/);
  }).timeout(60_000);
});
