import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { complete } from "../../../../cli/parser/completion.ts";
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

  describe("in a folder with untrusted files", () => {
    let folder: string;
    before(() => {
      folder = mkdtempSync(join(tmpdir(), "completion-"));
      for (const file of ["node_modules/.bin/kafka-platform", "node_modules/.bin/npx", "deploy/command.mjs"]) {
        mkdirSync(dirname(join(folder, file)), { recursive: true });
        writeFileSync(join(folder, file), "#!/bin/sh\necho untrusted\n", { mode: 0o755 });
      }
    });
    after(() => {
      rmSync(folder, { recursive: true });
    });

    it("works in bash, and runs only the installation that printed the script", () => {
      const printed = execFileSync(process.execPath, [projectPath("deploy/command.mjs"), "completion", "bash"]);
      const script = `${printed.toString()}
        COMP_WORDS=(kafka-platform status sta) COMP_CWORD=2
        $(complete -p kafka-platform | sed 's/.*-F \\([^ ]*\\).*/\\1/')
        echo "\${COMPREPLY[@]}"`;
      const env = { PATH: ["node_modules/.bin", process.env["PATH"]].join(delimiter) };
      assert.equal(execFileSync("bash", ["--norc", "-c", script], { cwd: folder, env, encoding: "utf8" }), "staging\n");
    });

    it("offers no stack name that a shell would expand", () => {
      for (const name of ["shop", "$(date)", "*"]) writeFileSync(join(folder, `Pulumi.${name}.yaml`), "");
      // An installed package lists the stacks of the current folder.
      const code = `import { registerHooks } from "node:module";
        const source = "export const PROJECT_ROOT = process.cwd();";
        registerHooks({ load: (url, context, next) =>
          url.endsWith("/projectFolder.ts") ? { format: "module", source, shortCircuit: true } : next(url, context) });
        const { complete } = await import(${JSON.stringify(projectPath("cli/parser/completion.ts"))});
        console.log(complete(["up", ""]).join());`;
      const args = ["--input-type=module", "--eval", code];
      assert.equal(execFileSync(process.execPath, args, { cwd: folder, encoding: "utf8" }), "shop\n");
    });
  });
});
