import assert from "node:assert/strict";
import { parse } from "yaml";
import { exportMetricsCommand } from "../../../components/monitoring/job/index.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { flattenAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { planPodChanges } from "../../../stacks/state/restartPlan.ts";
import { readCommandInput } from "../../support/agent/commandInputs.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, resourceKind, runWithMocks } from "../../support/mocks/world.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const settingsOf = (input: SettingsInput) => loadTestSettings(input).settings;
function make(input: SettingsInput) {
  const settings = settingsOf(input);
  return runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS));
}
const monitoring = { enabled: true };

describe("KafkaMonitoring", () => {
  it("R-MON-03 R-MON-18 runs one exporter, which authenticates as a dedicated user that may only describe", async () => {
    const { one, outputs } = await make({ monitoring, security: { mode: "scram-tls" } });
    const exporter = one("Deployment", "monitoring-exporter");
    assert.equal(inputAt(exporter, "spec.replicas"), 1);
    const volumes = inputAt(exporter, "spec.template.spec.volumes") as { secret?: { secretName: string } }[];
    assert.deepEqual(
      volumes.flatMap(({ secret }) => secret?.secretName ?? []),
      ["kafka-platform-exporter-login"],
    );
    const files = inputAt(one("ConfigMap", "users-files"), "data") as Record<string, string>;
    const rights = [...(files["kafka-platform-exporter"] ?? "").matchAll(/allow (\w+) on/g)].map(([, right]) => right);
    assert.deepEqual(rights.sort(), ["Describe", "Describe", "Describe", "DescribeConfigs", "DescribeConfigs"]);
    assert.deepEqual(readCommandInput(exportMetricsCommand, exporter).excludeGroup, []);
    assert.equal(outputs["exporter"], "http://kafka-exporter.kafka.svc.cluster.local:9308/metrics");
  });

  it("excludes the consumer groups in exporter.groupExclude", async () => {
    const { one } = await make({ monitoring: { ...monitoring, exporter: { groupExclude: ["console-consumer-.*"] } } });
    assert.deepEqual(readCommandInput(exportMetricsCommand, one("Deployment", "monitoring-exporter")).excludeGroup, [
      "console-consumer-.*",
    ]);
  });

  it("R-MON-05 creates a PodMonitor for every target, with the labels from monitoring.labels", async () => {
    const { all } = await make({ monitoring: { ...monitoring, labels: { release: "prometheus" } } });
    const monitors = all("PodMonitor");
    assert.deepEqual(monitors.map((one) => inputAt(one, "spec.selector.matchLabels.app")).sort(), [
      "kafka",
      "kafka-controller",
      "kafka-exporter",
    ]);
    for (const one of monitors) assert.equal(inputAt(one, "metadata.labels.release"), "prometheus");
  });

  it("R-MON-19 writes scrape configs to a ConfigMap if there is no Prometheus Operator", async () => {
    const { all, one } = await make({ monitoring: { ...monitoring, operator: false } });
    assert.deepEqual(all("PodMonitor"), []);
    const text = inputAt(one("ConfigMap", "monitoring-scrape"), "data.[kafka.yaml]") as string;
    const { scrape_configs: jobs } = parse(text) as { scrape_configs: { job_name: string }[] };
    assert.deepEqual(jobs.map(({ job_name: name }) => name).sort(), [
      "kafka/kafka",
      "kafka/kafka-controller",
      "kafka/kafka-exporter",
    ]);
  });

  it("R-MON-01 can expose the nodes' metrics through the JMX exporter instead of the reporter, but not through both", async () => {
    const image = "registry.example.com/jmx-exporter:1.5.0";
    const { one } = await make({ monitoring: { ...monitoring, nodes: { exporter: "jmx", jmx: { image } } } });
    const pod = inputAt(one("StatefulSet", "brokers-nodes"), "spec.template.spec");
    const text = JSON.stringify(pod);
    assert.match(text, /-javaagent:\/opt\/jmx-exporter\/agent\.jar=7071:\/opt\/metrics\/jmx\.yaml"/);
    assert.ok(text.includes(`"image":"${image}"`));
    assert.doesNotMatch(
      `${text}${String(inputAt(one("ConfigMap", "brokers-config"), "data.[server.properties]"))}`,
      /reporter/i,
    );
    assert.match(
      String(inputAt(one("ConfigMap", "node-metrics-jmx"), "data.[jmx.yaml]")),
      /type=ReplicaManager[^]*<>Mean:/,
    );
  });

  it("creates no resources if it is disabled, and marks its user as absent", async () => {
    const { one, resources } = await make({ security: { mode: "scram", networkPolicies: true } });
    const users = one("ConfigMap", "users-files");
    assert.equal(inputAt(users, "data.kafka-platform-exporter"), "absent\n");
    const others = resources.filter((resource) => resourceKind(resource) !== "Stash" && resource !== users);
    assert.deepEqual(
      others.filter(({ inputs }) => /exporter|7071|reporter/.test(JSON.stringify(inputs))).map(({ name }) => name),
      [],
    );
  });

  it("plans a restart of the nodes when it is enabled, but none for additional metric names", () => {
    const [off, on, wider] = [
      {},
      { monitoring },
      { monitoring: { ...monitoring, nodes: { include: ["kafka_log_.*"] } } },
    ];
    const plan = (from: SettingsInput, to: SettingsInput) =>
      planPodChanges(flattenAppliedSettings(settingsOf(from)), settingsOf(to));
    for (const { restart, reasons: because } of plan(off, on))
      assert.deepEqual([restart, because], [true, ["monitoring.enabled: false → true"]]);
    for (const { restart, live } of plan(on, wider)) assert.deepEqual([restart, live.length], [false, 1]);
  });
});
