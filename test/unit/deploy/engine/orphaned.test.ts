/** Tests how an operation reacts when the npm process that started it is terminated. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { projectPath } from "../../../support/paths.ts";

const MODULE = projectPath("deploy/engine/orphaned.ts");
const WORK = `
  import { onParentProcessExit } from ${JSON.stringify(MODULE)};
  const work = setTimeout(() => console.log("went on"), 3000);
  onParentProcessExit(() => { clearTimeout(work); console.log("stopped"); });
  console.log("begun");
`;

describe("an operation that npm runs", function () {
  this.timeout(240_000);

  const endOf = async (env: NodeJS.ProcessEnv): Promise<string> => {
    // The trailing `true` prevents the shell from replacing itself with the first command.
    const shell = spawn("sh", ["-c", '"$0" --input-type=module --eval "$1"; true', process.execPath, WORK], { env });
    let said = "";
    for await (const chunk of shell.stdout) {
      if (said === "") shell.kill("SIGTERM");
      said += String(chunk);
    }
    if (shell.exitCode === null && shell.signalCode === null) await once(shell, "exit");
    return said;
  };

  it("stops if its parent shell exits, but continues if it was started without npm", async () => {
    const byHand = { ...process.env };
    delete byHand["npm_lifecycle_event"];
    assert.equal(await endOf({ ...byHand, npm_lifecycle_event: "deploy" }), "begun\nstopped\n");
    assert.equal(await endOf(byHand), "begun\nwent on\n");
  });
});
