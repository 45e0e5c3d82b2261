/** Checks that docs/rules.md lists exactly the rules that messages can mention. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import * as STANDALONE_RULES from "../../../tools/docs/standaloneRules.ts";
import { projectPath } from "../../support/paths.ts";

/**
 * Matches the ways in which code reports a rule that may be in no rule table: `rule: "id"`, a constant such as
 * `RULE_ID = "id"`, and the first argument of a function such as `requestProblem("id", …)`.
 */
const REPORTED_RULE =
  /(?:\brule: |\b\w*RULE(?:_ID)? =\s+|\b[a-z]\w*(?:Problem|Warning|Error)\(\s*)"([a-z]+(?:-[a-z0-9]+)+)"/g;

describe("docs/rules.md", () => {
  let source: string;
  let listed: string[];

  before(() => {
    source = globSync("{agent,cli,components,deploy,kafka,provider,stacks}/**/*.ts", { cwd: PROJECT_ROOT })
      .map((file) => readFileSync(projectPath(file), "utf8"))
      .join("\n");
    const page = readFileSync(projectPath("docs/rules.md"), "utf8");
    listed = [...page.matchAll(/^\| `([\w-]+)` \|/gm)].map(([, id = ""]) => id);
  });

  it("lists every rule that the source reports", () => {
    const reported = new Set([...source.matchAll(REPORTED_RULE)].map(([, id = ""]) => id));
    // One example of each form, so that the test fails if the pattern stops matching.
    for (const id of ["platform-moved", "made-by-others", "changed-meanwhile", "topic-shrinks", "platform-twice"])
      assert.ok(reported.has(id), id);
    assert.deepEqual(
      [...reported].filter((id) => !listed.includes(id)),
      [],
      "add these rules to tools/docs/standaloneRules.ts, and run npm run docs",
    );
  });

  it("lists each rule once", () => {
    assert.deepEqual(
      listed.filter((id, index) => listed.indexOf(id) !== index),
      [],
    );
  });

  it("lists no standalone rule that the source no longer has", () => {
    assert.deepEqual(
      Object.values(STANDALONE_RULES)
        .flat()
        .map(({ id }) => id)
        .filter((id) => !source.includes(`"${id}"`)),
      [],
    );
  });
});
