/** Finishes a migration whose first step the agent of release 0.6.0 took, after its DENY ACLs have been deleted. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type * as agent from "../../agent/cli.ts";
import { checkOutRelease } from "../support/engine/released.ts";
import { runMigration } from "../support/processes/migration.ts";

describe("a migration that release 0.6.0 began", function () {
  this.timeout(600_000);

  it("R-DR-02 loses no record and rewinds no group", async () => {
    const release = await checkOutRelease("b945fad7");
    try {
      const { runAgentCli } = (await import(pathToFileURL(join(release.folder, "agent/cli.ts")).href)) as typeof agent;
      await runMigration({ firstAgent: runAgentCli });
    } finally {
      release.remove();
    }
  });
});
