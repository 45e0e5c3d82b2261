/** Tests the runbook for a missing voter, which an interrupted replacement can cause, on a stack with authentication. */
import assert from "node:assert/strict";
import { METRICS_PORT_NAME } from "../../kafka/metrics.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { readRecipes } from "../support/pages/recipes.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const POD = "kafka-controller-1";
const REMOVE_VOTER = `id=$(sed -n 's/^directory.id=//p' $(sed -n 's/^metadata.log.dir=//p' /run/kafka-platform/server.properties)/meta.properties)
/opt/kafka/bin/kafka-metadata-quorum.sh --bootstrap-controller localhost:9093 --command-config /etc/kafka-platform/admin-controller.properties \\
  remove-controller --controller-id 101 --controller-directory-id="$id"`;

describe("a quorum with a missing voter", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("voter-missing", {
      preset: "none",
      deletionProtection: false,
      verify: { enabled: false },
      security: { mode: "scram" },
      monitoring: { enabled: true, operator: false },
      kafka: { replicas: 1 },
      controllers: { ...SELFMONITOR_STAGING.controllers, mode: "dedicated", replicas: 3 },
    });
    await platform.up();
  });
  after(() => platform.close());

  const untilVoters = (count: number) =>
    pollUntil(`the metric shows ${count} voters`, 120, async () => {
      const { spec, status } = await platform.pods.get("kafka-controller-0");
      const port = spec?.containers.flatMap(({ ports = [] }) => ports).find(({ name }) => name === METRICS_PORT_NAME);
      const text = await (await fetch(`http://${status?.podIP}:${port?.containerPort}/metrics`)).text();
      return Number(/^kafka_server_raft_metrics_number_of_voters\S* (\S+)/m.exec(text)?.[1]) === count;
    });

  it("shows the loss in a metric, and gets the voter back with the runbook's command", async () => {
    await untilVoters(3);
    const removed = await platform.pods.exec(POD, ["sh", "-c", REMOVE_VOTER], 120);
    assert.equal(removed.code, 0, removed.output);
    await untilVoters(2);
    const recipe = readRecipes("coordination").find(({ text }) => text.includes("add-controller"))?.text ?? "";
    const [, pod = "", script = ""] = /exec (\S+) -c kafka -- sh -c '([^']*)'/.exec(recipe) ?? [];
    const added = await platform.pods.exec(pod, ["sh", "-c", script], 120);
    assert.equal(added.code, 0, added.output);
    await untilVoters(3);
  });
});
