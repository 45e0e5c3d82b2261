import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { prometheusRuleGroups } from "../../components/monitoring/alerts/ruleGroups.ts";
import { DASHBOARD_LAYOUTS, type DashboardLayout } from "../../components/monitoring/dashboards/dashboards.ts";
import type { DashboardPanelSpec } from "../../components/monitoring/dashboards/panelSpec.ts";
import { DASHBOARD_PANELS } from "../../components/monitoring/dashboards/panels.ts";
import { neverProven } from "../cases/backup.ts";
import {
  FAULT_SERIES_BY_ALERT,
  FRESH_INSTALL_SERIES,
  HEALTHY_SERIES,
  LEADER_CHANGE_SERIES,
  ROLLING_RESTART_SERIES,
  STUCK_RESTART_SERIES,
  servedCertificateSeries,
} from "../support/monitoring/alertCases.ts";
import { ALERT_STACK_IDENTITY, alertStack } from "../support/monitoring/alertStack.ts";
import { checkConfig, type RuleTest, testRules } from "../support/monitoring/promtool.ts";
import { EVALUATION_MINUTE, type PromtoolSeries } from "../support/monitoring/series.ts";

const ROWS: Readonly<Record<string, string>> = {
  KafkaAvailabilityLow: "R-BRK-32 ",
  KafkaBackupJobFailed: "R-BKP-08 ",
  KafkaDiskUsageHigh: "R-MON-16 ",
};
const groups = prometheusRuleGroups(alertStack(), ALERT_STACK_IDENTITY);

/** @param times the minutes at which the query must return exactly `samples` */
function asked(
  name: string,
  different: PromtoolSeries,
  expr: string,
  samples: readonly number[],
  times = [EVALUATION_MINUTE],
): RuleTest {
  return {
    name,
    interval: "1m",
    input_series: Object.entries({ ...HEALTHY_SERIES, ...different }).flatMap(([series, values]) =>
      values === null ? [] : [{ series: series.replace("{", '{namespace="kafka",').replace(",}", "}"), values }],
    ),
    promql_expr_test: times.map((minute) => ({
      expr,
      eval_time: `${minute}m`,
      exp_samples: samples.map((value) => ({ labels: "{}", value })),
    })),
  };
}

describe("R-ALR-07 alert rules, evaluated by promtool", () => {
  for (const [name, different] of Object.entries(FAULT_SERIES_BY_ALERT)) {
    it(`${ROWS[name] ?? ""}${name} fires for its fault`, async () => {
      const alone = groups.map((group) => ({
        ...group,
        rules: group.rules.filter((rule) => !("alert" in rule) || rule.alert === name),
      }));
      const firing = `count(ALERTS{alertname="${name}",alertstate="firing"}) > bool 0`;
      await testRules(alone, [asked(name, different, firing, [1])]);
    });
  }

  const firing = 'ALERTS{alertstate="firing"}';
  const between = (first: number, last: number) =>
    Array.from({ length: Math.floor((last - first) / 2) + 1 }, (_, index) => first + 2 * index);

  it("no alert fires for a healthy stack", async () => {
    await testRules(groups, [asked("well", {}, firing, [], [30, 59, 60, EVALUATION_MINUTE])]);
  });
  it("no alert fires during a rolling restart in which each broker is down for minutes", async () => {
    await testRules(groups, [asked("roll", ROLLING_RESTART_SERIES, firing, [], between(58, EVALUATION_MINUTE))]);
  });
  it("KafkaBrokerDown fires if a rolling restart is stuck", async () => {
    const down = 'count(ALERTS{alertname="KafkaBrokerDown",alertstate="firing"}) > bool 0';
    await testRules(groups, [asked("stuck", STUCK_RESTART_SERIES, down, [1])]);
  });
  it("with pools, alerts count all brokers, tolerate the restart of any pool, and cover each pool's claims", async () => {
    const stack = alertStack();
    const kafka = { ...stack.kafka, replicas: 2, pools: { a: { firstId: 10, replicas: 1 } } };
    const pooled = prometheusRuleGroups({ ...stack, kafka }, ALERT_STACK_IDENTITY);
    const count = (name: string) => `count(ALERTS{alertname=~"${name}",alertstate="firing"}) or vector(0)`;
    const pool = (metric: string, labels = "") => `kube_statefulset_status_${metric}{statefulset="kafka-a"${labels}}`;
    const down = { "kafka_brokers{}": "3x59 2x60" };
    // The only pod of the pool is replaced between two scrapes, so the number of updated pods stays 1.
    const restart = {
      ...down,
      [pool("observed_generation")]: "1x59 2x60",
      [pool("replicas_updated")]: "1x120",
      [pool("current_revision", ',revision="old"')]: "1x120",
      [pool("update_revision", ',revision="new"')]: "_x60 1x60",
    };
    const claim = (what: string) => `kubelet_volume_stats_${what}_bytes{persistentvolumeclaim="data-kafka-a-0"}`;
    const full = { [claim("available")]: "15x120", [claim("capacity")]: "100x120" };
    await testRules(pooled, [
      asked("well", {}, count(".+"), [0]),
      asked("down", down, count("KafkaBrokerDown"), [1], [67]),
      asked("restarting", restart, count("KafkaBrokerDown"), [0], [67]),
      asked("stuck", restart, count("KafkaBrokerDown"), [1], [80]),
      asked("full", full, count("KafkaDiskUsageHigh"), [1]),
    ]);
  });
  it("no alert fires after an installation, although the rules are loaded before the first scrape", async () => {
    await testRules(groups, [asked("install", FRESH_INSTALL_SERIES, firing, [], between(0, 20))]);
  });
  it("a served certificate with a longer lifetime than requested causes an alert only once its renewal is overdue", async () => {
    const told = 'count(ALERTS{alertname="KafkaServedCertificateExpiring"}) or vector(0)';
    await testRules(groups, [
      asked("not due", servedCertificateSeries(-325, 40, "client"), told, [0]),
      asked("late", servedCertificateSeries(-355, 10, "client"), told, [1]),
      asked("outside, renewed with a third left", servedCertificateSeries(-325, 40), told, [1]),
    ]);
  });
  it("a certificate from an existing Secret causes a warning a month before it expires, and is critical two weeks before", async () => {
    const count = (name: string) => `count(ALERTS{alertname="${name}"}) or vector(0)`;
    const cases = [
      ["a year with 40 days left", servedCertificateSeries(-325, 40, "extra_office"), 0, 0],
      ["a year with 25 days left", servedCertificateSeries(-340, 25, "extra_office"), 1, 0],
      ["a year with 10 days left", servedCertificateSeries(-355, 10, "extra_office"), 1, 1],
      ["45 days with a third left", servedCertificateSeries(-30, 15, "extra_office"), 0, 0],
      ["from an issuer", servedCertificateSeries(-340, 25), 0, 1],
    ] as const;
    // Prometheus evaluates every rule for every case, so the other rules would only slow the test down.
    const expiryRules = groups.map((group) => ({
      ...group,
      rules: group.rules.filter((rule) => "alert" in rule && rule.alert.endsWith("Expiring")),
    }));
    await testRules(
      expiryRules,
      cases.flatMap(([name, series, warnings, critical]) => [
        asked(`${name}: warning`, series, count("KafkaListenerSecretExpiring"), [warnings]),
        asked(`${name}: critical`, series, count("KafkaServedCertificateExpiring"), [critical]),
      ]),
    );
  });
  it("R-DR-05 KafkaRestoreNotProven fires for a new stack only once the first restore drill is overdue", async () => {
    const told = 'count(ALERTS{alertname="KafkaRestoreNotProven",topic="archived topics"}) or vector(0)';
    await testRules(groups, [
      asked("new stack", neverProven(1), told, [0]),
      asked("overdue", neverProven(1.1), told, [1]),
    ]);
  });
  it("no alert fires if the active controller restarts between two scrapes that are far apart", async () => {
    const rare = prometheusRuleGroups(alertStack({ interval: "2m" }), ALERT_STACK_IDENTITY);
    await testRules(rare, [asked("another leads", LEADER_CHANGE_SERIES, firing, [], between(48, 60))]);
  });

  it("KafkaConnectorFailed keeps firing through an automatic restart, and resolves ten minutes after a recovery", async () => {
    const stack = alertStack();
    const connect = { ...stack.connect, autoRestart: true };
    const restarting = prometheusRuleGroups({ ...stack, connect }, ALERT_STACK_IDENTITY);
    const [failed = ""] = Object.keys(FAULT_SERIES_BY_ALERT["KafkaConnectorFailed"] ?? {});
    // The task runs in minute 20, and from minute 40 on.
    const series = { [failed]: "1x19 0 1x18 0x80" };
    const count = 'count(ALERTS{alertname="KafkaConnectorFailed",alertstate="firing"}) or vector(0)';
    await testRules(restarting, [
      asked("restarted", series, count, [1], [20, 22, 49]),
      asked("recovered", series, count, [0], [51]),
    ]);
    await testRules(groups, [asked("without autoRestart", series, count, [0], [20, 22, 41])]);
  });

  it("KafkaProducerLatencyHigh also works with the JMX exporter, which exposes averages but no sums", async () => {
    const jmx = prometheusRuleGroups(
      alertStack({ nodes: { exporter: "jmx", jmx: { image: "jmx:1" } } }),
      ALERT_STACK_IDENTITY,
    );
    const of = (what: string) =>
      `kafka_network_requestmetrics_totaltimems_${what}{job="kafka",request="Produce",pod="kafka-0"}`;
    const slow = (ms: number) => ({ [of("sum")]: null, [of("mean")]: `${ms}x120`, [of("count")]: "0+10x120" });
    const late = 'ALERTS{alertname="KafkaProducerLatencyHigh",alertstate="firing"}';
    await testRules(jmx, [
      asked("slow", slow(2000), `count(${late}) > bool 0`, [1]),
      asked("well", slow(20), late, []),
    ]);
  });

  it("R-MON-12 recording rules provide the series for message rate, consumer lag and producer latency", async () => {
    const perTopic = 'kafka_server_brokertopicmetrics_messagesinpersec_total{topic="orders",pod="kafka-0"}';
    await testRules(groups, [
      asked("messages", { [perTopic]: "0+120x120" }, 'sum(kafka_messages_per_sec{topic="orders"})', [2]),
      asked("lag", {}, 'sum(kafka_consumer_lag{consumergroup="billing",topic="orders"})', [10]),
      asked("latency", {}, "sum(kafka_producer_request_latency_avg)", [10]),
    ]);
  });

  it("R-DSH-04 the query of every dashboard panel is valid", async () => {
    const queries = Object.values<DashboardPanelSpec>(DASHBOARD_PANELS).flatMap(({ queries: own }) => Object.keys(own));
    const typed = Object.values<DashboardLayout>(DASHBOARD_LAYOUTS).flatMap(({ numbers = {} }) => Object.keys(numbers));
    const filled = (text: string) =>
      typed.reduce((query, name) => query.replaceAll(`$${name}`, "2"), text.replaceAll("$namespace", "kafka"));
    const rules = queries.map((text, index) => ({
      record: `panel_${index}`,
      expr: filled(text).replaceAll("$__rate_interval", "5m"),
    }));
    const [lag] = Object.keys(DASHBOARD_PANELS.lag.queries);
    const shown = `sum(panel_${queries.indexOf(lag ?? "")}{topic="orders"})`;
    await testRules([...groups.slice(0, 1), { name: "panels", rules }], [asked("panels", {}, shown, [10])]);
  });

  it("the partitions panel excludes Kafka's internal topics", async () => {
    const [query = ""] = Object.keys(DASHBOARD_PANELS.topicPartitions.queries);
    const own: PromtoolSeries = { 'kafka_topic_partitions{topic="__consumer_offsets"}': `50x${EVALUATION_MINUTE}` };
    const shown = `sum(${query.replaceAll("$namespace", "kafka")})`;
    await testRules([], [asked("partitions", own, shown, [27])]);
  });

  it("Debian's Prometheus accepts the configuration in docs/monitoring.md, with the stack's rules", async () => {
    const page = readFileSync(new URL("../../docs/monitoring.md", import.meta.url), "utf8");
    const [, config = ""] = /```yaml\n(# prometheus\.yml\n[^]*?)```/.exec(page) ?? [];
    const rules = JSON.stringify({ groups });
    await checkConfig({ "prometheus.yml": config, "kafka-rules.yaml": rules }, "prometheus.yml");
    const unknown = config.replace("static_configs", "kubernetes_sd_configs");
    await assert.rejects(checkConfig({ "prometheus.yml": unknown, "kafka-rules.yaml": rules }, "prometheus.yml"));
  });

  it("a rule test with a wrong expectation fails", async () => {
    await assert.rejects(testRules(groups, [asked("well", {}, "vector(1)", [2])]), /well|FAILED/);
  });
});
