/**
 * Runs every command form of the released commits, with each of its flags. The expected values in the tables record the
 * behaviour of 7152b08, which supports all forms of the earlier releases. Never change a row to suit new code, because
 * users' scripts depend on it. test/endurance/releasedCommands.test.ts runs the forms on a real engine and real pods.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../../../cli/definitions/index.ts";
import { type CommandNode, isGroup, isVisible } from "../../../../cli/parser/definition.ts";
import { scanCommandLine } from "../../../../cli/parser/scan.ts";
import { projectPath } from "../../../support/paths.ts";
import { CLUSTER_ROWS } from "../../../support/releasedForms/clusterRows.ts";
import { ENGINE_ROWS } from "../../../support/releasedForms/engineRows.ts";
import { MACHINE_ROWS } from "../../../support/releasedForms/machineRows.ts";
import { BUCKET_CHECK, type ReleasedFormRow } from "../../../support/releasedForms/row.ts";
import { Workstation, type WorkstationResult } from "../../../support/releasedForms/workstation.ts";

const ROWS = [...ENGINE_ROWS, ...CLUSTER_ROWS, ...MACHINE_ROWS];

/** Each of these scripts runs the command with the same name. */
const COMMAND_SCRIPTS = "backup benchmark config deploy dr import init local render request start".split(" ");
const OTHER_SCRIPTS = [
  ..."alerts bench catalogue conformance docs format golden:update pack picture release reliability schema".split(" "),
  ..."check check:format check:lint check:types".split(" "),
  ..."test test:cluster test:component test:endurance test:engine test:golden test:unit".split(" "),
];

/** Returns the hidden aliases, and the commands that share their name with a released form. */
function listReleasedCommands(node: CommandNode, path: readonly string[], isInHiddenGroup = false): string[] {
  const isHidden = isInHiddenGroup || !isVisible(node);
  if (isGroup(node))
    return node.commands.flatMap((child) => listReleasedCommands(child, [...path, child.name], isHidden));
  return isHidden || node.released !== undefined ? [path.join(" ")] : [];
}

function assertMatches(row: ReleasedFormRow, { status, stdout, stderr, effects, folder }: WorkstationResult): void {
  const { exitCode = 0, json, fields = [], file } = row;
  const output = `${stdout}${stderr}`;
  assert.equal(status, exitCode, `The exit code is ${status}, expected ${exitCode}:\n${output}`);
  assert.deepEqual(effects.toSorted(), (row.effects ?? []).toSorted());
  if (row.stdout) assert.match(stdout, row.stdout);
  if (row.stderr) assert.match(stderr, row.stderr);
  if (file) assert.match(readFileSync(join(folder, file[0]), "utf8"), file[1]);
  if (json === undefined) return;
  const printed = JSON.parse(stdout) as object | object[];
  assert.partialDeepStrictEqual(printed, json);
  const [first = {}] = [printed].flat();
  assert.deepEqual(
    fields.filter((field) => !(field in first)),
    [],
  );
}

describe("the released command forms", () => {
  let workstation: Workstation;
  before(async () => {
    workstation = new Workstation();
    await workstation.open();
  });
  after(() => {
    workstation.close();
  });

  for (const row of ROWS) {
    it(`${row.line}${row.given ? `, given ${JSON.stringify(row.given)}` : ""}`, async () => {
      assertMatches(row, await workstation.run(row.line, row.given));
    });
  }

  it("deploy up --approved deploys the plan that deploy preview --json has shown, without a prompt", async () => {
    const given = { step: "replace" } as const;
    const { stdout } = await workstation.run("deploy preview shop --json", given);
    const line = `deploy up shop --approved ${(JSON.parse(stdout) as { fingerprint: string }).fingerprint}`;
    const [preview, up] = ["current, login state: preview shop", "current, login state: up shop"] as const;
    assertMatches({ line, exitCode: 8, effects: [preview] }, await workstation.run(line, given));
    assertMatches(
      { line, effects: [preview, up, BUCKET_CHECK] },
      await workstation.run(`${line} --confirm-replace`, given),
    );
  });

  it("have a row for each hidden alias, and for each command that is marked as released", () => {
    const covered = new Set(ROWS.map(({ line }) => scanCommandLine(line.split(" ")).path.join(" ")));
    // These commands start or change the embedded cluster, so only endurance tests run them.
    const missing = listReleasedCommands(ROOT, []).filter(
      (name) => !covered.has(name) && !/^local (?:up|host)/.test(name),
    );
    assert.deepEqual(missing, []);
  });

  it("keep their npm scripts", () => {
    const { scripts } = JSON.parse(readFileSync(projectPath("package.json"), "utf8")) as {
      scripts: Record<string, string>;
    };
    for (const name of COMMAND_SCRIPTS) assert.equal(scripts[name], `node deploy/command.mjs ${name}`);
    assert.deepEqual(
      OTHER_SCRIPTS.filter((name) => !(name in scripts)),
      [],
    );
  });
});
