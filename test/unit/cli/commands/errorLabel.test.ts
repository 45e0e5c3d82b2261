import assert from "node:assert/strict";
import { mock } from "node:test";
import { stripVTControlCharacters } from "node:util";
import { reportCommandFailure } from "../../../../cli/commands/failure.ts";

describe("a failed command", () => {
  for (const message of ["no room", "error: no room", "Error: error: no room", "ERROR: no room"]) {
    it(`prints one label for the message "${message}"`, async () => {
      let printed = "";
      const write = mock.method(process.stderr, "write", (text: string) => {
        printed += text;
        return true;
      });
      try {
        await reportCommandFailure(new Error(message));
      } finally {
        write.mock.restore();
      }
      assert.equal(stripVTControlCharacters(printed), "error: no room\n");
    });
  }
});
