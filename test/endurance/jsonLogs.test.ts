/** With `logging.format: json`, every line that the pods write is an event, and the command line still prints text. */
import assert from "node:assert/strict";
import type { V1Pod } from "@kubernetes/client-node";
import type { SettingsInput } from "../../components/schema.ts";
import { IMAGE_CHECK_LABEL } from "../../components/shared/labels.ts";
import type { LogEvent } from "../../components/shared/logs/events.ts";
import { kafkaTool } from "../support/cluster/kafkaTool.ts";
import { isPodReady, pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { parseJsonLog } from "../support/processes/jsonLog.ts";

const BROKER = "kafka-0";
const SELECTOR_LOGGER = "org.apache.kafka.common.network.Selector";

const SETTINGS: SettingsInput = {
  preset: "none",
  environment: "dev",
  deletionProtection: false,
  logging: { format: "json" },
  monitoring: { enabled: false },
  security: { mode: "scram" },
  kafka: { replicas: 1 },
  controllers: { mode: "combined" },
  topics: { items: { orders: {} } },
  additions: { kafka: { env: [{ name: "JAVA_TOOL_OPTIONS", value: "-Dexample=1" }] } },
  connect: {
    enabled: true,
    replicas: 1,
    heap: "256m",
    resources: { requests: { cpu: "100m", memory: "640Mi" }, limits: { memory: "1Gi" } },
    config: { "plugin.discovery": "service_load" },
  },
};

const WRONG_LOGIN = `printf '%s\\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=SCRAM-SHA-512 \\
  'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="nobody" password="wrong";' \\
  > /tmp/wrong.properties
/opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --command-config /tmp/wrong.properties --list`;
/** A request that ends within its header, which the broker logs with a stack trace. */
const CUT_REQUEST = String.raw`exec 3<>/dev/tcp/127.0.0.1/9092; printf '\0\0\0\2\177\177' >&3; cat <&3`;

function assertHasEvent(events: readonly LogEvent[], logger: string, message: RegExp): LogEvent {
  const found = events.find((event) => event["log.logger"] === logger && message.test(event.message));
  assert.ok(found, `none of ${events.length} events is from ${logger} and matches ${message}`);
  return found;
}

describe("logs as JSON on pods", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;

  /** With `follow`, the result arrives when the container has exited. */
  const readLog = (name: string, container: string, follow = false): Promise<string> =>
    platform.pods.core.readNamespacedPodLog({ namespace: platform.stack.namespace, name, container, follow });
  const readEvents = async ({ metadata, spec }: V1Pod, follow = false): Promise<LogEvent[]> => {
    const pod = metadata?.name ?? "";
    const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
    const logs = containers.map(async ({ name }) => parseJsonLog(await readLog(pod, name, follow), `${pod}/${name}`));
    return (await Promise.all(logs)).flat();
  };

  before(async () => {
    platform = await PlatformUnderTest.open("jsonlogs", SETTINGS);
    await platform.up();
  });
  after(() => platform.close());

  it("writes only events in the Jobs and in Connect's worker", async () => {
    const { items } = await platform.pods.core.listNamespacedPod({ namespace: platform.stack.namespace });
    // The containers of the image check need not start.
    const pods = items.filter(({ metadata }) => metadata?.labels?.[IMAGE_CHECK_LABEL] === undefined);
    const started = pods.filter(({ status }) => status?.phase !== "Pending");
    const events = (await Promise.all(started.map((pod) => readEvents(pod)))).flat();
    assertHasEvent(events, "agent.reconcile", /./);
    assertHasEvent(events, "agent.verify", /./);
    assertHasEvent(events, "org.apache.kafka.connect.runtime.Connect", /Kafka Connect started/);
  });

  it("prints the log of a Job as text in the command line", async () => {
    const output = await platform.stack.command("verify");
    assert.match(output, /topics as declared/);
    assert.doesNotMatch(output, /@timestamp|ecs\.version/);
  });

  it("writes only events from a broker's start to its shutdown, in all containers", async () => {
    const pod = await platform.pods.get(BROKER);
    const following = readEvents(pod, true);
    // The test awaits the result below.
    following.catch(() => undefined);

    const login = await platform.pods.exec(BROKER, ["bash", "-c", WRONG_LOGIN]);
    assert.match(login.output, /Authentication failed/);
    await platform.pods.exec(BROKER, ["bash", "-c", CUT_REQUEST]);
    const loggers = ["--entity-type", "broker-loggers", "--entity-name", "0"];
    await kafkaTool(platform, "kafka-configs.sh", ...loggers, "--alter", "--add-config", `${SELECTOR_LOGGER}=DEBUG`);
    await kafkaTool(platform, "kafka-topics.sh", "--create", "--topic", "audited");
    await platform.pods.exec(BROKER, ["sh", "-c", "kill -QUIT 1"]);
    await pollUntil("the JVM prints its threads", 30, async () =>
      (await readLog(BROKER, "kafka")).includes("Full thread dump"),
    );
    await platform.pods.remove(BROKER);

    const events = await following;
    assertHasEvent(events, "console", /^node 0: formatted its storage/);
    assertHasEvent(events, "console", /^Picked up JAVA_TOOL_OPTIONS/);
    assertHasEvent(events, "console", /\[gc *\] Using G1/);
    assertHasEvent(events, "kafka.server.KafkaRaftServer", /Kafka Server started/);
    assertHasEvent(events, SELECTOR_LOGGER, /Failed authentication/);
    const { "error.stack_trace": stackTrace = "" } = assertHasEvent(events, SELECTOR_LOGGER, /Unexpected error from/);
    assert.match(stackTrace, /^org\.apache\.kafka\.common\.errors\.InvalidRequestException[^]*\n\tat /);
    assert.ok(events.some((event) => event["log.logger"] === SELECTOR_LOGGER && event["log.level"] === "DEBUG"));
    assertHasEvent(events, "kafka.authorizer.logger", /is Allowed operation = CREATE/);
    assertHasEvent(events, "sidecar", /^stop allowed/);
    assertHasEvent(events, "org.apache.kafka.common.utils.AppInfoParser", /App info kafka\.server for 0 unregistered/);

    await pollUntil("the broker is back", 180, async () => {
      const next = await platform.pods.get(BROKER);
      return next.metadata?.uid !== pod.metadata?.uid && isPodReady(next);
    });
  });

  it("announces and performs a restart when the format changes", async () => {
    const change: SettingsInput = { logging: { format: "text" }, connect: { enabled: false } };
    const { restartPlan } = await platform.preview(change);
    assert.match(restartPlan.join("\n"), /logging\.format: "json" → "text"/);
    await platform.up(change);
    const log = await readLog(BROKER, "kafka");
    assert.match(log, /^\[[^\]]+\] INFO .*Kafka Server started/m);
    assert.doesNotMatch(log, /@timestamp/);
  });
});
