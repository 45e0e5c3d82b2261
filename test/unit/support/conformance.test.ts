import { strict as assert } from "node:assert";
import { existsSync, readFileSync } from "node:fs";
import { projectPath } from "../../support/paths.ts";
import {
  collectProofs,
  conclusiveResults,
  parseClaims,
  type RequirementRegister,
  renderConformance,
  retainedProofs,
  type TestResult,
  unknownRequirementIds,
  withoutProofSummary,
} from "../../support/reporting/conformance.ts";

const REGISTER: RequirementRegister = {
  areas: { BRK: "Brokers", UI: "Kafka UI" },
  rows: [
    { id: "R-BRK-01", text: "StatefulSet kafka" },
    { id: "R-BRK-02", text: "Version" },
    { id: "R-UI-01", text: "Web UI", later: "ui.enabled" },
    { id: "R-UI-02", text: "Another UI", out: "not asked for" },
  ],
};
const passed = (title: string, file = "test/unit/a.test.ts"): TestResult => ({ title, file, state: "passed" });

describe("conformance page", () => {
  it("counts a requirement as proved only if its test passed", () => {
    const failed: TestResult = { ...passed("R-BRK-02 version"), state: "failed" };
    const page = renderConformance(REGISTER, collectProofs([passed("brokers R-BRK-01 named"), failed]));
    assert.match(
      page,
      /\*\*R-BRK-01\*\* proved · StatefulSet kafka\n {2}- `test\/unit\/a\.test\.ts`: brokers R-BRK-01 named/,
    );
    assert.match(page, /\*\*R-BRK-02\*\* open/);
    assert.match(page, /\*\*R-UI-01\*\* later: ui\.enabled/);
    assert.match(page, /\*\*R-UI-02\*\* out: not asked for/);
    assert.match(page, /All 4 rows: 1 proved, 0 documented, 1 later, 1 out, 1 open\./);
  });

  it("takes no proof from a skipped test, and treats its file as not run unless a test there failed", () => {
    const skipped: TestResult = { ...passed("R-BRK-02 version"), state: "skipped" };
    const failed: TestResult = { ...passed("R-BRK-01 named"), state: "failed" };
    const other = passed("R-UI-01 shown", "test/unit/b.test.ts");
    assert.equal(collectProofs([skipped]).size, 0);
    assert.deepEqual(conclusiveResults([passed("R-BRK-01 named"), skipped, other]), [other]);
    assert.deepEqual(conclusiveResults([failed, skipped, other]), [failed, skipped, other]);
  });

  it("shows a row as documented, with its page, unless a test proves it", () => {
    const register = { ...REGISTER, rows: [{ id: "R-BRK-01", text: "Sizing advice", documented: "docs/sizing.md" }] };
    const page = renderConformance(register, collectProofs([]));
    assert.match(page, /\*\*R-BRK-01\*\* documented: docs\/sizing\.md · Sizing advice/);
    assert.match(page, /All 1 rows: 0 proved, 1 documented, 0 later, 0 out, 0 open\./);
    assert.deepEqual([...parseClaims(page)], []);
    assert.match(renderConformance(register, collectProofs([passed("R-BRK-01 sizes")])), /\*\*R-BRK-01\*\* proved/);
  });

  it("refers to existing files for the documented rows of the project's register", () => {
    const { rows } = JSON.parse(readFileSync(projectPath("test/register.json"), "utf8")) as RequirementRegister;
    assert.deepEqual(
      rows.filter(({ documented }) => documented !== undefined && !existsSync(projectPath(documented))),
      [],
    );
  });

  it("shows a postponed requirement as proved as soon as a test proves it", () => {
    assert.match(renderConformance(REGISTER, collectProofs([passed("R-UI-01 ui")])), /\*\*R-UI-01\*\* proved/);
  });

  it("is the same whatever the order of the results", () => {
    const results = [passed("R-BRK-01 b"), passed("R-BRK-01 a"), passed("R-BRK-01 c", "test/golden/z.test.ts")];
    assert.equal(
      renderConformance(REGISTER, collectProofs(results)),
      renderConformance(REGISTER, collectProofs([...results].reverse())),
    );
  });

  it("keeps the proofs of files that did not run, and drops those that a rerun file no longer provides", () => {
    const before = renderConformance(
      REGISTER,
      collectProofs([passed("R-BRK-01 unit"), passed("R-BRK-02 cluster", "test/cluster/c.test.ts")]),
    );
    const after = renderConformance(
      REGISTER,
      collectProofs([]),
      retainedProofs(before, (file) => file === "test/unit/a.test.ts"),
    );
    assert.match(after, /\*\*R-BRK-01\*\* open/);
    assert.match(after, /\*\*R-BRK-02\*\* proved/);
    const kept = renderConformance(
      REGISTER,
      new Map(),
      retainedProofs(before, () => false),
    );
    assert.notEqual(kept, before, "nothing ran");
    assert.equal(withoutProofSummary(kept), withoutProofSummary(before));
  });

  it("counts proofs separately for tests that run code, tests that only read files, and earlier runs", () => {
    const ways = (ran: readonly TestResult[], earlier: readonly TestResult[] = []) => {
      const before = renderConformance(REGISTER, collectProofs(earlier));
      const page = renderConformance(
        REGISTER,
        collectProofs(ran),
        retainedProofs(before, () => false),
      );
      return /^Of those proved, (\d+) .* (\d+) .* (\d+) /m.exec(page)?.slice(1).map(Number);
    };
    const cluster = (title: string) => passed(title, "test/cluster/c.test.ts");
    const read = [passed("pages R-BRK-01 name it"), passed("the page for R-BRK-02 names it")];
    assert.deepEqual(ways([...read, passed("package.json R-UI-01 has it")]), [0, 3, 0]);
    assert.deepEqual(ways([...read, passed("brokers R-BRK-01 run")]), [1, 1, 0], "both in one file");
    assert.deepEqual(ways(read, [cluster("brokers R-BRK-01 run")]), [0, 1, 1], "a page is no proof of this run");
    assert.deepEqual(ways([passed("brokers R-BRK-01 run")], [cluster("R-BRK-01 R-BRK-02 pods")]), [1, 0, 1]);
  });

  it("records a claim by requirement and file, regardless of the test titles", () => {
    const [before, after] = ["R-BRK-01 old title", "R-BRK-01 new title"].map((title) =>
      parseClaims(renderConformance(REGISTER, collectProofs([passed(title)]))),
    );
    assert.deepEqual([...(before ?? [])], ["R-BRK-01 by test/unit/a.test.ts"]);
    assert.deepEqual(after, before);
  });

  it("reports a requirement id that is not in the register", () => {
    assert.deepEqual(unknownRequirementIds(REGISTER, [passed("R-BRK-01 x"), passed("R-BRK-99 y")]), ["R-BRK-99"]);
  });
});
