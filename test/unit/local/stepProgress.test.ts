import assert from "node:assert/strict";
import { PassThrough } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { runWithProgress } from "../../../local/stepProgress.ts";
import { renderTerminal } from "../../support/processes/terminalScreen.ts";

function createStream(isTTY: boolean): { readonly stream: NodeJS.WriteStream; readonly lines: () => string[] } {
  let output = "";
  const write = (text: string): boolean => Boolean((output += text));
  const stream = Object.assign(new PassThrough(), { isTTY, columns: 80, write }) as unknown as NodeJS.WriteStream;
  return { stream, lines: () => renderTerminal(output).filter((line) => line !== "") };
}

describe("the progress of a `local` command", () => {
  it("is a list of plain lines in a log", async () => {
    const { stream, lines } = createStream(false);
    await runWithProgress("Hosts", (progress) => Promise.resolve("adding a").then(progress), stream, {});
    assert.deepEqual(lines(), ["Hosts", "  adding a"]);
  });

  it("is one live line on a terminal, which the result replaces", async () => {
    const { stream, lines } = createStream(true);
    const work = async (progress: (line: string) => void): Promise<void> => {
      progress("adding\na");
      await sleep(300);
      assert.match(lines().join("\n"), /^. Hosts: adding a \(.*\)$/);
    };
    await runWithProgress("Hosts", work, stream, {});
    assert.match(lines().join("\n"), /^✓ Hosts.*$/);
  });

  it("marks a failed step, passes its error on, and stops listening for Ctrl-C", async () => {
    const { stream, lines } = createStream(true);
    const listeners = process.listenerCount("SIGINT");
    await assert.rejects(
      runWithProgress("Hosts", () => Promise.reject(new Error("no room")), stream, {}),
      /no room/,
    );
    assert.deepEqual(lines(), ["✗ Hosts"]);
    assert.equal(process.listenerCount("SIGINT"), listeners);
  });
});
