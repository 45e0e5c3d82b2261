import { strict as assert } from "node:assert";
import { parse } from "yaml";
import { addLocalhostListener } from "../../../../cli/start/localhost.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { violatedRules } from "../../../support/settings/load.ts";

describe("deploy: the localhost listener of a local stack", () => {
  const SOURCE = "config:\n  kafka-platform:preset: selfmonitor\n";
  const read = (text: string) => (parse(text) as { config: Record<string, unknown> }).config;
  const access = (text: string) => read(text)["kafka-platform:externalAccess"];
  const first = addLocalhostListener(SOURCE, { preset: "selfmonitor", externalAccess: {} }, "", []);

  it("is added to a new stack, is kept on later runs, and gets different ports for each stack", () => {
    const added = { enabled: true, type: "nodePort", hostTemplate: "localhost", nodePorts: { first: 30_000 } };
    assert.deepEqual(access(first), added);
    assert.equal(addLocalhostListener(SOURCE, { preset: "selfmonitor" }, first, []), first);
    const second = addLocalhostListener(SOURCE, { preset: "selfmonitor" }, "", [first, SOURCE]);
    assert.deepEqual(access(second), { ...added, nodePorts: { first: 30_010 } });
    const settings = Object.entries(read(first)).map(([key, value]) => [key.replace("kafka-platform:", ""), value]);
    const rules = violatedRules(Object.fromEntries(settings) as SettingsInput);
    assert.deepEqual(
      rules.filter((rule) => /external|allow/.test(rule)),
      [],
    );
  });

  it("keeps the ports of pools apart from those of other stacks", () => {
    const source = `${SOURCE}  kafka-platform:kafka: { pools: { a: { firstId: 10, replicas: 2 } } }\n`;
    const add = (text: string, ...others: string[]) => addLocalhostListener(text, {}, "", others);
    assert.match(add(SOURCE, add(source)), /first: 30020/);
    // The ports from 30000 are free for the default pool, but those from 30010 are taken.
    assert.match(add(source, add(SOURCE, first)), /first: 30020/);
  });

  it("is added to a stack file that is empty or has an empty externalAccess", () => {
    for (const source of ["", "config: {}\n", "config:\n  externalAccess: {}\n"]) {
      assert.deepEqual(Object.keys(read(addLocalhostListener(source, {}, "", []))).sort(), [
        "kafka-platform:allowUnsafe",
        "kafka-platform:externalAccess",
      ]);
    }
  });

  it("is not added to a stack that was deployed without it, or that sets externalAccess.enabled", () => {
    assert.equal(addLocalhostListener(SOURCE, { preset: "selfmonitor" }, SOURCE, []), SOURCE);
    for (const enabled of [true, false]) {
      assert.equal(
        addLocalhostListener(SOURCE, { preset: "selfmonitor", externalAccess: { enabled } }, "", []),
        SOURCE,
      );
    }
  });

  it("keeps the stack's other allowUnsafe entries", () => {
    const source = `${SOURCE}  kafka-platform:allowUnsafe:\n    - { rule: even-quorum, reason: a trial, until: \"2027-01-31\" }\n`;
    const text = addLocalhostListener(source, { preset: "selfmonitor" }, "", []);
    const [own, added] = read(text)["kafka-platform:allowUnsafe"] as { rule: string }[];
    assert.deepEqual(own, { rule: "even-quorum", reason: "a trial", until: "2027-01-31" });
    assert.equal(added?.rule, "external-access-open");
  });
});
