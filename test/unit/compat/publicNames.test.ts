/** Checks that the released entry points, commands and workflows still accept every name that users pass to them. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { runInNewContext } from "node:vm";
import { parse } from "yaml";
import { projectPath } from "../../support/paths.ts";
import { listPublicNames } from "../../support/publicNames.ts";

interface Trigger {
  readonly inputs?: Readonly<Record<string, { readonly type: string; readonly required?: boolean }>>;
}

/** The inputs of each released workflow, with their types. Never change a row, because callers pass these inputs. */
const RELEASED_INPUTS = [
  ["7152b08", "apply.yml", "workflow_dispatch", { "confirm-replace": "boolean" }],
  ["7152b08", "apply-stack.yml", "workflow_call", { stack: "string", "confirm-replace": "boolean" }],
  ["68ae1e10", "apply.yml", "workflow_dispatch", { "allow-data-loss": "boolean" }],
  ["68ae1e10", "apply-stack.yml", "workflow_call", { stack: "string", "allow-data-loss": "boolean" }],
  ["68ae1e10", "preview-stack.yml", "workflow_call", { stack: "string", environment: "string" }],
  ["b945fad7", "apply.yml", "workflow_dispatch", { "allow-data-loss": "boolean", "confirm-replace": "boolean" }],
  [
    "b945fad7",
    "apply-stack.yml",
    "workflow_call",
    { stack: "string", "allow-data-loss": "boolean", "confirm-replace": "boolean" },
  ],
  ["b945fad7", "preview-stack.yml", "workflow_call", { stack: "string", environment: "string" }],
] as const;

const read = (file: string): string => readFileSync(projectPath(file), "utf8");

for (const commit of ["68ae1e10", "b945fad7"]) {
  describe(`the names of ${commit}`, () => {
    it("are all still exports, npm scripts, commands or options", () => {
      const current = listPublicNames();
      const groups = [...read(`test/released/names-${commit}.txt`).matchAll(/^([^#].*): (.*)$/gm)];
      assert.ok(groups.length > 50);
      const missing = groups.flatMap(([, owner = "", names = ""]) =>
        names.split(" ").flatMap((name) => (current.get(owner)?.includes(name) ? [] : `${owner}: ${name}`)),
      );
      assert.deepEqual(missing, []);
    });
  });
}

describe("the released workflow inputs", () => {
  for (const [commit, file, trigger, passed] of RELEASED_INPUTS) {
    it(`of ${commit} are accepted by ${file}, which requires no other input`, () => {
      const { on } = parse(read(`.github/workflows/${file}`)) as { on: Readonly<Record<string, Trigger>> };
      const inputs = Object.entries(on[trigger]?.inputs ?? {}).filter(
        ([name, { required }]) => name in passed || required,
      );
      assert.deepEqual(Object.fromEntries(inputs.map(([name, { type }]) => [name, type])), passed);
    });
  }

  it("include the kubeconfig of the setup action", () => {
    assert.ok((parse(read(".github/actions/setup/action.yml")) as Trigger).inputs?.["kubeconfig"]);
  });

  it("allow a loss under either name, and not without one", () => {
    const source = read(".github/workflows/apply.yml") + read(".github/workflows/apply-stack.yml");
    const expressions = source.match(/(?<=data.loss: \$\{\{).*(?=\}\})/gi) ?? [];
    assert.equal(expressions.length, 5);
    for (const expression of expressions) {
      // For booleans, GitHub's operators work like JavaScript's.
      const allows = (given: string): boolean =>
        Boolean(runInNewContext(expression.replace(/inputs\.([\w-]+)/g, (_, name) => String(name === given))));
      assert.deepEqual(["allow-data-loss", "confirm-replace", ""].map(allows), [true, true, false], expression);
    }
  });
});
