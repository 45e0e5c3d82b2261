import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { complete } from "../../../../deploy/cli/completion.ts";
import { projectPath } from "../../../support/paths.ts";

describe("shell completion", () => {
  for (const [line, expected] of [
    ["re", ["render", "refresh", "restart", "rebalance", "resume"]],
    ["de", ["destroy"]],
    ["backup re", ["restore", "recover"]],
    ["up pr", ["prod"]],
    ["up --context eks pr", ["prod"]],
    ["up -s pr", ["prod"]],
    ["up prod --a", ["--approved", "--allow-data-loss"]],
    ["up prod --con", ["--context"]],
    ["migrate prod k", ["kraft"]],
    ["init --preset v", ["voicecore"]],
    ["exec prod -- --", []],
  ] as const)
    it(`completes \`${line}\``, () => {
      assert.deepEqual(complete(line.split(" ")), expected);
    });

  it("works in bash", () => {
    const bin = mkdtempSync(join(tmpdir(), "completion-"));
    try {
      symlinkSync(projectPath("deploy/command.mjs"), join(bin, "kafka-platform"));
      const script = `eval "$(kafka-platform completion bash)"
        COMP_WORDS=(kafka-platform status sta) COMP_CWORD=2
        $(complete -p kafka-platform | sed 's/.*-F \\([^ ]*\\).*/\\1/')
        echo "\${COMPREPLY[@]}"`;
      const env = { PATH: [bin, dirname(process.execPath), process.env["PATH"]].join(delimiter) };
      assert.equal(execFileSync("bash", ["--norc", "-c", script], { env, encoding: "utf8" }), "staging\n");
    } finally {
      rmSync(bin, { recursive: true });
    }
  }).timeout(60_000);
});
