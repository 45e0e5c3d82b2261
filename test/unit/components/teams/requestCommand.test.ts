/** `kafka-platform request check`, as a team's CI runs it. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildTeamRulesFile } from "../../../../components/teams/request/rulesFile.ts";
import { projectPath } from "../../../support/paths.ts";
import { runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";
import { request, team, validationContext } from "./support.ts";

const COMMAND = projectPath("deploy/command.mjs");

const VALID_TEXT = "kafka.yaml is valid. Its names and limits were not checked, because that needs --rules.";
const rulesIn = (lines: readonly string[]) => lines.flatMap((line) => /^ {2}\[([a-z-]+)\]/.exec(line)?.[1] ?? []);

describe("request check", () => {
  let dir: string;
  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), "kafka-platform-request-"));
  });
  afterEach(() => {
    rmSync(dir, { recursive: true });
  });

  const run = (...args: string[]) => runCommandInProcess("request", ["check", ...args], dir);
  async function check(text: string | Uint8Array, ...args: string[]) {
    writeFileSync(join(dir, "kafka.yaml"), text);
    const { status, stdout } = await run("kafka.yaml", ...args);
    return { status, lines: stdout.trim().split("\n") };
  }

  it("reads UTF-16 files with CRLF, and reports invalid UTF-8 or a missing file", async () => {
    const text = Buffer.from("\ufefftopics: { shop.a: {} }\r\n", "utf16le");
    assert.deepEqual(await check(text), { status: 0, lines: [VALID_TEXT] });
    assert.match(
      (await check(Buffer.from([0x23, 0xff]))).lines.join(),
      /kafka\.yaml:1,  Found: +bytes that are not UTF-8/,
    );
    const { status, stderr } = spawnSync(process.execPath, [COMMAND, "request", "check", "none.yaml"], {
      cwd: dir,
      encoding: "utf8",
    });
    assert.equal(status, 1);
    assert.match(stderr, /^error: none\.yaml can't be read: [^\n]*\n$/);
  });

  it("reports an error with its line, and exits with code 1", async () => {
    assert.deepEqual(await check("topics: { shop.a: {} }\n"), { status: 0, lines: [VALID_TEXT] });
    const { status, lines } = await check("topics:\n  shop.a: { partitons: 3 }\n");
    assert.equal(status, 1);
    assert.match(
      lines.join("\n"),
      /^error: .*\n {2}\[unknown-key\] kafka\.yaml:2 topics\["shop\.a"\]\.partitons\n[^]*partitions/,
    );
  });

  it("checks requests inside ConfigMaps, and reports the line numbers of the file", async () => {
    const object = (name: string, data: string) =>
      `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\ndata:\n  kafka.yaml: ${data}\n`;
    const block = "|\n    topics:\n      shop.orders: { partitions: 12, retention: 1m }";
    assert.deepEqual(await check(object("a", block.replace("1m", "7d"))), { status: 0, lines: [VALID_TEXT] });
    const { status, lines } = await check(
      `${object("a", block)}---\n${object("b", '"topics: { shop.b: { partitions: no } }"')}`,
    );
    assert.equal(status, 1);
    assert.match(
      lines.join("\n"),
      /^warning: .*\n {2}\[retention-under-check\] kafka\.yaml:7 topics\["shop\.orders"\]\.retention$/m,
    );
    assert.match(
      lines.join("\n"),
      /^error: .*\n {2}\[invalid-value\] kafka\.yaml:13 topics\["shop\.b"\]\.partitions$/m,
    );
  });

  it("checks names and limits against a rules file that does not reveal other teams' private topics", async () => {
    const teams = [team("shop", { limits: { partitions: 4 } }), team("billing", { limits: { partitions: 9 } })];
    const billing = request("topics: { billing.invoices: { purpose: I, readers: [shop] }, billing.secret: {} }");
    const defaults = { partitions: 3, retention: 1000, retentionBytes: "unlimited", contact: "#kafka" };
    const rules = buildTeamRulesFile("shop", validationContext(teams, { billing }), defaults, []);
    const text = JSON.stringify(rules);
    assert.doesNotMatch(text, /billing\.secret/);
    writeFileSync(join(dir, "rules.yaml"), text);
    const users = "users: { app: { reads: [billing.invoices] } }\n";
    assert.deepEqual(await check(`topics: { shop.a: {} }\n${users}`, "--rules", "rules.yaml"), {
      status: 0,
      lines: ["kafka.yaml is valid."],
    });
    const { status, lines } = await check(
      `topics: { orders: {}, shop.a: {}, shop.b: {} }\n${users}`,
      "--rules",
      "rules.yaml",
    );
    assert.equal(status, 1);
    assert.deepEqual(rulesIn(lines), ["team-name-outside", "team-over-limit"]);
  });

  it("does not suggest a topic that the file has stopped declaring, and states the rule of each problem", async () => {
    const shop = request("topics: { shop.orders: { purpose: O } }");
    const defaults = { partitions: 3, retention: 1000, retentionBytes: "unlimited", contact: "#kafka" };
    const rules = buildTeamRulesFile("shop", validationContext([team("shop")], { shop }), defaults, []);
    writeFileSync(join(dir, "rules.yaml"), JSON.stringify(rules));
    const { lines } = await check("users: { app: { writes: [shop.orders] } }\n", "--rules", "rules.yaml");
    assert.deepEqual(
      [lines[0], lines.at(-1)],
      [
        "error: A role must only refer to topics that are declared and not absent.",
        "  Fix:      declare it, or correct the name",
      ],
    );
  });

  it("uses the rules that `request rules` generates from the stack", async () => {
    writeFileSync(join(dir, "Pulumi.yaml"), "name: kafka-platform\nruntime: nodejs\n");
    const teams = "{ defaults: { limits: { partitions: 4 } }, items: { shop: {}, billing: {} } }";
    writeFileSync(join(dir, "Pulumi.prod.yaml"), `config:\n  kafka-platform:teams: ${teams}\n`);
    mkdirSync(join(dir, "teams"));
    writeFileSync(
      join(dir, "teams", "billing.yaml"),
      "topics: { billing.a: { purpose: A, readers: [shop] }, billing.b: {} }",
    );
    const run = (team: string) => runCommandInProcess("request", ["rules", team, "--stack", "prod"], dir);
    writeFileSync(join(dir, "rules.yaml"), (await run("shop")).stdout);
    const text = "topics: { shop.a: { partitions: 5 } }\nusers: { app: { reads: [billing.a, billing.b] } }\n";
    const rules = rulesIn((await check(text, "--rules", "rules.yaml")).lines);
    assert.deepEqual(rules, ["team-over-limit", "user-topic-unknown"]);
    // The topic that billing does not share may exist, so referring to it is not an error.
    assert.equal((await check(text.replace("5", "3"), "--rules", "rules.yaml")).status, 0);
    assert.match((await run("shpo")).stderr, /found no team shpo, expected one of shop, billing/);

    const whole = (await run("shop")).stdout;
    appendFileSync(join(dir, "teams", "billing.yaml"), "\nusers: { app: { reads: 7 } }");
    const beside = await run("shop");
    assert.deepEqual([beside.status, beside.stdout], [0, whole], "another team's file is wrong");
    assert.match(
      beside.stderr,
      /^warning {2}the rules may be incomplete, because a team's file has an error: .*teams\/billing\.yaml:2 users\.app\.reads/,
    );
    appendFileSync(join(dir, "Pulumi.prod.yaml"), "  kafka-platform:kafka: { replicationFactor: 9 }\n");
    assert.equal((await run("shop")).status, 1, "the stack file is wrong");
  });
});
