/** The flags and file formats that `reconcile` and `verify` had up to commit 12e4443. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type AnyAgentCommand, loadAgentCommands, runAgentCli } from "../../../agent/cli.ts";
import { withLegacyFlags } from "../../../agent/legacyFlags.ts";
import { type FakeKafka, fakeKafka } from "../../support/fakes/fakeKafka.ts";
import { projectPath } from "../../support/paths.ts";

const BROKER = "127.0.0.1:1";

/** These texts are literals, so that they stay the same when the functions that render such files change. */
const RELEASED_FILES = {
  "topics/orders": "partitions=6\nreplication.factor=3\nmin.insync.replicas=2\nretention.ms=604800000\n",
  "broker-config.json": '{\n  "num.io.threads": "16"\n}\n',
  "users/shop": 'allow Read on topic "orders" from "*"\nquota consumer_byte_rate 1048576\nlogin shop\n',
  "passwords/shop": "a-password",
  "spec.json": JSON.stringify({
    mode: "zookeeper",
    brokers: 3,
    controllers: [],
    services: [],
    criticalTopics: [{ name: "orders", replicationFactor: 3, minInSyncReplicas: 2 }],
    roundTripTopic: "_kafka-platform-verify",
  }),
};

describe("the agent's legacy flags", () => {
  let folder: string;
  let commands: AnyAgentCommand[];
  const path = (name: string): string => join(folder, name);
  before(async () => {
    commands = await loadAgentCommands();
    folder = mkdtempSync(join(tmpdir(), "legacy-flags-"));
    for (const [name, text] of Object.entries(RELEASED_FILES)) {
      mkdirSync(dirname(path(name)), { recursive: true });
      writeFileSync(path(name), text);
    }
  });
  after(() => {
    rmSync(folder, { recursive: true });
  });

  /** Runs the command line, with `wrap` in place of each command's `run`. */
  async function runCli(
    args: readonly string[],
    wrap: (command: AnyAgentCommand) => AnyAgentCommand["run"],
    env: NodeJS.ProcessEnv = {},
  ) {
    let output = "";
    const stream = { write: (text: string) => (output += text) };
    const code = await runAgentCli(
      [...args, "--termination-log", path("log")],
      { KAFKA_BROKERS: BROKER, ...env },
      { out: stream, err: stream },
      withLegacyFlags(commands.map((command) => ({ ...command, run: wrap(command) }))),
    );
    return { code, output };
  }

  const runAgainst = (kafka: FakeKafka, ...args: string[]) =>
    runCli(args, ({ run }) => (input, context, flags) => {
      const options = { brokers: context.brokers, security: { protocol: "PLAINTEXT" } } as const;
      return run(input, { ...context, connected: (body) => body(kafka.cluster, options) }, flags);
    });

  /** Returns the input that the command receives, without the fields that are undefined. */
  async function translate(args: string, env?: NodeJS.ProcessEnv): Promise<unknown> {
    let received = "";
    const record: AnyAgentCommand["run"] = (input, { clusterId, timeout }, flags) => {
      const { roundTrip, records } = flags as Record<string, unknown>;
      received = JSON.stringify({ input, clusterId, timeout, roundTrip, records });
      return Promise.resolve(0);
    };
    const { code, output } = await runCli(args.split(" "), () => record, env);
    assert.equal(code, 0, output);
    return JSON.parse(received);
  }

  it("reconcile reports drift, applies topics, broker configuration and users, and verify confirms it", async () => {
    const kafka = fakeKafka();
    const topics = ["--topics", path("topics")];
    const reconcile = ["reconcile", ...topics, "--broker-config", path("broker-config.json")];
    const verify = ["verify", "--spec", path("spec.json"), ...topics];
    assert.equal((await runAgainst(kafka, ...reconcile, "--check")).code, 2);
    assert.equal(kafka.topics.size, 0);

    const users = ["--users", path("users"), "--passwords", path("passwords")];
    const applied = await runAgainst(kafka, ...reconcile, ...users, "--no-wait");
    assert.equal(applied.code, 0, applied.output);
    assert.deepEqual(kafka.topics.get("orders"), {
      partitions: 6,
      replicationFactor: 3,
      config: { "min.insync.replicas": "2", "retention.ms": "604800000" },
    });
    assert.equal(kafka.brokerConfig.get("num.io.threads"), "16");
    assert.deepEqual([[...kafka.credentials.keys()], kafka.acls.length, kafka.quotas.length], [["shop"], 1, 1]);

    assert.equal((await runAgainst(kafka, ...reconcile, "--check")).code, 0);

    // The in-memory broker stores no records, so make the transaction check fail at once instead of retrying.
    kafka.before = (call) => {
      if (call === "CreateTopics") throw new Error("no records here");
    };
    const { output } = await runAgainst(kafka, ...verify);
    assert.match(output, /^ok {4}topics as declared: 1\/1/m);
    assert.match(output, /^ok {4}critical topics replicated: orders/m);
    assert.deepEqual(output.match(/^FAIL +[^:]+/gm), ["FAIL  a transaction written and read back"]);
  });

  it("reconcile leaves a cluster with another id unchanged", async () => {
    const kafka = fakeKafka();
    const { code, output } = await runAgainst(kafka, "reconcile", "--topics", path("topics"), "--cluster-id", "other");
    assert.notEqual(code, 0);
    assert.match(output, /other/);
    assert.equal(kafka.topics.size, 0);
  });

  it("have their released defaults", async () => {
    const defaults = { topics: "t", endOfCompaction: false, check: false, unattended: false, wait: true };
    assert.deepEqual(await translate("reconcile --topics t", { CLUSTER_ID: "id" }), {
      input: defaults,
      timeout: 300_000,
    });
    for (const throttle of ["", " --throttle unlimited"]) {
      const saslEndpoint = { brokers: BROKER, clientConfig: "c" };
      assert.deepEqual(
        await translate(`reconcile --topics=t --copies 3 --users u --passwords p --client-config c${throttle}`),
        {
          input: {
            ...defaults,
            replication: { internal: 3, throttle: null, room: true },
            users: { files: "u", passwords: "p", kept: [], owned: [], saslEndpoint },
          },
          timeout: 300_000,
        },
      );
    }
    assert.deepEqual(await translate("verify --spec s"), { input: { spec: "s" }, timeout: 60_000, records: 10 });
  });

  it("are all translated", async () => {
    const reconcile = [
      "reconcile --topics t --cluster-id id --broker-config b --metadata-version 4.3-IV0 --users u --passwords p",
      "--kept admin,team: --owned oidc:, --login-brokers a:1,b:2 --login-config l --copies 2 --throttle 50Mi",
      "--no-room --end-compaction --check --unattended --no-wait --timeout 5s --json",
    ];
    assert.deepEqual(await translate(reconcile.join(" ")), {
      input: {
        topics: "t",
        brokerConfig: "b",
        metadataVersion: "4.3-IV0",
        users: {
          files: "u",
          passwords: "p",
          kept: ["admin", "team:"],
          owned: ["oidc:"],
          saslEndpoint: { brokers: "a:1,b:2", clientConfig: "l" },
        },
        replication: { internal: 2, throttle: 50 * 2 ** 20, room: false },
        endOfCompaction: true,
        check: true,
        unattended: true,
        wait: false,
      },
      clusterId: "id",
      timeout: 5000,
    });
    assert.deepEqual(await translate("verify --spec s --topics t --round-trip r --records 3"), {
      input: { spec: "s", topics: "t" },
      timeout: 60_000,
      roundTrip: "r",
      records: 3,
    });
  });

  it("do not change the JSON form", async () => {
    assert.deepEqual(await translate('reconcile {"topics":"t","check":true}', { CLUSTER_ID: "id" }), {
      input: { topics: "t", check: true },
      clusterId: "id",
      timeout: 300_000,
    });
    assert.deepEqual(await translate('verify {"spec":"s"} --records 3'), {
      input: { spec: "s" },
      timeout: 60_000,
      records: 3,
    });
  });

  for (const [args, message] of [
    ["reconcile --check", /required option '--topics <folder>' not specified/],
    ["verify --topics t", /required option '--spec <file>' not specified/],
    ['reconcile {"topics":"t"} --check', /'--check' cannot be used with a JSON input/],
    ['reconcile {"topics":"t"} --no-wait', /'--no-wait' cannot be used with a JSON input/],
    ["reconcile --topics t --users u", /--users requires --passwords/],
    ["reconcile --topics t --throttle fast", /such as 50Mi, or unlimited/],
    ["reconcile --topics t --metadata-version 9", /expected one of .*4\.3-IV0/],
    ["reconcile --topics t --copies 0", /integer of at least 1/],
    ["reconcile --topics t --login-brokers kafka", /expected host:port/],
  ] as const) {
    it(`exit with 64 before any request for: ${args}`, async () => {
      const kafka = fakeKafka();
      const { code, output } = await runAgainst(kafka, ...args.split(" "));
      assert.match(output, message);
      assert.deepEqual([code, kafka.calls], [64, []]);
    });
  }

  it("are accepted by agent/main.ts", () => {
    const args = ["verify", "--spec", path("missing.json"), "--brokers", BROKER, "--termination-log", path("log")];
    const { status, stdout, stderr } = spawnSync(process.execPath, [projectPath("agent/main.ts"), ...args], {
      encoding: "utf8",
    });
    assert.match(stdout + stderr, /ENOENT.*missing\.json/);
    assert.equal(status, 64);
  });
});
