/**
 * The way from ZooKeeper to KRaft on real pods, an `up` a phase, with records written and read all along: one cluster goes
 * there and back again, then all the way. With logins and TLS, certificates, passwords and rights have to come along.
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
import { SELFMONITOR_TOPIC_NAMES, selfMonitorTopics } from "../support/settings/selfMonitor.ts";

const small = (memory: string) => ({ requests: { cpu: "50m", memory }, limits: { memory } });
/** SelfMonitor's staging, small. @param voters members of the ensemble, and controllers */
const base = (voters: number): SettingsInput => ({
  environment: "staging",
  deletionProtection: true,
  monitoring: { enabled: false },
  kafka: { version: "3.9.2" },
  zookeeper: { replicas: voters, heap: "96m", resources: small("288Mi"), storage: { data: "1Gi" } },
  controllers: {
    mode: "dedicated",
    replicas: voters,
    heap: "128m",
    resources: small("448Mi"),
    storage: { data: "1Gi" },
  },
});
const at = (phase: MigrationPhase): SettingsInput => ({ coordination: { mode: "zookeeper", phase } });
const DONE: SettingsInput = { coordination: { mode: "kraft" } };

const TOPIC = "user.events";
const HOUR = 3_600_000;

for (const mode of AUTH_MODES)
  describe(`the way from ZooKeeper to KRaft, under load: ${mode.title}`, function () {
    this.timeout(HOUR);
    // Three of each, as in production, in one of the modes: their rolls take their time.
    const voters = mode.suffix === "" ? 3 : 1;
    let platform: PlatformUnderTest;
    let load: RunningLoad;
    let admin: KafkaTestClient;

    before(async () => {
      platform = await PlatformUnderTest.open("migration", deepMergeSettings(base(voters), mode.settings(TOPIC)));
      await platform.up(at("zookeeper"));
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

    const go = async (settings: SettingsInput, options: UpOptions = {}): Promise<void> => {
      await platform.up(settings, options);
      await untilInSync(admin, SELFMONITOR_TOPIC_NAMES);
      await load.more(100, 120);
    };
    /** A step that takes away what is needed no more: the library asks first, as for whatever holds data. */
    const goForGood = async (settings: SettingsInput): Promise<void> => {
      await assert.rejects(platform.up(settings), DataLossError);
      await go(settings, { dataLoss: "allow" });
    };
    const uids = async (app: string) => (await platform.pods.list(app)).map(({ metadata }) => metadata?.uid);
    const makeTopic = (name: string) =>
      withAdmin(admin, (client) => client.createTopics({ topics: [name], partitions: 2, replicas: 3 }));

    it("R-CRD-31 a jump is refused before anything is touched", async () => {
      const before = await uids("kafka");
      await assert.rejects(platform.up(at("brokers-kraft")), /coordination-jump/);
      await assert.rejects(platform.up(DONE), /coordination-jump/);
      assert.deepEqual(await uids("kafka"), before);
      assert.deepEqual(await uids("kafka-controller"), []);
    });

    /** Whether the Job of the phase has said that, and is done. */
    const jobSaid = async (said: RegExp): Promise<boolean> => {
      const { succeeded, log } = await platform.pods.jobLog("kafka-migration");
      return succeeded && said.test(log);
    };
    /** An `up` that is cut short as soon as it has come that far. */
    const cutShort = async (phase: MigrationPhase, place: string, reached: () => Promise<boolean>): Promise<void> => {
      const stop = new AbortController();
      const interrupted = assert.rejects(platform.up(at(phase), { signal: stop.signal }), CancelledError);
      await pollUntil(place, 600, reached);
      stop.abort();
      await interrupted;
    };

    it("R-CRD-31 R-PRG-15 an `up` that was cut short after the copy leads on, and not back to ZooKeeper alone", async () => {
      await go(at("controllers"));
      await cutShort("dual-write", "the metadata is copied", () => jobSaid(/metadata is copied/));
      const before = await uids("kafka");
      for (const phase of ["controllers", "zookeeper"] as const) {
        await assert.rejects(
          platform.up(at(phase), { dataLoss: "allow" }),
          /a KRaft quorum already controls the brokers/,
        );
      }
      assert.deepEqual(await uids("kafka"), before, "nothing was touched");
      assert.equal((await uids("kafka-controller")).length, voters);
      await go(at("dual-write"));
      assert.ok(await jobSaid(/metadata is copied/));
      assertIntactDelivery(
        await load.stop(),
        300,
        `The migration to KRaft is interrupted after the metadata is copied, and resumed${mode.suffix}`,
      );
    });

    it("R-CRD-33 the whole way to the point of no return, and back, one step in three runs: nothing lost, nothing twice", async () => {
      await makeTopic("made.in.dual-write");
      await go(at("brokers-kraft"));
      await makeTopic("made.on.kraft");
      await assert.rejects(platform.up(at("rollback")), /coordination-jump/);
      await go(at("dual-write"));
      const led = /broker \d is the controller/;
      await cutShort("rollback", "the quorum is stopped", async () => (await uids("kafka-controller")).length === 0);
      assert.equal(await jobSaid(led), false, "cut before the brokers had a controller of their own");
      await cutShort("rollback", "a broker is the controller", () => jobSaid(led));
      await makeTopic("made.after.half.a.return");
      await go(at("rollback"));
      assert.ok(await jobSaid(led));
      await goForGood(at("zookeeper"));
      assert.deepEqual(await uids("kafka-controller"), []);
      await makeTopic("made.after.the.return");
      const names = ["in.dual-write", "on.kraft", "after.half.a.return", "after.the.return"];
      const made = await topicFacts(
        admin,
        names.map((name) => `made.${name}`),
      );
      assert.deepEqual(
        Object.values(made).map(({ partitions }) => partitions),
        names.map(() => 2),
        "what was made on the way is still there",
      );
      assertIntactDelivery(await load.stop(), 900, `The migration to KRaft is rolled back${mode.suffix}`);
    });

    it("R-CRD-30 R-CRD-31 the whole way, ZooKeeper taken away: nothing lost, nothing twice", async () => {
      const rights = await listAclsAndCredentials(platform, mode);
      await go(at("controllers"));
      await go(at("dual-write"));
      await go(at("brokers-kraft"));
      await go(at("kraft"));
      const before = await uids("kafka");
      await goForGood(DONE);
      assert.deepEqual(await uids("kafka"), before, "the last step rolls no broker");
      // The last members wait for a majority that does not come back.
      await pollUntil("ZooKeeper is gone", 60, async () => (await uids("zookeeper")).length === 0);
      assert.deepEqual(await topicFacts(admin, SELFMONITOR_TOPIC_NAMES), selfMonitorTopics(3));
      assert.deepEqual(await listAclsAndCredentials(platform, mode), rights, "rights and logins came along");
      await makeTopic("made.without.zookeeper");
      assert.equal((await platform.pods.jobLog("kafka-verify")).succeeded, true);
      assertIntactDelivery(await load.stop(), 900, `A cluster migrates from ZooKeeper to KRaft${mode.suffix}`);
    });

    it("R-CRD-33 nothing leads back from there", async () => {
      await assert.rejects(platform.up(at("kraft")), /coordination-jump/);
      await assert.rejects(platform.up(at("rollback")), /coordination-jump/);
    });
  });
