/** What production asks for on its first day, on one platform of three small combined nodes. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { until } from "../support/kube.ts";
import { PlatformUnderTest } from "../support/platformUnderTest.ts";
import { load } from "../support/settings.ts";

const DEFAULTS = load({}).settings;
const BROKERS = ["kafka-0", "kafka-1", "kafka-2"];

const STACK = {
  preset: "none",
  controllers: { mode: "combined" },
  kafka: {
    replicas: 3,
    heap: "384m",
    storage: { data: "2Gi" },
    config: {
      "offsets.topic.num.partitions": 3,
      "transaction.state.log.num.partitions": 3,
    },
  },
  topics: {
    items: {
      orders: { partitions: 3 },
    },
  },
  additions: {
    kafka: {
      env: [{ name: "GREETING", value: "hello" }],
      volumes: [{ name: "notes", emptyDir: {} }],
      volumeMounts: [{ name: "notes", mountPath: "/notes", readOnly: true }],
      containers: [
        {
          name: "writer",
          image: DEFAULTS.agent.image,
          command: ["sh", "-c", "trap exit TERM; id -u > /notes/user; sleep 3600 & wait"],
          resources: { requests: { cpu: "10m", memory: "32Mi" }, limits: { memory: "32Mi" } },
          volumeMounts: [{ name: "notes", mountPath: "/notes" }],
        },
      ],
    },
    "kafka-agent": { labels: { tier: "jobs" } },
  },
} satisfies SettingsInput;

describe("a platform on its first day in production", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("day-one", STACK);
    await platform.up();
  });
  after(async () => {
    await platform.close();
  });

  it("has its additions in the pods of brokers and Jobs, under the restricted standard", async () => {
    for (const pod of BROKERS) {
      const said = await until(`the added container of ${pod} has written`, 30, async () => {
        const { output } = await platform.pods.exec(pod, ["sh", "-c", 'echo "$GREETING $(cat /notes/user)"']);
        return /\d/.test(output) && !output.includes("No such file") && output.trim();
      });
      assert.equal(said, "hello 1000");
    }
    const jobs = await platform.pods.list("kafka-agent");
    assert.deepEqual([...new Set(jobs.map(({ metadata }) => metadata?.labels?.["tier"]))], ["jobs"]);
  });
});
