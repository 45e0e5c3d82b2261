/** Undoes a switchover, migrates beside a program that deletes all ACLs of `User:*` every few seconds, and fails back. */
import { runMigration } from "../support/processes/migration.ts";

describe("a migration from a cluster whose DENY ACLs keep being deleted", function () {
  this.timeout(600_000);

  it("R-DR-02 loses no record and rewinds no group, and a failback duplicates no late record", async () => {
    await runMigration({ undoesFirst: true, failsBack: true });
  });
});
