import assert from "node:assert/strict";
import { PassThrough } from "node:stream";
import { mock } from "node:test";
import { type ConfirmationFlags, confirmDataLoss, requireConfirmation } from "../../../../cli/commands/confirm.ts";

/** Returns "confirmed" or the name of the error's class. Without an answer, standard input is not a terminal. */
async function outcomeOf(ask: () => Promise<void>, answer?: string): Promise<string> {
  const stdin = Object.assign(new PassThrough(), { isTTY: answer !== undefined });
  const stubs = [mock.getter(process, "stdin", () => stdin), mock.method(process.stderr, "write", () => true)];
  try {
    const asked = ask();
    stdin.end(answer);
    await asked;
    return "confirmed";
  } catch (error) {
    return (error as Error).constructor.name;
  } finally {
    for (const stub of stubs) stub.mock.restore();
  }
}

describe("confirmations", () => {
  type Case = readonly [flags: ConfirmationFlags, answer: string | undefined, expected: string];
  const describeCase = ([flags, answer, expected]: Case) =>
    `${expected === "confirmed" ? "succeed" : `throw ${expected}`} with the flags ${JSON.stringify(flags)} and ${answer === undefined ? "no terminal" : `the answer ${JSON.stringify(answer)}`}`;

  describe("of an ordinary change", () => {
    const cases: Case[] = [
      [{}, "y\n", "confirmed"],
      [{}, "\n", "NotConfirmedError"],
      [{}, "", "NotConfirmedError"],
      [{}, undefined, "NotConfirmedError"],
      [{ yes: true }, undefined, "confirmed"],
      [{ yes: true, dryRun: true }, undefined, "DryRunEnd"],
    ];
    for (const row of cases)
      it(describeCase(row), async () => {
        assert.equal(await outcomeOf(() => requireConfirmation("Apply?", row[0]), row[1]), row[2]);
      });
  });

  describe("of a change that deletes records", () => {
    const cases: Case[] = [
      [{}, "shop\n", "confirmed"],
      [{}, "y\n", "NotConfirmedError"],
      [{ yes: true }, "y\n", "NotConfirmedError"],
      [{ yes: true }, undefined, "DataLossNotAllowedError"],
      [{ allowDataLoss: true }, "y\n", "confirmed"],
      [{ allowDataLoss: true }, undefined, "NotConfirmedError"],
      [{ yes: true, allowDataLoss: true }, undefined, "confirmed"],
      [{ yes: true, allowDataLoss: true, dryRun: true }, undefined, "DryRunEnd"],
      [{ yes: true, yesConfirmsDataLoss: true }, undefined, "confirmed"],
      [{ yes: true, yesConfirmsDataLoss: true, dryRun: true }, undefined, "DryRunEnd"],
      [{ yesConfirmsDataLoss: true }, "y\n", "NotConfirmedError"],
      [{ yesConfirmsDataLoss: true }, "shop\n", "confirmed"],
      [{ yes: true, allowsUnattendedRecordLoss: true }, undefined, "DataLossNotAllowedError"],
      [{ yesConfirmsDataLoss: true }, undefined, "NotConfirmedError"],
    ];
    for (const row of cases)
      it(describeCase(row), async () => {
        assert.equal(await outcomeOf(() => confirmDataLoss("acme/kafka/shop", "Deletes.", row[0]), row[1]), row[2]);
      });
  });
});
