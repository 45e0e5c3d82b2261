/** Migrates from Kafka 3.9 with ZooKeeper, beside a program that deletes all ACLs of `User:*` every few seconds. */
import { runMigration } from "../support/processes/migration.ts";

describe("a migration from Kafka 3.9 with ZooKeeper", function () {
  this.timeout(600_000);

  it("R-DR-02 loses no record and rewinds no group", async () => {
    await runMigration({ hasZooKeeper: true });
  });
});
