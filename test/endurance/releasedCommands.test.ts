/**
 * Runs the released command forms that need the Pulumi engine or pods, on one small broker. Their flags and exit codes
 * are covered by test/unit/cli/parser/releasedForms.test.ts. `backup` and `dr` run in backup.test.ts and
 * changeOver.test.ts.
 */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { ensureKafkaHome } from "../../bench/tools.ts";
import type { TeamGroupLag } from "../../deploy/cluster/groups.ts";
import type { TopicUsage } from "../../deploy/cluster/topicUsage.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import { projectPath } from "../support/paths.ts";
import { startPlainKafka } from "../support/processes/plainKafka.ts";

const STACK = "test-released";
const FILE = projectPath(`Pulumi.${STACK}.yaml`);

interface RunOptions {
  readonly exitCodes?: readonly number[];
  readonly program?: string;
  readonly cwd?: string;
}

/** Returns the command's standard output. */
async function run(words: string, options: RunOptions = {}): Promise<string> {
  const { exitCodes = [0], program = "deploy/command.mjs", cwd = projectPath() } = options;
  const child = spawn(process.execPath, [projectPath(program), ...words.split(" ")], { cwd });
  child.stdin.end();
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
  assert.ok(exitCodes.includes(child.exitCode ?? -1), `${words} exited with ${child.exitCode}: ${stdout}${stderr}`);
  return stdout;
}

const deploy = (verb: string, words = "", options?: RunOptions): Promise<string> =>
  run(`deploy ${verb} ${STACK} --local ${words}`.trim(), options);

const deployJson = async (verb: string, words = ""): Promise<unknown> =>
  JSON.parse(await deploy(verb, `${words} --json`.trim()));

describe("the released command forms on pods", function () {
  this.timeout(900_000);

  before(async () => {
    await run(`init --stack ${STACK}`);
    // The benchmark's default of a whole core does not fit beside the broker on a small machine.
    appendFileSync(FILE, "  kafka-platform:benchmark: { resources: { requests: { cpu: 50m, memory: 256Mi } } }\n");
    assert.match(await run(`start --stack ${STACK} --topic orders --records 7`), /Kafka is up/);
  });
  after(async () => {
    // `--yes` alone must still be enough to delete the records.
    const destroyed = await deployJson("destroy", "--yes").finally(() => {
      rmSync(FILE);
    });
    assert.partialDeepStrictEqual(destroyed, { stack: STACK, operation: "destroy" });
  });

  it("local up, status, logs and env describe the running cluster", async () => {
    const [, kubeconfig] = /^kubeconfig: (.+)$/m.exec(await run("local status")) ?? [];
    assert.ok((await run("local up")).includes(`export KUBECONFIG=${kubeconfig}`));
    assert.ok((await run("local env")).includes(`export KUBECONFIG='${kubeconfig}'`));
    assert.equal((await run("local logs kubelet -n 3")).trimEnd().split("\n").length, 1 + 3);
  });

  it("deploy outputs prints JSON, also when it is run by its first documented path", async () => {
    const outputs: unknown = JSON.parse(await run(`outputs ${STACK} --local`, { program: "deploy/cli.ts" }));
    assert.partialDeepStrictEqual(outputs, { namespace: `kafka-${STACK}` });
  });

  it("deploy verify and connections inspect the brokers", async () => {
    assert.partialDeepStrictEqual(await deployJson("verify"), { stack: STACK, healthy: true });
    assert.ok(Array.isArray(await deployJson("connections")));
  });

  it("deploy tool reads the records that start wrote, groups resets the consumer group, and who shows its lag", async () => {
    const consume = "kafka-console-consumer.sh --topic orders --group app --from-beginning --max-messages 7";
    await deploy("tool", consume);
    assert.partialDeepStrictEqual(await deployJson("groups", "app"), [{ group: "app", topics: [{ topic: "orders" }] }]);
    await deploy("groups", "app --to earliest", { exitCodes: [2] });
    assert.partialDeepStrictEqual(await deployJson("groups", "app --to earliest --yes"), { committed: true });
    const { users, groups } = (await deployJson("who", "orders")) as TopicUsage;
    assert.partialDeepStrictEqual(users, [{ user: "app", write: "allowed", read: "allowed" }]);
    // The lag also counts the markers of start's transaction.
    assert.ok((groups.find(({ group }) => group === "app")?.lag ?? 0) >= 7, JSON.stringify(groups));
  });

  it("deploy groups creates the offsets of a group before its first start", async () => {
    await deploy("groups", "app-new --to earliest --yes", { exitCodes: [3] });
    const created = await deployJson("groups", "app-new --topic orders --to earliest --yes");
    assert.partialDeepStrictEqual(created, { committed: true, isNew: true });
    const [listed] = (await deployJson("groups", "app-new")) as TeamGroupLag[];
    assert.ok((listed?.topics[0]?.lag ?? 0) >= 7, JSON.stringify(listed));
    const misspelt = await run(`group reset ${STACK} app-nwe --topic orders --to latest --dry-run --local`);
    assert.match(misspelt, /is new.*Did you mean the existing group app-new\?\n.*within 90d/);
  });

  it("deploy balance has nothing to move on a single broker", async () => {
    assert.partialDeepStrictEqual(await deployJson("balance", "--yes"), { outcome: "done", moved: { partitions: 0 } });
  });

  it("benchmark measures the broker", async () => {
    // A busy machine may miss the target or make the result inconclusive. Only exit code 1 is an error.
    const report = await run(`benchmark ${STACK} --local --rate 50 --records 100 --like orders`, {
      exitCodes: [0, 2, 3],
    });
    assert.match(report, /\b100 records\b/);
  });

  it("deploy next writes a step into the stack file and deploys it, so that the next preview shows no changes", async () => {
    assert.partialDeepStrictEqual(await deployJson("next"), [{ name: "user/app", isUnderWay: false }]);
    assert.partialDeepStrictEqual(await deployJson("next", "user/app --yes"), { operation: "up" });
    assert.match(readFileSync(FILE, "utf8"), /generation: 2/);
    const { fingerprint } = (await deployJson("preview", "--expect-no-changes")) as { fingerprint: string };
    assert.partialDeepStrictEqual(await deployJson("up", `--approved ${fingerprint}`), { operation: "up" });
  });

  it("deploy refresh and cancel work on the state", async () => {
    assert.partialDeepStrictEqual(await deployJson("refresh"), { stack: STACK, operation: "refresh" });
    assert.deepEqual(await deployJson("cancel", "--yes"), { stack: STACK, cancelled: true });
  });
});

describe("the released form of import", function () {
  this.timeout(300_000);

  it("reads a broker that requires a login", async () => {
    const cwd = mkdtempSync(join(tmpdir(), "released-import-"));
    const kafka = await startPlainKafka(join(await ensureKafkaHome(join(cwd, "kafka"), console.log), "libs"));
    try {
      await withAdmin(kafka.login("root"), (admin) =>
        admin.createTopics({ topics: ["invoices"], partitions: 5, replicas: 1 }),
      );
      const login = `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config=${kafka.jaas("root")}\n`;
      writeFileSync(join(cwd, "client.properties"), login);
      await run(`import --brokers ${kafka.brokers.addresses.join()} --client-config client.properties`, { cwd });
      assert.match(readFileSync(join(cwd, "Pulumi.imported.yaml"), "utf8"), /invoices:[\s{]+partitions: 5/);
    } finally {
      await kafka.stop();
      rmSync(cwd, { recursive: true });
    }
  });
});
