import assert from "node:assert/strict";
import { Workstation } from "../../../support/releasedForms/workstation.ts";

describe("preview --markdown --json", () => {
  let workstation: Workstation;
  before(async () => {
    workstation = new Workstation();
    await workstation.open();
  });
  after(() => {
    workstation.close();
  });

  it("prints the fields of the review and its Markdown, from one preview", async () => {
    const given = { step: "replace" } as const;
    const { stdout: markdown } = await workstation.run("preview shop --markdown", given);
    const fingerprint = /^Fingerprint: `(.+)`$/m.exec(markdown)?.[1] ?? assert.fail(markdown);
    const { status, stdout, effects } = await workstation.run("preview shop --markdown --json", given);
    assert.deepEqual([status, effects], [0, ["current, login state: preview shop"]]);
    assert.partialDeepStrictEqual(JSON.parse(stdout), { outcome: "changes", losesData: true, fingerprint, markdown });
  });

  it("is rejected together with --release, before anything is installed", async () => {
    const { status, stderr } = await workstation.run("preview absent --markdown --json --release v0.2.0");
    assert.match(stderr, /--release accepts either --markdown or --json/);
    assert.equal(status, 2);
  });
});
