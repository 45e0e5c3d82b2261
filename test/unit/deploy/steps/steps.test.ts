/** Tests that the change rules accept every step that is offered, and that the steps reach their goal. */
import { strict as assert } from "node:assert";
import { parse } from "yaml";
import type { Settings } from "../../../../components/settings.ts";
import { editStackFile } from "../../../../deploy/steps/edit.ts";
import type { MultiStepProcedure } from "../../../../deploy/steps/procedure.ts";
import { listMultiStepProcedures } from "../../../../deploy/steps/steps.ts";
import { loadSettings } from "../../../../stacks/settings/load.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { enforceChangeRules } from "../../../../stacks/state/rules/check.ts";

const today = "2027-01-01";

const settingsOf = (text: string): Settings => {
  const { config } = parse(text) as { config: Record<string, unknown> };
  const input = Object.fromEntries(
    Object.entries(config).map(([key, value]) => [key.replace("kafka-platform:", ""), value]),
  );
  return loadSettings(input, { today }).settings;
};

/** Applies forward steps until none is left, or until the procedure is no longer in progress. */
function follow(text: string, name: string): { readonly states: string[]; readonly settings: Settings } {
  const states: string[] = [];
  let [file, settings] = [text, settingsOf(text)];
  for (let round = 0; round < 10; round += 1) {
    const found: MultiStepProcedure | undefined = listMultiStepProcedures(settings).find((one) => one.name === name);
    states.push(found?.now ?? "over");
    if (found?.forward === undefined || (round > 0 && !found.isUnderWay)) return { states, settings };
    file = editStackFile(file, "kafka-platform", found.forward.changes);
    const next = settingsOf(file);
    enforceChangeRules(flattenAppliedSettings(settings), next, []);
    settings = next;
  }
  throw new Error(`no end: ${states.join(", ")}`);
}

const FILE = "config:\n  kafka-platform:preset: none\n  kafka-platform:topics: { items: { orders: {} } }\n";
const LOGINS = `${FILE}  kafka-platform:security: { mode: scram-tls }\n  kafka-platform:clients: { namespaces: { shop: {} } }\n  kafka-platform:users: { items: { billing: { roles: [{ role: consumer, topics: [orders] }] } } }\n`;

describe("the steps of multi-step changes", () => {
  it("lead from plaintext to scram-tls, and choose the new port automatically", () => {
    const { states, settings } = follow(LOGINS.replace("mode: scram-tls", "mode: plaintext"), "security");
    assert.deepEqual(states, [
      "plaintext",
      "plaintext, with a second set of listeners for scram-tls",
      "scram-tls, with a second set of listeners for plaintext",
      "scram-tls",
    ]);
    assert.equal(settings.listeners.client.port, 9192);
  });

  it("rotate the CA, the platform's passwords and a user's password", () => {
    const ended = { ca: "generation 2, done", passwords: "generation 2, done", "user/billing": "password-2" };
    for (const [name, end] of Object.entries(ended)) assert.equal(follow(LOGINS, name).states.at(-1), end, name);
  });

  it("convert a static quorum to a dynamic quorum, after recording the voters in the metadata log", () => {
    const { states, settings } = follow(FILE, "quorum");
    assert.deepEqual(states, ["static", "prepared: the voters are recorded in the metadata log", "dynamic"]);
    assert.equal(settings.coordination.quorum, "dynamic");
  });

  it("move the controller role from combined brokers to dedicated controllers", () => {
    const combined = `${FILE}  kafka-platform:coordination: { quorum: dynamic }\n  kafka-platform:controllers: { mode: combined }\n`;
    const { states, settings } = follow(combined, "controllers");
    assert.deepEqual(states, [
      "combined",
      "dedicated controllers vote, and the brokers still have the controller role",
      "over",
    ]);
    assert.deepEqual([settings.controllers.mode, settings.controllers.joining], ["dedicated", undefined]);
  });

  it("upgrade the Kafka version first, and the metadata version afterwards", () => {
    const { states } = follow(`${FILE}  kafka-platform:kafka: { version: 4.1.2 }\n`, "upgrade");
    assert.equal(states.length, 3);
    assert.match(states[1] ?? "", /^Kafka 4\.\d\.\d, metadata version 4\.1-IV1$/);
  });

  it("lead from ZooKeeper to KRaft", () => {
    const text = `${FILE}  kafka-platform:coordination: { mode: zookeeper }\n  kafka-platform:kafka: { version: 3.9.2 }\n`;
    const { states } = follow(text, "kraft");
    assert.deepEqual(
      states.map((state) => state.split("=")[1] ?? state),
      ["zookeeper", "controllers", "dual-write", "brokers-kraft", "kraft", "over"],
    );
  });

  it("describe the return to dual-write as a restart, because no metadata is copied then", () => {
    const text = `${FILE}  kafka-platform:coordination: { mode: zookeeper, phase: brokers-kraft }\n  kafka-platform:kafka: { version: 3.9.2 }\n`;
    const kraft = listMultiStepProcedures(settingsOf(text)).find(({ name }) => name === "kraft");
    assert.match(kraft?.back?.does ?? "", /^restarts the brokers in ZooKeeper mode/);
  });

  it("include a rollback from the middle of a CA rotation, which the change rules accept", () => {
    const open = editStackFile(
      LOGINS,
      "kafka-platform",
      listMultiStepProcedures(settingsOf(LOGINS)).find(({ name }) => name === "ca")?.forward?.changes ?? [],
    );
    const back = listMultiStepProcedures(settingsOf(open)).find(({ name }) => name === "ca")?.back;
    const settings = settingsOf(editStackFile(open, "kafka-platform", back?.changes ?? []));
    assert.equal(settings.certificates.authority.generation, 1);
    enforceChangeRules(flattenAppliedSettings(settingsOf(open)), settings, []);
  });
});
