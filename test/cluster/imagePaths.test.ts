/** Checks on a real kubelet that a wrong path in an image stops the deployment before any pod restarts. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { ResourceFailedError } from "../../deploy/index.ts";
import { EMBEDDED_IMAGE_NAMES } from "../../local/versions.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { allowUntilTomorrow } from "../support/settings/overrides.ts";

/** The local cluster has both images. The first contains `cp` but no jar, and the second contains no shell. */
const { node: NODE_IMAGE, pause: PAUSE_IMAGE } = EMBEDDED_IMAGE_NAMES;

describe("a wrong path in an image", function () {
  this.timeout(600_000);
  let platform: PlatformUnderTest;
  const brokerUid = async () => (await platform.pods.get("kafka-0")).metadata?.uid;

  before(async () => {
    const resources = { requests: { cpu: "10m", memory: "32Mi" }, limits: {} };
    platform = await PlatformUnderTest.open("image-paths", {
      preset: "none",
      deletionProtection: false,
      namespace: { podSecurity: "restricted" },
      kafka: { replicas: 1, diskGuard: null },
      controllers: { mode: "combined" },
      verify: { enabled: false },
      additions: { kafka: { containers: [{ name: "idle", image: PAUSE_IMAGE, command: ["/pause"], resources }] } },
    });
    await platform.up();
  });
  after(() => platform.close());

  async function assertRefused(change: SettingsInput, ...parts: readonly string[]): Promise<void> {
    const uid = await brokerUid();
    await assert.rejects(platform.up(change), (error) => {
      assert.ok(error instanceof ResourceFailedError, String(error));
      for (const part of parts) assert.ok(error.message.includes(part), error.message);
      return true;
    });
    assert.equal(await brokerUid(), uid);
  }

  it("is not assumed for an image without a shell", async () => {
    const { log } = await platform.pods.jobLog("kafka-preflight");
    assert.deepEqual(log.match(/The paths in "[^"]+" were not checked/g), [
      `The paths in "${PAUSE_IMAGE}" were not checked`,
    ]);
  });

  it("is refused for the JMX exporter's jar, although the broker already runs that image", async () => {
    const nodes = { exporter: "jmx", jmx: { image: NODE_IMAGE, jar: "/wrong.jar" } } as const;
    await assertRefused(
      { monitoring: { enabled: true, operator: false, nodes } },
      `monitoring.nodes.jmx.image: found "${NODE_IMAGE}", expected an image that contains /wrong.jar`,
      "monitoring.nodes.jmx.jar",
    );
  });

  it("is refused for Kafka's start script", async () => {
    await assertRefused(
      {
        kafka: { image: NODE_IMAGE },
        ...allowUntilTomorrow("the image is wrong on purpose", "image-version-mismatch"),
      },
      "kafka.image: found",
      "/opt/kafka/bin/kafka-server-start.sh",
    );
  });

  it("is refused for the folder of a Connect plugin", async () => {
    const plugins = { own: { image: NODE_IMAGE, folder: "/wrong" } };
    await assertRefused({ connect: { enabled: true, replicas: 1, plugins } }, "/wrong", "connect.plugins.own.folder");
  });

  it("is refused for ksqlDB, although it has its own node selector", async function () {
    if (process.arch !== "x64") this.skip();
    await assertRefused({ ksqldb: { enabled: true } }, "ksqldb.image: found");
  });

  it("leaves nothing behind that blocks the corrected deployment", async () => {
    const uid = await brokerUid();
    await platform.up();
    assert.equal(await brokerUid(), uid);
  });
});
