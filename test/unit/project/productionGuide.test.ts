/** What the requirements want tried before production has a row on its page that says how; that its commands exist, docCommands.test.ts sees. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { projectPath } from "../../support/paths.ts";

const page = readFileSync(projectPath("docs/guides/production.md"), "utf8");
const [, before = ""] = /^## Before$([^]*?)^## /m.exec(page) ?? [];
const rows = [...before.matchAll(/^\| (.+?) \| (.+) \|$/gm)].map(([, what = "", how = ""]) => ({ what, how }));

/** Item → what its row is called, and what it says to type or to set. */
const CHECKLIST: Readonly<Record<string, readonly [what: RegExp, how: RegExp]>> = {
  "deployment to a test cluster": [/test cluster/, /environment: staging/],
  "all pods run": [/test cluster/, /all pods run/],
  topics: [/test cluster/, /topics exist/],
  "records written and read": [/test cluster/, /written and read/],
  ACLs: [/ACLs/, /config -- explain prod users/],
  metrics: [/Metrics/, /monitoring\.enabled/],
  alerting: [/Alerts/, /monitoring\.notify/],
  "a performance benchmark": [/Performance/, /npm run benchmark/],
  "backup and restore": [/bucket/, /npm run backup -- now/],
  "an upgrade": [/upgrade/i, /staging first/],
  "a disaster recovery drill": [/recovery drill/, /npm run backup -- recover staging/],
};
const GATE: typeof CHECKLIST = {
  "passwords and certificates": [/Passwords and certificates/, /scram-tls/],
  "external access": [/outside the cluster/, /externalAccess/],
  "an S3 bucket": [/bucket/, /`backup`/],
  "receivers of alerts": [/Alerts/, /monitoring\.notify/],
  "a test deployment": [/test cluster/, /environment: staging/],
  "all checks": [/Everything/, /deploy -- verify staging/],
  "a disaster recovery drill": [/recovery drill/, /backup -- recover/],
};

function assertCovered(items: typeof CHECKLIST): void {
  assert.ok(rows.length > 10, "the table of the page");
  const missing = Object.entries(items).filter(
    ([, [what, how]]) => !rows.some((row) => what.test(row.what) && how.test(row.how)),
  );
  assert.deepEqual(
    missing.map(([item]) => item),
    [],
  );
}

describe("the page for production", () => {
  it("R-VAL-19 says how to try each item of the checklist", () => {
    assertCovered(CHECKLIST);
  });
  it("R-OPS-16 says how to pass each item of the gate before production", () => {
    assertCovered(GATE);
  });
});
