import assert from "node:assert/strict";
import { fitsOnScreen, wrapLines } from "../../../../deploy/progress/wrapLines.ts";

describe("wrapLines", () => {
  const wrap = (text: string) => wrapLines(text, { isTTY: true, columns: 24 }).split("\n");

  it("breaks at spaces, and does not count colours", () => {
    assert.deepEqual(wrap("  \u001b[31mthe topic orders is deleted\u001b[39m"), [
      "  \u001b[31mthe topic orders is",
      "    deleted\u001b[39m",
    ]);
  });

  it("keeps a command on one line, below the text after the label", () => {
    assert.deepEqual(wrap("FAIL  it crashes. See: kubectl logs kafka-0 -c kafka"), [
      "FAIL  it crashes. See:",
      "      kubectl logs kafka-0 -c kafka",
    ]);
  });

  it("wraps the sentence after a command", () => {
    assert.deepEqual(wrap("Run kubectl get pods. Then fix the cause."), [
      "Run kubectl get pods.",
      "Then fix the cause.",
    ]);
  });

  it("does not wrap table rows or piped output", () => {
    const row = "kafka-0  broker  ready  0  35m  81% of 252 GiB";
    assert.deepEqual(wrap(row), [row]);
    assert.equal(wrapLines("one two three", { columns: 5 }), "one two three");
  });
});

describe("fitsOnScreen", () => {
  it("counts empty lines and the rows of lines that the terminal breaks", () => {
    const text = "one\n\nlonger than ten";
    assert.equal(fitsOnScreen(text, { isTTY: true, columns: 10, rows: 4 }), true);
    assert.equal(fitsOnScreen(text, { isTTY: true, columns: 10, rows: 3 }), false);
  });

  it("is false for a file or a pipe", () => {
    assert.equal(fitsOnScreen("one", { columns: 10, rows: 4 }), false);
  });
});
