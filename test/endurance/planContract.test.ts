/** Changes topics by hand on a real broker, and checks that a deployment destroys only what its plan listed. */
import assert from "node:assert/strict";
import { BatchV1Api } from "@kubernetes/client-node";
import type { SettingsInput } from "../../components/schema.ts";
import { losses, RefusedByRuleError } from "../../deploy/index.ts";
import { setTopicConfig, topicFacts, topicNames, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";

const DAY_MS = 86_400_000;
const topics = (items: object): SettingsInput => ({ topics: { items: { ...items } } });

describe("a plan as a contract", function () {
  this.timeout(600_000);
  let platform: PlatformUnderTest;

  const keepDays = (topic: string, days: number) =>
    setTopicConfig(platform.client, topic, "retention.ms", String(days * DAY_MS));
  const keptDays = async (topic: string) =>
    Number((await topicFacts(platform.client, [topic]))[topic]?.config["retention.ms"]) / DAY_MS;
  const exists = async (topic: string) => (await topicNames(platform.client)).includes(topic);
  const create = (topic: string) =>
    withAdmin(platform.client, (admin) => admin.createTopics({ topics: [topic], partitions: 1, replicas: 1 }));

  before(async () => {
    platform = await PlatformUnderTest.open("plan-contract", {
      preset: "none",
      kafka: { replicas: 1, diskGuard: null },
      controllers: { mode: "combined" },
      ...topics({
        audit: { retention: "1d" },
        orders: { retention: "7d" },
        scratch: {},
        refunds: {},
        drafts: {},
        "auth.token": {},
      }),
    });
    await platform.up();
  });
  after(() => platform.close());

  it("keeps a retention that was raised by hand when another topic changes, until its loss is approved", async () => {
    await keepDays("audit", 30);
    platform.keep(topics({ scratch: { partitions: 2 } }));
    const plan = await platform.preview();
    await platform.up({}, { plan, dataLoss: "allow" });
    assert.equal(await keptDays("audit"), 30);
    assert.deepEqual(losses(plan).lostData, []);
    const warnings = plan.warnings.map(({ text }) => text).join("\n");
    const [, entry = ""] =
      /audit: retention\.ms: Kafka has 30d, the stack file says 1d\..* add "(.*)" to allowDataLoss/.exec(warnings) ??
      assert.fail(warnings);
    assert.deepEqual(losses(await platform.up({ allowDataLoss: [entry] }, { dataLoss: "allow" })).lostData, [entry]);
    assert.equal(await keptDays("audit"), 1);
  });

  it("lowers a retention only from the value that the plan showed", async () => {
    platform.keep(topics({ orders: { retention: "2d" } }));
    const outdated = await platform.preview();
    await keepDays("orders", 30);
    await assert.rejects(
      platform.up({}, { approved: outdated.fingerprint ?? "" }),
      (error) => error instanceof RefusedByRuleError && error.problems[0]?.found === "retention.ms 30d in Kafka",
    );
    assert.equal(await keptDays("orders"), 30);
    const plan = await platform.preview();
    assert.deepEqual(losses(plan).lostData, ["orders: retention.ms 30d → 2d: older records are deleted"]);
    await platform.up({}, { approved: plan.fingerprint ?? "" });
    assert.equal(await keptDays("orders"), 2);
    assert.ok((await platform.preview()).isUpToDate);
  });

  it("needs --allow-data-loss to delete a topic, whatever the variables contain and the topic is called", async () => {
    platform.configure(topics({ "auth.token": { state: "absent" } }));
    const words = ["This", "deployment", "deletes", "data", "auth.token", "deleted", "records", "losses", "line"];
    const env = {
      ...Object.fromEntries(words.map((word, index) => [`SERVICE_${index}_PASSWORD`, word])),
      PULL_SECRET_NAME: "data",
      REGISTRY_TOKEN_USER: "deploy",
    };
    const refused = await platform.stack.runWithEnv(env, "up", "--yes");
    assert.equal(refused.code, 8, refused.output);
    assert.match(refused.output, /^Data that is lost:\n {2}auth\.token: deleted, with all its records$/m);
    assert.ok(await exists("auth.token"));

    const allowed = await platform.stack.runWithEnv(env, "up", "--yes", "--allow-data-loss");
    assert.equal(allowed.code, 0, allowed.output);
    assert.ok(!(await exists("auth.token")));
    platform.keep(topics({ "auth.token": { state: "absent" } }));
  });

  it("keeps a retention that another deployment raises while up waits for its answer", async () => {
    platform.configure(topics({ invoices: {} }));
    platform.keep(topics({ audit: { retention: "30d" } }));
    const duringQuestion = () => platform.up({}, { dataLoss: "allow" });
    const { code, output } = await platform.stack.runOnTerminal({ answer: "y", duringQuestion }, "up");
    assert.equal(code, 11, output);
    assert.deepEqual([await keptDays("audit"), await exists("invoices")], [30, false]);
  });

  it("keeps a topic that replaced the topic of the plan", async () => {
    platform.keep(topics({ drafts: { state: "absent" } }));
    const plan = await platform.preview();
    await withAdmin(platform.client, (admin) => admin.deleteTopics({ topics: ["drafts"] }));
    await create("drafts");
    await platform.up({}, { plan, dataLoss: "allow" });
    assert.ok(await exists("drafts"));
  });

  it("lowers the brokers' default together with the topics that inherit it", async () => {
    platform.keep({ kafka: { retention: "3d", retentionBytes: "100Mi" } });
    await platform.up({}, { dataLoss: "allow" });
    const { config } = (await topicFacts(platform.client, ["scratch"]))["scratch"] ?? assert.fail();
    assert.equal(config["retention.ms"], String(3 * DAY_MS));
    const defaults = await platform.stack.command("tool", "kafka-configs.sh", "--describe", "--broker-defaults");
    assert.match(defaults, /log\.retention\.bytes=104857600 .*log\.retention\.ms=259200000 /s);
  });

  it("deletes a topic of an unattended stack only with an approval, and only once", async () => {
    platform.keep({ unattended: true, deletionProtection: true, ...topics({ refunds: { state: "absent" } }) });
    // With `dataLoss: "allow"` the library runs no preview, like `pulumi up --yes --skip-preview`.
    await assert.rejects(platform.up({}, { dataLoss: "allow" }), /data-loss-unapproved/);
    assert.ok(await exists("refunds"));
    platform.keep({ allowDataLoss: ["refunds: deleted, with all its records"] });
    await platform.up({}, { dataLoss: "allow" });
    assert.ok(!(await exists("refunds")));

    await create("refunds");
    const { kubeconfig, namespace } = platform.stack;
    const batch = kubeconfig.makeApiClient(BatchV1Api);
    const names = (await batch.listNamespacedJob({ namespace })).items.map(({ metadata }) => metadata?.name ?? "");
    const name = names.find((job) => job.startsWith("kafka-topics-init")) ?? assert.fail(names.join());
    await batch.deleteNamespacedJob({ namespace, name, propagationPolicy: "Background" });
    const { steps } = await platform.up({}, { dataLoss: "allow", refresh: true });
    assert.ok(steps.some(({ op, name }) => op === "create" && name === "topics-reconcile"));
    assert.ok(await exists("refunds"));
  });

  it("ends a failed deployment with the losses that have and have not happened", async () => {
    const deletion = "scratch: deleted, with all its records";
    const retention = "orders: retention.ms 2d → 1d: older records are deleted";
    platform.keep({
      allowDataLoss: [deletion, retention],
      ...topics({ scratch: { state: "absent" }, orders: { retention: "1d" } }),
    });
    const plan = await platform.preview();
    // The reconcile Job fails because of the first change, so only Kafka shows that the topic is gone.
    await keepDays("orders", 30);
    await withAdmin(platform.client, (admin) => admin.deleteTopics({ topics: ["scratch"] }));
    await assert.rejects(platform.up({}, { plan, dataLoss: "allow" }), ({ message }: Error) => {
      assert.deepEqual(message.trimEnd().split("\n").slice(-3), [
        "Planned losses of data:",
        `  done:     ${deletion}`,
        `  not done: ${retention}`,
      ]);
      return true;
    });
    assert.equal(await keptDays("orders"), 30);
  });
});
