/** Tests what `up` prints about the Jobs of a deployment. */
import assert from "node:assert/strict";
import { formatTerminationMessage, restoreTerminationMessage } from "../../../../components/shared/runtime/exit.ts";
import { wrapProse } from "../../../../deploy/progress/wrapLines.ts";
import { providerJobError } from "../../../support/engine/providerErrors.ts";
import { Workstation } from "../../../support/releasedForms/workstation.ts";

const DIFFERENCES = Array.from({ length: 200 }, (_, n) => `topic-${n}: Kafka has 1h → the stack file says 7d`);

describe("the messages of a deployment's Jobs", () => {
  let workstation: Workstation;
  before(async () => {
    workstation = new Workstation();
    await workstation.open();
  });
  after(() => {
    workstation.close();
  });

  async function fail(error: string, reconcileLog: string | number = 403, flags = ""): Promise<string> {
    const { status, stderr } = await workstation.run(`up shop --yes${flags}`, {
      reconcileJob: { error },
      reconcileLog,
    });
    assert.equal(status, 5, stderr);
    return stderr.slice(stderr.lastIndexOf("error: "));
  }

  it("show a failed Job's own lines, and Pulumi's text only with --verbose", async () => {
    const message = "2 differences\n  * orders\nRun `npx kafka-platform verify <stack>`.\n";
    const expected = [
      'error: Job kafka-topics-init-1 of stack "shop" failed:',
      "  2 differences",
      "    * orders",
      "  Run `npx kafka-platform verify shop`.",
      "The completed steps are kept. Fix the cause before you try again.\n",
    ].join("\n");
    for (const state of ["[Error]", "containers with unready status: [reconcile][Error]"])
      assert.equal(await fail(providerJobError(message, state)), expected);
    const verbose = await fail(providerJobError(message), 403, " -v");
    assert.ok(verbose.startsWith(expected), verbose);
    assert.match(verbose, /BackoffLimitExceeded/);
  });

  it("are found even if a secret is part of the namespace's name", async () => {
    const error = providerJobError("orders is refused").replaceAll("kafka-shop/", "[secret]-shop/");
    assert.match(await fail(error), /^error: Job kafka-topics-init-1 of stack "shop" failed:\n {2}orders is refused\n/);
  });

  it("take a message of more than 4 KiB from the log, or show how to read the log", async () => {
    const error = providerJobError(formatTerminationMessage([DIFFERENCES.join("\n")]));
    const whole = await fail(error, ["connected", ...DIFFERENCES, "closed"].join("\n"));
    assert.deepEqual(
      whole.split("\n").slice(1, -2),
      DIFFERENCES.map((line) => `  ${line}`),
    );
    assert.match(await fail(error), /topic-0: [^]*topic-199: .*\n.* 403.*kubectl -n kafka-shop logs job-x7\n/);
  });

  it("advise a repetition only if every problem may be temporary", async () => {
    const timeout = "FAIL  quorum: gave up after 150 s: connect ECONNREFUSED\n";
    assert.match(await fail(providerJobError(timeout)), /run the same command again/);
    assert.doesNotMatch(await fail(providerJobError(`${timeout}FAIL  topics: 1 difference\n`)), /same command/);
  });

  it("do not present the last log line of a killed pod as the cause", async () => {
    assert.match(
      await fail(providerJobError("connected", "[OOMKilled]")),
      /failed:\n.*agent\.resources\.limits\.memory/,
    );
    assert.match(
      await fail(providerJobError("connected", "[Error]", "[DeadlineExceeded]")),
      /did not start or finish in time/,
    );
  });

  it("include the reconcile Job's warnings, but only if the Job has run", async () => {
    const reconcileLog = "+ create orders\nwarning: audit: Kafka has 30d\ndone\n";
    const { stdout, stderr } = await workstation.run("up shop --yes --json", { reconcileJob: {}, reconcileLog });
    assert.deepEqual(stderr.match(/^Warning: .*/gm), ["Warning: audit: Kafka has 30d"]);
    assert.match(stdout, /"text": "audit: Kafka has 30d"/);
    assert.doesNotMatch((await workstation.run("up shop --yes", { reconcileLog })).stderr, /audit/);
  });

  it("do not fail a deployment if the log cannot be read", async () => {
    const { status, stderr } = await workstation.run("up shop --yes", { reconcileJob: {}, reconcileLog: 403 });
    assert.equal(status, 0);
    assert.match(stderr, /could not be checked for warnings.*logs job\/kafka-topics-init-1$/m);
  });

  it("fit into a termination message, from which the log restores them", () => {
    const long = "é".repeat(5000);
    for (const lines of [DIFFERENCES, [long], ["first", long], [long, "last"]]) {
      const message = formatTerminationMessage(lines);
      assert.ok(Buffer.byteLength(message) <= 4096);
      assert.equal(restoreTerminationMessage(message, ["connected", ...lines, ""].join("\n")), lines.join("\n"));
    }
  });

  it("are wrapped between words, even if they contain double spaces", () => {
    const wrapped = wrapProse("  FAIL  topics as declared: 2 differences  (370 ms)", { isTTY: true, columns: 32 });
    assert.equal(wrapped, "  FAIL  topics as declared: 2\n        differences  (370 ms)");
  });
});
