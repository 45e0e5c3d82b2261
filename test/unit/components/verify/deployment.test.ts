/** Tests when the verify Job of a deployment runs, and how it differs from the `verify` command. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { SettingsInput } from "../../../../components/schema.ts";
import { filterByKind } from "../../../../components/shared/objects.ts";
import { AGENT_EXIT_CODES } from "../../../../components/shared/runtime/exit.ts";
import type { Reporter } from "../../../../components/shared/runtime/reporter.ts";
import { VERIFY_CHECKS } from "../../../../components/verify/job/checks.ts";
import { verifyCommand } from "../../../../components/verify/job/index.ts";
import { runVerifyChecks } from "../../../../components/verify/job/verify.ts";
import type { VerifySpec } from "../../../../components/verify/spec.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { readCommandInput } from "../../../support/agent/commandInputs.ts";
import { stopBroker } from "../../../support/agent/replicaCommands.ts";
import { runAgentCommand } from "../../../support/agent/runCommand.ts";
import { fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";
import { withLegacy } from "../../../support/settings/additionalListeners.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";
import { poolA } from "../../../support/settings/poolChanges.ts";

const SPEC: VerifySpec = {
  mode: "kraft",
  brokers: 3,
  controllers: [100, 101, 102],
  services: [],
  criticalTopics: [],
  roundTripTopic: "verify",
};
const OPTIONS = { brokers: [], security: { protocol: "PLAINTEXT" as const } };
const retry = () => ({ deadline: 0, say: () => undefined });

const commandContext = (out: Reporter) => ({
  ...{ out, retry, env: {}, brokers: [], clusterId: undefined, clientConfig: undefined },
  timeout: 0,
  deadline: 0,
  login: () => "",
  stopped: () => new AbortController().signal,
});

const objectsOf = (input: SettingsInput) => componentSpecsForSettings(uncheckedSettings(input));
const jobName = (input: SettingsInput) =>
  filterByKind(objectsOf(input), "Job").find(({ name }) => name.startsWith("kafka-verify-"))?.name;

describe("the verify Job of a deployment", () => {
  it("warns about a node that is down, but fails for voters that differ", async () => {
    const fake = fakeBrokers(3, { "t-0": [0, 1, 2] });
    stopBroker(fake, 1);
    fake.lateVoters.add(101);
    const run = (ids: readonly string[]) => {
      const context = { cluster: fake.cluster, options: OPTIONS, spec: SPEC, topics: undefined, retry: retry() };
      const checks = VERIFY_CHECKS.filter(({ id }) => ids.includes(id));
      return runAgentCommand((out) => runVerifyChecks({ ...context, downNodeWaitMs: 0 }, undefined, out, checks));
    };
    const { code, lines } = await run(["R-VAL-02", "R-VAL-03", "R-VAL-06", "R-VAL-07", "R-VAL-13"]);
    assert.deepEqual([code, lines.at(-1)], [0, "verify: 2 ok, 0 failed, 0 skipped, 3 warnings"]);
    assert.match(lines[1] ?? "", /^warn +brokers registered: 2\/3, missing broker 1/);
    fake.voters = [100];
    assert.equal((await run(["R-VAL-02"])).code, 1);
  });

  it("still fails if it cannot write records, and is strict as the command `verify`", async function () {
    this.timeout(20_000);
    const folder = mkdtempSync(join(tmpdir(), "verify-"));
    const spec = join(folder, "spec.json");
    writeFileSync(spec, JSON.stringify(SPEC));
    const { toleratesDownNodes } = readCommandInput(verifyCommand, { inputs: objectsOf({}) });
    const logOf = async (health: boolean): Promise<string> => {
      // The fake cannot create the topic for the records.
      const fake = fakeBrokers(2, {});
      const { lines } = await runAgentCommand((out) =>
        verifyCommand.run(
          { spec, toleratesDownNodes: toleratesDownNodes === true },
          { ...commandContext(out), connected: (body) => body(fake.cluster, OPTIONS) },
          { records: 1, health },
        ),
      );
      return lines.join("\n");
    };
    const [deployment, command] = await Promise.all([logOf(false), logOf(true)]).finally(() => {
      rmSync(folder, { recursive: true });
    });
    assert.match(deployment, /^warn +brokers registered[^]*^FAIL +a transaction written and read back/m);
    assert.match(command, /^FAIL +brokers registered/m);
  });

  it("fails if it gets through the policies that must protect a listener without authentication", async () => {
    const folder = mkdtempSync(join(tmpdir(), "verify-"));
    const spec = join(folder, "spec.json");
    writeFileSync(spec, JSON.stringify(SPEC));
    const server = createServer((_, response) => response.end()).listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    const run = (profile: "development" | "production") => {
      const { closed } = readCommandInput(verifyCommand, { inputs: objectsOf(withLegacy({}, { profile })) });
      assert.ok(closed);
      return runAgentCommand((out) => {
        const passAllChecks = () => {
          out.document({});
          return Promise.resolve(AGENT_EXIT_CODES.ok as never);
        };
        const input = { spec, closed: { ...closed, host: "127.0.0.1", port } };
        return verifyCommand.run(input, { ...commandContext(out), connected: passAllChecks }, { records: 1 });
      });
    };
    const [development, production] = await Promise.all([run("development"), run("production")]).finally(() => {
      server.close();
      rmSync(folder, { recursive: true });
    });
    assert.deepEqual([development.code, production.code], [AGENT_EXIT_CODES.ok, AGENT_EXIT_CODES.failed]);
    assert.match(development.lines.join("\n"), /such as the listener legacy/);
  }).timeout(10_000);

  it("does not run again after a mere restart, but does after a change that clients can notice", () => {
    const before = jobName(poolA(1));
    const tuned = poolA(1, { heap: "700m" }, { heap: "900m", jvmOptions: ["-Dtuned=true"] });
    assert.equal(jobName({ ...tuned, controllers: { ...tuned.controllers, heap: "400m" } }), before);
    assert.notEqual(jobName(poolA(1, {}, { config: { "message.max.bytes": "2000000" } })), before);
  });
});
