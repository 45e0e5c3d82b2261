/**
 * Checks that an image that cannot be pulled stops no Kafka node, and that correcting the stack file is enough to recover from a setting
 * that makes nodes crash.
 */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { CancelledError, ResourceFailedError } from "../../deploy/index.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { assertFailsAtPod } from "../support/cluster/restarts.ts";
import { allowUntilTomorrow } from "../support/settings/overrides.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

/** The registry is a closed port on loopback. */
const MISSPELT = "127.0.0.1:1/apache/kafak:4.3.2";

const BARE: SettingsInput = {
  preset: "none",
  deletionProtection: false,
  namespace: { podSecurity: "restricted" },
  kafka: { replicas: 1, diskGuard: null },
  verify: { enabled: false },
};

/** The JVM touches its whole heap at the start, and has no room for anything else. */
const tooLittleMemory = (section: "kafka" | "controllers", heap: number): SettingsInput => ({
  [section]: {
    jvmOptions: ["-XX:+AlwaysPreTouch"],
    resources: { requests: { memory: `${heap + 1}Mi` }, limits: { memory: `${heap + 1}Mi` } },
  },
  ...allowUntilTomorrow("the crash is what is tested", "heap-over-limit"),
});

const listMessages = ({ events }: PlatformUnderTest): string[] =>
  events.flatMap((event) => (event.kind === "message" ? [event.message.text] : []));

/**
 * Deploys until the expected remedy is printed, and then interrupts the deployment as a user would. The restart Job
 * would give the pods of a new cluster three minutes.
 */
async function interruptAt(platform: PlatformUnderTest, change: SettingsInput, remedy: RegExp): Promise<void> {
  const stop = new AbortController();
  const deployment = platform.up(change, {
    signal: AbortSignal.any([stop.signal, AbortSignal.timeout(150_000)]),
    onEvent: (event) => {
      if (event.kind === "message" && remedy.test(event.message.text)) stop.abort();
    },
  });
  await assert.rejects(deployment, CancelledError);
  assert.ok(stop.signal.aborted, `the remedy was not printed:\n${listMessages(platform).slice(-20).join("\n")}`);
}

describe("recovering from a bad setting with one controller", function () {
  this.timeout(600_000);
  let platform: PlatformUnderTest;
  const uidOf = async (pod: string) => (await platform.pods.get(pod)).metadata?.uid;
  const nodes = () => Promise.all(["kafka-controller-0", "kafka-0"].map(uidOf));

  before(async () => {
    const controllers = { ...SELFMONITOR_STAGING.controllers, mode: "dedicated", replicas: 1 } as const;
    platform = await PlatformUnderTest.open("way-back", { ...BARE, controllers });
    await platform.up();
  });
  after(() => platform.close());

  it("a misspelt image stops no node, and the corrected deployment passes", async () => {
    const before = await nodes();
    await assert.rejects(platform.up({ kafka: { image: MISSPELT } }), (error) => {
      assert.ok(error instanceof ResourceFailedError, String(error));
      assert.ok(error.message.includes(`kafka.image: found "${MISSPELT}"`), error.message);
      assert.match(error.message, /Correct kafka\.image and deploy again/);
      assert.doesNotMatch(error.message, /API server does not answer/);
      return true;
    });
    await pollUntil(
      "the pod of the image check is gone",
      30,
      async () => (await platform.pods.list("kafka-image-check")).length === 0,
    );
    await platform.up();
    assert.deepEqual(await nodes(), before);
    await platform.preview({}, { refresh: true, expectNoChanges: true });
  });

  it("a memory limit that kills the controller is reported, and the previous limit repairs the controller", async () => {
    const broker = await uidOf("kafka-0");
    await assertFailsAtPod(platform.up(tooLittleMemory("controllers", 128)), /kafka-controller-0 .*OOMKilled/);
    assert.match(listMessages(platform).join("\n"), /OOMKilled.*controllers\.resources\.limits\.memory/);
    await platform.up();
    const { log } = await platform.pods.jobLog("kafka-restart-controllers");
    assert.match(log, /^Replacing kafka-controller-0, which is down,/m);
    await platform.pods.untilReady("kafka-controller", 1, 10);
    assert.equal(await uidOf("kafka-0"), broker);
  });
});

describe("recovering from a bad setting with three combined nodes", function () {
  this.timeout(600_000);
  let platform: PlatformUnderTest;

  before(async () => {
    const kafka = { ...BARE.kafka, replicas: 3 };
    platform = await PlatformUnderTest.open("way-back-three", { ...BARE, kafka, controllers: { mode: "combined" } });
  });
  after(() => platform.close());

  // A single replaced node would find no quorum, and so never become Ready.
  it("a memory limit that kills every broker is reported, and a higher limit replaces all of them", async () => {
    await interruptAt(platform, tooLittleMemory("kafka", 256), /OOMKilled.*kafka\.resources\.limits\.memory/);
    const crashed = (await platform.pods.list("kafka")).map(({ metadata }) => metadata?.uid);
    await platform.up();
    const pods = await platform.pods.untilReady("kafka", 3, 10);
    assert.deepEqual(
      pods.filter(({ metadata }) => crashed.includes(metadata?.uid)),
      [],
    );
  });
});
