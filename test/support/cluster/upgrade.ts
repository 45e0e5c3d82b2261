/** Upgrades Kafka under load. The binaries are upgraded first, and the metadata version afterwards. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import { CancelledError } from "../../../deploy/index.ts";
import { KAFKA_VERSION_LINES, requireKafkaVersionInfo } from "../../../kafka/versions.ts";
import { ensureEmbeddedCluster } from "../../../local/index.ts";
import { EMBEDDED_IMAGE_NAMES } from "../../../local/versions.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import type { EventName } from "../../../tools/docs/reliabilityEvents.ts";
import { assertIntactDelivery } from "../clients/deliveryCheck.ts";
import { topicFacts, untilInSync } from "../clients/kafkaAdmin.ts";
import { startLoad } from "../clients/load.ts";
import type { KafkaTestClient } from "../clients/topicReader.ts";
import { type AuthMode, listAclsAndCredentials } from "../settings/authModes.ts";
import { SELFMONITOR_STAGING, SELFMONITOR_TOPIC_NAMES, selfMonitorTopics } from "../settings/selfMonitor.ts";
import { kafkaTool } from "./kafkaTool.ts";
import { pollUntil } from "./kube.ts";
import { PlatformUnderTest } from "./platformUnderTest.ts";

export const NEWEST_KAFKA_VERSION = requireKafkaVersionInfo(`${KAFKA_VERSION_LINES.at(-1)}.0`).newest;

const TOPIC = "user.events";

/** @param newLine how the titles and test/reliability.md refer to the new release */
export function describeUpgrade(oldVersion: string, newVersion: string, newLine: string, mode: AuthMode): void {
  const { line: oldLine, metadataVersion: oldMetadata } = requireKafkaVersionInfo(oldVersion);
  const downgraded: SettingsInput = { kafka: { version: oldVersion, metadataVersion: oldMetadata } };
  const newBinaries: SettingsInput = { kafka: { version: newVersion, metadataVersion: oldMetadata } };
  // test/reliability.md lists only the upgrade from 3.9.
  const event = (name: string): EventName | undefined =>
    oldLine === "3.9" ? ((name + mode.suffix) as EventName) : undefined;

  describe(`an upgrade from Kafka ${oldLine} to ${newLine} ${mode.title}`, function () {
    this.timeout(1_200_000);
    let platform: PlatformUnderTest;
    let admin: KafkaTestClient;
    let aclsAndCredentials: string[];
    const start = async () => startLoad({ ...(await mode.app(platform)), topic: TOPIC });

    before(async () => {
      // The cluster has only the images of the default releases.
      await ensureEmbeddedCluster({ needs: { images: [EMBEDDED_IMAGE_NAMES.kafka(newVersion)], certManager: true } });
      platform = await PlatformUnderTest.open("upgrade", deepMergeSettings(SELFMONITOR_STAGING, mode.settings(TOPIC)));
      await platform.up({ kafka: { version: oldVersion } });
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
      await assert.rejects(platform.up({ kafka: { version: newVersion } }), /upgrade-in-one-step/);
      assert.deepEqual(await uids("kafka"), before);
      assert.equal(await finalised(), oldMetadata);
    });

    it("R-OPS-17 R-VAL-21 restarts the Kafka nodes on the new release one at a time, and loses no records", async () => {
      const load = await start();
      await load.more(300);
      const before = [...(await uids("kafka-controller")), ...(await uids("kafka"))];
      await platform.up(newBinaries);
      const after = [...(await uids("kafka-controller")), ...(await uids("kafka"))];
      assert.equal(after.length, 6);
      assert.deepEqual(
        after.filter((uid) => before.includes(uid)),
        [],
        "these Kafka nodes were not replaced",
      );
      await untilInSync(admin, SELFMONITOR_TOPIC_NAMES);
      await load.more(300);
      assertIntactDelivery(await load.stop(), 900, event(`Kafka is upgraded from ${oldLine} to ${newLine}`));
      for (const pod of await platform.pods.list("kafka")) {
        const image = pod.spec?.containers[0]?.image ?? "";
        assert.ok(image.endsWith(`:${newVersion}`), image);
      }
      assert.match(
        await kafkaTool(platform, "kafka-topics.sh", "--version"),
        new RegExp(`^${newVersion.replaceAll(".", "\\.")}`, "m"),
      );
      assert.equal(await finalised(), oldMetadata, "a downgrade must still be possible");
      assert.deepEqual(await topicFacts(admin, SELFMONITOR_TOPIC_NAMES), selfMonitorTopics(3));
    });

    it("R-OPS-17 downgrades while the metadata version allows it, upgrades again, and loses no records", async () => {
      const load = await start();
      await load.more(300);
      await platform.up(downgraded);
      await untilInSync(admin, SELFMONITOR_TOPIC_NAMES);
      await platform.up(newBinaries);
      await untilInSync(admin, SELFMONITOR_TOPIC_NAMES);
      await load.more(300);
      assertIntactDelivery(
        await load.stop(),
        900,
        event(`Kafka is downgraded from ${newLine} to ${oldLine} and upgraded again`),
      );
    });

    it("R-OPS-17 raises the metadata version in a separate deployment without a restart, which cannot be reverted after an interruption", async () => {
      const load = await start();
      await load.more(300);
      const before = await uids("kafka");
      const stop = new AbortController();
      const interrupted = assert.rejects(
        platform.up({ kafka: { version: newVersion } }, { signal: stop.signal }),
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
        platform.up(downgraded),
        new RegExp(`finalised metadata version \\S+, but the requested Kafka release supports at most ${oldMetadata}`),
      );
      await platform.up({ kafka: { version: newVersion } });
      assert.deepEqual(await uids("kafka"), before);
      assert.equal(await finalised(), requireKafkaVersionInfo(newVersion).metadataVersion);
      await load.more(300);
      assertIntactDelivery(await load.stop(), 600, event(`The metadata version is raised after the upgrade`));
      assert.equal((await platform.pods.jobLog("kafka-verify")).succeeded, true);
      assert.deepEqual(await listAclsAndCredentials(platform, mode), aclsAndCredentials, "ACLs or credentials changed");
    });

    it("R-OPS-17 refuses a downgrade after the metadata version was raised", async () => {
      await assert.rejects(platform.up(downgraded), /kafka-downgraded/);
    });
  });
}
