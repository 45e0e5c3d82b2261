/** How problems are printed, that the printed override works when pasted, and that the deploy library reads them back. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseBlockingRuleViolations } from "../../../../cli/release/parseProblems.ts";
import { formatProblemBlock, formatProblems, SettingsError } from "../../../../components/shared/settings/problem.ts";
import { RefusedByRuleError, SettingsNotFoundError, StackNotFoundError } from "../../../../deploy/engine/errors.ts";
import { redactEngineOutput } from "../../../../deploy/engine/redact.ts";
import { loadStackSettings } from "../../../../deploy/stackSettings.ts";
import { completeCommands } from "../../../../kafka/values/commandLine.ts";
import { errorInStackFile, inStackFile } from "../../../../stacks/settings/files/problemFile.ts";
import { LOCAL_CLUSTER_OVERRIDE } from "../../../../stacks/settings/rules/allowUnsafe.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { enforceChangeRules } from "../../../../stacks/state/rules/check.ts";

const SHOP = { stack: "shop", file: "Pulumi.shop.yaml", project: "streams" };
const TOPICS = "  streams:topics: { items: { orders: { partitions: 6 } } }\n";
const ONE_BROKER = `config:\n${TOPICS}  streams:kafka: { replicas: 1 }\n`;
const THREE_BROKERS = `config:\n${TOPICS}  streams:kafka: { replicas: 3 }\n  streams:controllers: { replicas: 1 }\n`;

function refusal(action: () => unknown): SettingsError {
  try {
    action();
  } catch (error) {
    assert.ok(error instanceof SettingsError, String(error));
    return error;
  }
  return assert.fail("nothing was refused");
}

/** Returns the lines that a user would copy from a message. */
const printedYaml = (message: string): string =>
  /^ {2}streams:allowUnsafe:\n(?: {4}- .*\n?)+/m.exec(message)?.[0] ?? "";

describe("printed problems", () => {
  let dir: string;
  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), "problem-text-"));
    writeFileSync(join(dir, "Pulumi.yaml"), "name: streams\nruntime: nodejs\n");
  });
  afterEach(() => {
    rmSync(dir, { recursive: true });
  });

  function load(text: string) {
    writeFileSync(join(dir, SHOP.file), text);
    return loadStackSettings("shop", { dir, isNew: true }).settings;
  }

  function change(from: string, to: string, today?: string) {
    try {
      return enforceChangeRules(flattenAppliedSettings(load(from)), load(to), [], today).map(inStackFile(SHOP));
    } catch (error) {
      throw errorInStackFile(error, SHOP);
    }
  }

  it("start with a sentence, and end with an override that expires tomorrow", () => {
    assert.equal(
      refusal(() => change(ONE_BROKER, THREE_BROKERS, "2027-02-28")).message,
      `1 problem with the change

error: Three brokers raise the replication factor from 1 to 3, which copies 6 partitions and the internal topics.
  [replication-factor-changed] kafka.replicationFactor in Pulumi.shop.yaml
  Found:    3 (previously 1)
  Expected: 1
  Fix:      set kafka.replicationFactor=1, or override this rule to reassign the replicas, throttled by kafka.rebalance

If you accept the risk, set allowUnsafe under \`config:\` in the stack file as follows, with your own reason. Remove the new entry after the deployment.
  streams:allowUnsafe:
    - { rule: replication-factor-changed, reason: "accepted risk", until: 2027-03-01 }`,
    );
  });

  it("include allowUnsafe YAML that overrides several change rules at once when it is pasted", () => {
    const next = THREE_BROKERS.replace("partitions: 6", "partitions: 3");
    const { message, problems } = refusal(() => change(ONE_BROKER, next));
    assert.equal(problems.length, 2);
    const warnings = change(ONE_BROKER, next + printedYaml(message));
    assert.deepEqual(
      warnings.map(({ rule }) => rule),
      problems.map(({ rule }) => rule),
    );
    assert.match(warnings.map(formatProblemBlock).join("\n"), /^ {2}Status: {3}allowed until \S+: accepted risk$/m);
  });

  it("keep the stack's other overrides in the YAML, and replace an expired entry", () => {
    const stack = "config:\n  streams:kafka: { replicas: 1, autoCreateTopics: true }\n  streams:profile: production\n";
    const reason = 'legacy: "apps", #1';
    const entries = [
      { rule: "prod-auto-create", reason },
      { rule: "prod-under-three-brokers", reason: "old", until: "2020-01-01" },
    ];
    const { message } = refusal(() => load(`${stack}  streams:allowUnsafe: ${JSON.stringify(entries)}\n`));
    const { allowUnsafe } = load(stack + printedYaml(message));
    assert.equal(allowUnsafe.find(({ rule }) => rule === "prod-auto-create")?.reason, reason);
  });

  it("leave the entry that --local adds out of the YAML", () => {
    const next = `${THREE_BROKERS}  streams:allowUnsafe: [${JSON.stringify(LOCAL_CLUSTER_OVERRIDE)}]\n`;
    const yaml = printedYaml(refusal(() => change(ONE_BROKER, next)).message);
    assert.deepEqual(yaml.match(/(?<=rule: )[\w-]+/g), ["replication-factor-changed"]);
  });

  it("offer no override for a rule that cannot be overridden", () => {
    assert.doesNotMatch(refusal(() => load("config:\n  streams:kafka: { heep: 1g }\n")).message, /allowUnsafe/);
  });

  it("omit Found and Expected if the warning's message already contains the values", () => {
    assert.deepEqual(change(ONE_BROKER, ONE_BROKER.replace(TOPICS, "")).map(formatProblemBlock), [
      `Topic orders is no longer in the stack file; it stays in Kafka.
  [topic-left-out] topics.items.orders in Pulumi.shop.yaml
  Fix:      put the topic back, or set topics.items.orders.state=absent, which deletes its records`,
    ]);
  });

  it("are read back from the engine's output, without the warnings", () => {
    const next =
      "config:\n  streams:kafka: { replicas: 1, storage: { data: 1Gi } }\n  streams:names: { headless: x }\n";
    const { message, problems } = refusal(() => change(ONE_BROKER, next));
    assert.match(message, /^warning: /m);
    // The engine reports the text twice, and indents it on standard error.
    const output = redactEngineOutput(`${message}\n${`error: ${message}`.replaceAll(/^/gm, "    ")}`, {});
    const parsed = parseBlockingRuleViolations(output);
    const errors = problems.filter(({ severity }) => severity === "error");
    assert.equal(parsed.length, 2);
    assert.equal(formatProblems(parsed), formatProblems(errors));
    assert.match(new RefusedByRuleError("shop", parsed).message, /`npx kafka-platform migrate shop volumes`/);
  });

  it("wrap on a terminal, without breaking commands or YAML", () => {
    const { problems } = refusal(() =>
      change(ONE_BROKER, ONE_BROKER.replace("replicas: 1", "replicas: 1, storage: { data: 1Gi }")),
    );
    const text = formatProblems(problems, { width: 60 });
    assert.match(text, /`npx kafka-platform migrate shop volumes`/);
    const long = text.split("\n").filter((line) => line.length > 60);
    assert.deepEqual(
      long.map((line) => line.slice(0, 12)),
      ["    - { rule"],
    );
  });

  it("suggest a similar stack if the stack does not exist", () => {
    load(ONE_BROKER);
    assert.match(
      refusal(() => loadStackSettings("shpo", { dir })).message,
      /Stack "shpo" not found\. Did you mean "shop"\?/,
    );
    assert.match(new SettingsNotFoundError("shpo", join(dir, "Pulumi.shpo.yaml")).message, /Did you mean "shop"\?/);
    assert.match(new StackNotFoundError("shpo", undefined, "", ["shop"]).message, /Did you mean "shop"\?/);
    assert.match(new StackNotFoundError("fleet", undefined, "", ["fleet-eu"]).message, /Did you mean "fleet-eu"\?/);
    const undeployed = new StackNotFoundError("shop", undefined, "", ["shop", "ship"]).message;
    assert.match(undeployed, /logged in to\. If it runs on the local cluster, add --local\./);
  });

  it("complete suggested commands with the stack and its cluster", () => {
    const text =
      "run `npx kafka-platform exec <stack> -- kafka-topics.sh`, `npx kafka-platform check <stack>` or `kubectl get pods`";
    assert.equal(
      completeCommands(text, "shop", "--local"),
      "run `npx kafka-platform exec shop --local -- kafka-topics.sh`, `npx kafka-platform check shop` or `kubectl get pods`",
    );
  });

  it("do not point a command for another stack to this stack's cluster", () => {
    const text = "run `npx kafka-platform up <its stack> --now`";
    assert.equal(completeCommands(text, "standby", "--context eu"), text);
  });
});
