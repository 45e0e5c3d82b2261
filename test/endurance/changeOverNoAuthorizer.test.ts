/** Migrates from a cluster that cannot block its clients. */
import { runMigration } from "../support/processes/migration.ts";

describe("a migration from a cluster without an authorizer", function () {
  this.timeout(600_000);

  it("R-DR-02 loses no record and rewinds no group", async () => {
    await runMigration({ hasAuthorizer: false });
  });
});
