/** Upgrades Kafka from 3.9 to 4.x under load. The binaries are upgraded first, and the metadata version afterwards. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { CancelledError } from "../../deploy/index.ts";
import { defaultKafkaVersion, findKafkaVersionInfo } from "../../kafka/versions.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { topicFacts, untilInSync } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { kafkaTool } from "../support/cluster/kafkaTool.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { AUTH_MODES, listAclsAndCredentials } from "../support/settings/authModes.ts";
import { SELFMONITOR_STAGING, SELFMONITOR_TOPIC_NAMES, selfMonitorTopics } from "../support/settings/selfMonitor.ts";

const OLD = { kafka: { version: "3.9.2" } } as const;
const OLD_METADATA = "3.9-IV0";
const NEW = defaultKafkaVersion("kraft");
const DOWNGRADED: SettingsInput = { kafka: { ...OLD.kafka, metadataVersion: OLD_METADATA } };
const NEW_BINARIES: SettingsInput = { kafka: { version: NEW, metadataVersion: OLD_METADATA } };

const TOPIC = "user.events";

for (const mode of AUTH_MODES)
  describe(`an upgrade from Kafka 3.9 to 4.x ${mode.title}`, function () {
    this.timeout(1_200_000);
    let platform: PlatformUnderTest;
    let admin: KafkaTestClient;
    let aclsAndCredentials: string[];
    const start = async () => startLoad({ ...(await mode.app(platform)), topic: TOPIC });

    before(async () => {
      platform = await PlatformUnderTest.open("upgrade", deepMergeSettings(SELFMONITOR_STAGING, mode.settings(TOPIC)));
      await platform.up(OLD);
      admin = await mode.admin(platform);
      await untilInSync(admin, SELFMONITOR_TOPIC_NAMES);
      aclsAndCredentials = await listAclsAndCredentials(platform, mode);
    });
    after(() => platform.close());

    const uids = async (app: string) => (await platform.pods.list(app)).map(({ metadata }) => metadata?.uid);
    const finalised = async () => {
      const features = await kafkaTool(platform, "kafka-features.sh", "describe");
      return /metadata\.version.*FinalizedVersionLevel: (\S+)/.exec(features)?.[1];
    };

    it("R-OPS-17 refuses to upgrade the release and the metadata version together, and changes nothing", async () => {
      const before = await uids("kafka");
      await assert.rejects(platform.up({ kafka: { version: NEW } }), /upgrade-in-one-step/);
      assert.deepEqual(await uids("kafka"), before);
      assert.equal(await finalised(), OLD_METADATA);
    });

    it("R-OPS-17 R-VAL-21 restarts the Kafka nodes on the new release one at a time, and loses no records", async () => {
      const load = await start();
      await load.more(300);
      const before = [...(await uids("kafka-controller")), ...(await uids("kafka"))];
      await platform.up(NEW_BINARIES);
      const after = [...(await uids("kafka-controller")), ...(await uids("kafka"))];
      assert.equal(after.length, 6);
      assert.deepEqual(
        after.filter((uid) => before.includes(uid)),
        [],
        "these Kafka nodes were not replaced",
      );
      await untilInSync(admin, SELFMONITOR_TOPIC_NAMES);
      await load.more(300);
      assertIntactDelivery(await load.stop(), 900, `Kafka is upgraded from 3.9 to 4.x${mode.suffix}`);
      for (const pod of await platform.pods.list("kafka")) {
        const image = pod.spec?.containers[0]?.image ?? "";
        assert.ok(image.endsWith(`:${NEW}`), image);
      }
      assert.match(
        await kafkaTool(platform, "kafka-topics.sh", "--version"),
        new RegExp(`^${NEW.replaceAll(".", "\\.")}`, "m"),
      );
      assert.equal(await finalised(), OLD_METADATA, "a downgrade must still be possible");
      assert.deepEqual(await topicFacts(admin, SELFMONITOR_TOPIC_NAMES), selfMonitorTopics(3));
    });

    it("R-OPS-17 downgrades while the metadata version allows it, upgrades again, and loses no records", async () => {
      const load = await start();
      await load.more(300);
      await platform.up(DOWNGRADED);
      await untilInSync(admin, SELFMONITOR_TOPIC_NAMES);
      await platform.up(NEW_BINARIES);
      await untilInSync(admin, SELFMONITOR_TOPIC_NAMES);
      await load.more(300);
      assertIntactDelivery(
        await load.stop(),
        900,
        `Kafka is downgraded from 4.x to 3.9 and upgraded again${mode.suffix}`,
      );
    });

    it("R-OPS-17 raises the metadata version in a separate deployment without a restart, which cannot be reverted after an interruption", async () => {
      const load = await start();
      await load.more(300);
      const before = await uids("kafka");
      const stop = new AbortController();
      const interrupted = assert.rejects(
        platform.up({ kafka: { version: NEW } }, { signal: stop.signal }),
        CancelledError,
      );
      await pollUntil("the metadata version is raised", 240, async () => {
        const { succeeded, log } = await platform.pods.jobLog("kafka-topics-init");
        return succeeded && log.includes("metadata.version");
      });
      stop.abort();
      await interrupted;
      // The last finished deployment still allows the downgrade, so only the preflight Job can refuse it.
      await assert.rejects(
        platform.up(DOWNGRADED),
        /finalised metadata version \S+, but the requested Kafka release supports at most 3\.9-IV0/,
      );
      await platform.up({ kafka: { version: NEW } });
      assert.deepEqual(await uids("kafka"), before);
      assert.equal(await finalised(), findKafkaVersionInfo(NEW)?.metadataVersion);
      await load.more(300);
      assertIntactDelivery(await load.stop(), 600, `The metadata version is raised after the upgrade${mode.suffix}`);
      assert.equal((await platform.pods.jobLog("kafka-verify")).succeeded, true);
      assert.deepEqual(await listAclsAndCredentials(platform, mode), aclsAndCredentials, "ACLs or credentials changed");
    });

    it("R-OPS-17 refuses a downgrade after the metadata version was raised", async () => {
      await assert.rejects(platform.up(DOWNGRADED), /kafka-downgraded/);
    });
  });
