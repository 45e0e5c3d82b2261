/**
 * Migrates a cluster from ZooKeeper to KRaft on real pods, with one deployment per phase, while clients write and read. The cluster is
 * rolled back once and then migrated completely. With SCRAM over TLS, its certificates, passwords and ACLs must survive the migration.
 */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { CancelledError, DataLossError, type UpOptions } from "../../deploy/index.ts";
import type { MigrationPhase } from "../../kafka/coordination.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { topicFacts, untilInSync, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { type RunningLoad, startLoad } from "../support/clients/load.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { AUTH_MODES, listAclsAndCredentials } from "../support/settings/authModes.ts";
import { SHORT_LIVED_JVM_OPTIONS } from "../support/settings/jvmOptions.ts";
import { SELFMONITOR_TOPIC_NAMES, selfMonitorTopics } from "../support/settings/selfMonitor.ts";

const small = (memory: string) => ({ requests: { cpu: "50m", memory }, limits: { memory } });
/**
 * Returns a small version of SelfMonitor's staging settings.
 * @param voters the number of ZooKeeper servers, and of controllers
 */
const baseSettings = (voters: number): SettingsInput => ({
  environment: "staging",
  deletionProtection: true,
  monitoring: { enabled: false },
  kafka: { version: "3.9.2" },
  zookeeper: { replicas: voters, heap: "96m", resources: small("288Mi"), storage: { data: "1Gi" } },
  controllers: {
    mode: "dedicated",
    replicas: voters,
    heap: "128m",
    jvmOptions: SHORT_LIVED_JVM_OPTIONS,
    resources: small("448Mi"),
    storage: { data: "1Gi" },
  },
});
const inPhase = (phase: MigrationPhase): SettingsInput => ({ coordination: { mode: "zookeeper", phase } });
const DONE: SettingsInput = { coordination: { mode: "kraft" } };

const TOPIC = "user.events";
const HOUR = 3_600_000;

for (const mode of AUTH_MODES)
  describe(`the migration from ZooKeeper to KRaft under load ${mode.title}`, function () {
    this.timeout(HOUR);
    // Only one mode has three voters like production, because their rolling restarts are slow.
    const voters = mode.suffix === "" ? 3 : 1;
    let platform: PlatformUnderTest;
    let load: RunningLoad;
    let admin: KafkaTestClient;

    before(async () => {
      platform = await PlatformUnderTest.open(
        "migration",
        deepMergeSettings(baseSettings(voters), mode.settings(TOPIC)),
      );
      await platform.up(inPhase("zookeeper"));
      admin = await mode.admin(platform);
    });
    after(() => platform.close());
    beforeEach(async () => {
      load = await startLoad({
        ...(await mode.app(platform)),
        topic: TOPIC,
        ratePerSecond: 60,
        maxSeconds: HOUR / 1000,
      });
      await load.more(200);
    });
    afterEach(() => load.stop());

    const deploy = async (settings: SettingsInput, options: UpOptions = {}): Promise<void> => {
      await platform.up(settings, options);
      await untilInSync(admin, SELFMONITOR_TOPIC_NAMES);
      await load.more(100, 120);
    };
    /** Deploys a phase that deletes a StatefulSet, which the library refuses unless data loss is allowed. */
    const deployWithDeletion = async (settings: SettingsInput): Promise<void> => {
      await assert.rejects(platform.up(settings), DataLossError);
      await deploy(settings, { dataLoss: "allow" });
    };
    const uids = async (app: string) => (await platform.pods.list(app)).map(({ metadata }) => metadata?.uid);
    /**
     * Sends the request to the controller, as Kafka's own client does. Other brokers would forward it, and Kafka 3.9 can
     * lose its forwarding thread during a rollback. See "Roll back" in docs/guides/zookeeper-to-kraft.md.
     */
    const createTopic = async (name: string) => {
      const { brokers, controllerId } = await withAdmin(admin, (client) => client.metadata({ topics: [] }));
      const controller = brokers.get(controllerId);
      assert.ok(controller, "the cluster has no controller");
      await withAdmin({ ...admin, brokers: [`${controller.host}:${controller.port}`] }, (client) =>
        client.createTopics({ topics: [name], partitions: 2, replicas: 3 }),
      );
    };

    it("R-CRD-31 refuses to skip a phase, and changes nothing", async () => {
      const before = await uids("kafka");
      await assert.rejects(platform.up(inPhase("brokers-kraft")), /coordination-jump/);
      await assert.rejects(platform.up(DONE), /coordination-jump/);
      assert.deepEqual(await uids("kafka"), before);
      assert.deepEqual(await uids("kafka-controller"), []);
    });

    /** Whether the newest migration Job has succeeded and its log matches the pattern. */
    const jobLogged = async (pattern: RegExp): Promise<boolean> => {
      const { succeeded, log } = await platform.pods.jobLog("kafka-migration");
      return succeeded && pattern.test(log);
    };
    /** Starts to deploy a phase, and interrupts the deployment as soon as `reached` returns true. */
    const interrupt = async (
      phase: MigrationPhase,
      description: string,
      reached: () => Promise<boolean>,
    ): Promise<void> => {
      const stop = new AbortController();
      const interrupted = assert.rejects(platform.up(inPhase(phase), { signal: stop.signal }), CancelledError);
      await pollUntil(description, 600, reached);
      stop.abort();
      await interrupted;
    };

    it("R-CRD-31 R-PRG-15 a deployment that was interrupted after the metadata was copied can be resumed, but not simply undone", async () => {
      await deploy(inPhase("controllers"));
      await interrupt("dual-write", "the metadata is copied", () => jobLogged(/metadata is copied/));
      const before = await uids("kafka");
      for (const phase of ["controllers", "zookeeper"] as const) {
        await assert.rejects(
          platform.up(inPhase(phase), { dataLoss: "allow" }),
          /a KRaft quorum already controls the brokers/,
        );
      }
      assert.deepEqual(await uids("kafka"), before, "no broker was restarted");
      assert.equal((await uids("kafka-controller")).length, voters);
      await deploy(inPhase("dual-write"));
      assert.ok(await jobLogged(/metadata is copied/));
      assertIntactDelivery(
        await load.stop(),
        300,
        `The migration to KRaft is interrupted after the metadata is copied, and resumed${mode.suffix}`,
      );
    });

    it("R-CRD-33 rolls back from the last reversible phase without lost or duplicate records, although the rollback is interrupted twice", async () => {
      await createTopic("made.in.dual-write");
      await deploy(inPhase("brokers-kraft"));
      await createTopic("made.on.kraft");
      await assert.rejects(platform.up(inPhase("rollback")), /coordination-jump/);
      await deploy(inPhase("dual-write"));
      const brokerIsController = /broker \d is the controller/;
      await interrupt("rollback", "the quorum is stopped", async () => (await uids("kafka-controller")).length === 0);
      assert.equal(
        await jobLogged(brokerIsController),
        false,
        "the deployment was interrupted before a broker became the controller",
      );
      await interrupt("rollback", "a broker is the controller", () => jobLogged(brokerIsController));
      await createTopic("made.after.half.a.return");
      await deploy(inPhase("rollback"));
      assert.ok(await jobLogged(brokerIsController));
      await deployWithDeletion(inPhase("zookeeper"));
      assert.deepEqual(await uids("kafka-controller"), []);
      await createTopic("made.after.the.return");
      const names = ["in.dual-write", "on.kraft", "after.half.a.return", "after.the.return"];
      const created = await topicFacts(
        admin,
        names.map((name) => `made.${name}`),
      );
      assert.deepEqual(
        Object.values(created).map(({ partitions }) => partitions),
        names.map(() => 2),
        "the topics that were created during the migration still exist",
      );
      assertIntactDelivery(await load.stop(), 900, `The migration to KRaft is rolled back${mode.suffix}`);
    });

    it("R-CRD-30 R-CRD-31 migrates completely and removes ZooKeeper, without lost or duplicate records", async () => {
      const access = await listAclsAndCredentials(platform, mode);
      await deploy(inPhase("controllers"));
      await deploy(inPhase("dual-write"));
      await deploy(inPhase("brokers-kraft"));
      await deploy(inPhase("kraft"));
      const before = await uids("kafka");
      await deployWithDeletion(DONE);
      assert.deepEqual(await uids("kafka"), before, "the last step restarts no broker");
      // The last ZooKeeper servers stop slowly, because they wait for a majority that never returns.
      await pollUntil("ZooKeeper is gone", 60, async () => (await uids("zookeeper")).length === 0);
      assert.deepEqual(await topicFacts(admin, SELFMONITOR_TOPIC_NAMES), selfMonitorTopics(3));
      assert.deepEqual(await listAclsAndCredentials(platform, mode), access, "the ACLs and credentials were migrated");
      await createTopic("made.without.zookeeper");
      assert.equal((await platform.pods.jobLog("kafka-verify")).succeeded, true);
      assertIntactDelivery(await load.stop(), 900, `A cluster migrates from ZooKeeper to KRaft${mode.suffix}`);
    });

    it("R-CRD-33 refuses to return to an earlier phase after the migration", async () => {
      await assert.rejects(platform.up(inPhase("kraft")), /coordination-jump/);
      await assert.rejects(platform.up(inPhase("rollback")), /coordination-jump/);
    });
  });
