/**
 * Tests a stack's monitoring objects with the real Prometheus Operator. A real Prometheus scrapes the pods, evaluates
 * the rules and sends alerts to Alertmanager.
 */
import assert from "node:assert/strict";
import { Producer } from "@platformatic/kafka";
import { prometheusRuleGroups } from "../../components/monitoring/alerts/ruleGroups.ts";
import type { DashboardPanelSpec } from "../../components/monitoring/dashboards/panelSpec.ts";
import { DASHBOARD_PANELS } from "../../components/monitoring/dashboards/panels.ts";
import { startLoad } from "../support/clients/load.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { ALERT_STACK_IDENTITY, alertStack } from "../support/monitoring/alertStack.ts";
import { installOperatorCrds, PROMETHEUS_OPERATOR_KINDS } from "../support/monitoring/operatorCrds.ts";
import { type Prometheus, startPrometheus } from "../support/monitoring/prometheus.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

/** The metrics that this test cannot observe, each with the source that would provide it. */
const ELSEWHERE: readonly (readonly [RegExp, string])[] = [
  [/^(kubelet_volume_stats|container|kube|node)_/, "the kubelet and kube-state-metrics"],
  [/^kafka_nodes_rolling$/, "a recording rule over the series of kube-state-metrics"],
  [/_remotecopylagbytes$/, "brokers with tiered storage"],
  [/^certmanager_/, "cert-manager"],
  [/^kafka_certificate_/, "the exporter, of brokers with TLS"],
  [/^kafka_listener_secret_unusable$/, "the exporter, while a listener cannot use its Secret"],
  [/^kafka_team_/, "the exporter, of a stack with teams"],
  [/^kafka_last_proven_restore_/, "the exporter, of a stack with restore drills"],
  [
    /^(zookeeper|outstanding_requests|num_alive_connections|avg_latency|leader_uptime|election|quorum_size|synced)/,
    "ZooKeeper",
  ],
];

/** Returns the names of all series that a query reads. */
const namesIn = (query: unknown): string[] => {
  if (typeof query !== "object" || query === null) return [];
  const { name, type } = query as { name?: string; type?: string };
  const own = type === "vectorSelector" && name ? [name] : [];
  return [...own, ...Object.values(query).flatMap(namesIn)];
};

describe("Prometheus with its operator", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;
  let prometheus: Prometheus;
  let removeKinds: () => void = () => undefined;

  before(async () => {
    removeKinds = installOperatorCrds(PROMETHEUS_OPERATOR_KINDS);
    platform = await PlatformUnderTest.open("prometheus", {
      ...SELFMONITOR_STAGING,
      environment: "dev",
      controllers: { ...SELFMONITOR_STAGING.controllers, mode: "dedicated" },
      security: { mode: "scram" },
      monitoring: { enabled: true, interval: "5s", alerts: { KafkaConsumerLagHigh: { threshold: 50, for: "10s" } } },
    });
    const { outputs } = await platform.up();
    await platform.up({
      mirrorMaker: {
        enabled: true,
        alias: "here",
        replicas: 1,
        heap: "256m",
        resources: { requests: { cpu: "50m", memory: "384Mi" }, limits: { memory: "768Mi" } },
        tasks: 1,
        topics: ["user.events"],
        // The same brokers serve as the remote cluster. This works because a mirrored topic gets a prefix.
        clusters: {
          there: {
            brokers: String(outputs["brokers"]),
            protocol: "SASL_PLAINTEXT",
            secret: "kafka-admin",
            replicationFactor: 1,
          },
        },
      },
    });
    prometheus = await startPrometheus(platform.stack.namespace);
  });
  after(async () => {
    await (prometheus as Prometheus | undefined)?.stop();
    await platform.close();
    removeKinds();
  });

  it("R-MON-01 R-MON-02 discovers every pod that exposes metrics through the stack's monitors, and all targets are up", async () => {
    const pods = await pollUntil("all targets to be up", 120, async () => {
      const { activeTargets } = (await prometheus.ask("targets?state=active")) as {
        activeTargets: { health: string; labels: Record<string, string> }[];
      };
      const up = activeTargets.filter(({ health }) => health === "up").map(({ labels }) => labels["pod"] ?? "");
      return activeTargets.length >= 4 && up.length === activeTargets.length && up;
    });
    assert.deepEqual(pods.map((pod) => pod.replace(/-[0-9a-z]+-[0-9a-z]{5}$/, "")).toSorted(), [
      "kafka-0",
      "kafka-controller-0",
      "kafka-exporter",
      "kafka-mirror-maker",
    ]);
  });

  it("R-ALR-07 R-DSH-04 has the series that the alert rules and dashboard panels query", async () => {
    const admin = await platform.login("kafka-admin", platform.stack.namespace);
    const load = await startLoad({ ...admin, topic: "user.events" });
    await load.more(1000, 120);
    // The exporter polls every 30 seconds, and reports a group only after the group has committed offsets.
    const told = await pollUntil("Prometheus to have the lag of the load's group, and of its copy", 180, async () => {
      const names = new Set((await prometheus.ask("label/__name__/values")) as string[]);
      const late = ["kafka_consumer_lag", "kafka_connect_mirror_mirrorsourceconnector_replication_latency_ms_avg"];
      return late.every((name) => names.has(name)) && names;
    });
    await load.stop();
    const rules = prometheusRuleGroups(alertStack(), ALERT_STACK_IDENTITY).flatMap((group) =>
      group.rules.map(({ expr }) => expr),
    );
    const panels = Object.values<DashboardPanelSpec>(DASHBOARD_PANELS).flatMap(({ queries }) => Object.keys(queries));
    const missing = new Map<string, string>();
    for (const query of [...rules, ...panels]) {
      const text = query
        .replaceAll("$namespace", "kafka")
        .replaceAll("$__rate_interval", "5m")
        .replaceAll(/\$\w+Price/g, "1");
      for (const name of namesIn(await prometheus.ask(`parse_query?query=${encodeURIComponent(text)}`))) {
        if (!told.has(name) && !ELSEWHERE.some(([pattern]) => pattern.test(name))) missing.set(name, query);
      }
    }
    assert.deepEqual(Object.fromEntries(missing), {});
  });

  it("R-ALR-01 sends an alert to Alertmanager when a consumer group falls behind", async () => {
    assert.ok(!(await prometheus.alerts()).includes("KafkaConsumerLagHigh"));
    const { brokers, ...access } = await platform.login("kafka-admin", platform.stack.namespace);
    const producer = new Producer({ clientId: "behind", bootstrapBrokers: [...brokers], ...access });
    const messages = Array.from({ length: 500 }, () => ({ topic: "user.events", value: Buffer.from("unread") }));
    await producer.send({ messages });
    await producer.close();
    await pollUntil("the alert to arrive", 180, async () =>
      (await prometheus.alerts()).includes("KafkaConsumerLagHigh"),
    );
  });
});
