/** Runs the runbooks' commands on three brokers: with SCRAM, with TLS, on ZooKeeper, and after credentials were lost. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { kafkaTool } from "../support/cluster/kafkaTool.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { itRunsRecipes, RECIPES } from "../support/pages/recipeCases.ts";
import { runRecipes } from "../support/pages/recipes.ts";
import { SELFMONITOR_STAGING, SELFMONITOR_TOPIC_NAMES } from "../support/settings/selfMonitor.ts";

const HOUR = 3_600_000;

/** Deploys a stack for the tests of a block. */
function useStack(name: string, settings: SettingsInput): () => PlatformUnderTest {
  let platform: PlatformUnderTest;
  before(async () => {
    platform = await PlatformUnderTest.open(name, { ...SELFMONITOR_STAGING, ...settings });
    await platform.up();
  });
  after(() => platform.close());
  return () => platform;
}

describe("the runbooks on a stack with TLS", function () {
  this.timeout(HOUR);
  itRunsRecipes(useStack("books-tls", { security: { mode: "scram-tls" } }), RECIPES.overTls);
});

describe("the runbooks on a stack with ZooKeeper", function () {
  this.timeout(HOUR);
  const settings: SettingsInput = { coordination: { mode: "zookeeper" }, kafka: { version: "3.9.2" } };
  itRunsRecipes(useStack("books-zk", settings), RECIPES.onZooKeeper);
});

describe("the runbooks on a stack with SCRAM", function () {
  this.timeout(HOUR);
  const platform = useStack("books-scram", { security: { mode: "scram" } });
  const admin = () => platform().login("kafka-admin", platform().stack.namespace);
  const listTopics = (client: KafkaTestClient) =>
    withAdmin({ ...client, retries: 0 } as KafkaTestClient, (adminClient) => adminClient.listTopics());
  const uids = async () => (await platform().pods.list("kafka")).map(({ metadata }) => metadata?.uid);
  const runManualSteps = async (heading: string) => {
    const results = await runRecipes("lost-secrets", heading, platform().stack.namespace, { kinds: ["by-hand"] });
    assert.ok(results.length > 0, `no commands under "${heading}"`);
    for (const { code, output } of results) assert.equal(code, 0, output);
  };

  itRunsRecipes(platform, [...RECIPES.threeBrokers, ...RECIPES.withControllers]);

  it("the command that locks a user out immediately denies both of its usernames", async () => {
    const [result] = await runRecipes("../security/authentication", "Lock a user out", platform().stack.namespace);
    assert.equal(result?.code, 0, result?.output);
    for (const name of ["partner", "partner.2"])
      assert.ok(
        result.output.includes(`principal=User:${name}, host=*, operation=ALL, permissionType=DENY`),
        result.output,
      );
  });

  it("a deleted Secret is restored with the same passwords from the state or from a pod, and no broker restarts", async () => {
    const { core } = platform().pods;
    const place = { namespace: platform().stack.namespace, name: "kafka-nodes" };
    const before = await uids();
    const { data } = await core.readNamespacedSecret(place);
    for (const restore of [
      () => platform().up({}, { refresh: true }),
      () => runManualSteps("Both a Secret and the state are gone"),
    ]) {
      await core.deleteNamespacedSecret(place);
      await restore();
      assert.deepEqual((await core.readNamespacedSecret(place)).data, data);
    }
    assert.deepEqual(await uids(), before);
  });

  it("a command in a broker's pod resets the admin's password after somebody has changed it", async () => {
    const adminLogin = await admin();
    const user = ["--entity-type", "users", "--entity-name", "kafka-admin"];
    const password = ["--add-config", "SCRAM-SHA-512=[password=x]"];
    await kafkaTool(platform(), "kafka-configs.sh", "--alter", ...user, ...password);
    await assert.rejects(listTopics(adminLogin));
    await runManualSteps("`kafka-admin` cannot authenticate");
    assert.ok((await listTopics(adminLogin)).includes(SELFMONITOR_TOPIC_NAMES[0] ?? ""));
  });
});
