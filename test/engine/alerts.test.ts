import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { ruleGroups } from "../../components/monitoring/alerts/ruleGroups.ts";
import { DASHBOARDS, type Dashboard } from "../../components/monitoring/dashboards/dashboards.ts";
import { PANELS, type Panel } from "../../components/monitoring/dashboards/panels.ts";
import { neverProven } from "../parts/backup.ts";
import { INSTALL, OTHER_LEADER, ROLL, STUCK_ROLL, served, WELL, WRONG } from "../support/alertCases.ts";
import { alertStack, IDENTITY } from "../support/alertStack.ts";
import { checkConfig, type RuleTest, testRules } from "../support/promtool.ts";
import { ASKED, type Series } from "../support/series.ts";

const ROWS: Readonly<Record<string, string>> = {
  KafkaAvailabilityLow: "R-BRK-32 ",
  KafkaBackupJobFailed: "R-BKP-08 ",
  KafkaDiskUsageHigh: "R-MON-16 ",
};
const groups = ruleGroups(alertStack(), IDENTITY);

/** @param times minutes at which nothing but `samples` is expected */
function asked(name: string, different: Series, expr: string, samples: readonly number[], times = [ASKED]): RuleTest {
  return {
    name,
    interval: "1m",
    input_series: Object.entries({ ...WELL, ...different }).flatMap(([series, values]) =>
      values === null ? [] : [{ series: series.replace("{", '{namespace="kafka",').replace(",}", "}"), values }],
    ),
    promql_expr_test: times.map((minute) => ({
      expr,
      eval_time: `${minute}m`,
      exp_samples: samples.map((value) => ({ labels: "{}", value })),
    })),
  };
}

describe("R-ALR-07 alerts, as Prometheus judges them", () => {
  for (const [name, different] of Object.entries(WRONG)) {
    it(`${ROWS[name] ?? ""}${name} fires for what it is about`, async () => {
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

  it("none fires while all is well", async () => {
    await testRules(groups, [asked("well", {}, firing, [], [30, 59, 60, ASKED])]);
  });
  it("none fires while brokers restart one after another, each for minutes", async () => {
    await testRules(groups, [asked("roll", ROLL, firing, [], between(58, ASKED))]);
  });
  it("a restart that stands still is told", async () => {
    const down = 'count(ALERTS{alertname="KafkaBrokerDown",alertstate="firing"}) > bool 0';
    await testRules(groups, [asked("stuck", STUCK_ROLL, down, [1])]);
  });
  it("none fires after an install, though rules are there before the first scrape", async () => {
    await testRules(groups, [asked("install", INSTALL, firing, [], between(0, 20))]);
  });
  it("a served certificate that lives longer than was asked for is told only once its renewal is late", async () => {
    const told = 'count(ALERTS{alertname="KafkaServedCertificateExpiring"}) or vector(0)';
    await testRules(groups, [
      asked("not due", served(-325, 40, "client"), told, [0]),
      asked("late", served(-355, 10, "client"), told, [1]),
      asked("outside, renewed with a third left", served(-325, 40), told, [1]),
    ]);
  });
  it("R-DR-05 a restore that was never proven is told once the first drill is overdue", async () => {
    const told = 'count(ALERTS{alertname="KafkaRestoreNotProven",topic="archived topics"}) or vector(0)';
    await testRules(groups, [
      asked("new stack", neverProven(1), told, [0]),
      asked("overdue", neverProven(1.1), told, [1]),
    ]);
  });
  it("none fires where the leading controller restarts between two scrapes that are far apart", async () => {
    const rare = ruleGroups(alertStack({ interval: "2m" }), IDENTITY);
    await testRules(rare, [asked("another leads", OTHER_LEADER, firing, [], between(48, 60))]);
  });

  it("KafkaProducerLatencyHigh fires for nodes that tell by the JMX exporter, which has averages and no sums", async () => {
    const jmx = ruleGroups(alertStack({ nodes: { exporter: "jmx", jmx: { image: "jmx:1" } } }), IDENTITY);
    const of = (what: string) =>
      `kafka_network_requestmetrics_totaltimems_${what}{job="kafka",request="Produce",pod="kafka-0"}`;
    const slow = (ms: number) => ({ [of("sum")]: null, [of("mean")]: `${ms}x120`, [of("count")]: "0+10x120" });
    const late = 'ALERTS{alertname="KafkaProducerLatencyHigh",alertstate="firing"}';
    await testRules(jmx, [
      asked("slow", slow(2000), `count(${late}) > bool 0`, [1]),
      asked("well", slow(20), late, []),
    ]);
  });

  it("R-MON-12 records the names that systems use", async () => {
    const perTopic = 'kafka_server_brokertopicmetrics_messagesinpersec_total{topic="orders",pod="kafka-0"}';
    await testRules(groups, [
      asked("messages", { [perTopic]: "0+120x120" }, 'sum(kafka_messages_per_sec{topic="orders"})', [2]),
      asked("lag", {}, 'sum(kafka_consumer_lag{consumergroup="billing",topic="orders"})', [10]),
      asked("latency", {}, "sum(kafka_producer_request_latency_avg)", [10]),
    ]);
  });

  it("R-DSH-04 reads the query of every panel", async () => {
    const queries = Object.values<Panel>(PANELS).flatMap(({ queries: own }) => Object.keys(own));
    const typed = Object.values<Dashboard>(DASHBOARDS).flatMap(({ numbers = {} }) => Object.keys(numbers));
    const filled = (text: string) =>
      typed.reduce((query, name) => query.replaceAll(`$${name}`, "2"), text.replaceAll("$namespace", "kafka"));
    const rules = queries.map((text, index) => ({
      record: `panel_${index}`,
      expr: filled(text).replaceAll("$__rate_interval", "5m"),
    }));
    const [lag] = Object.keys(PANELS.lag.queries);
    const shown = `sum(panel_${queries.indexOf(lag ?? "")}{topic="orders"})`;
    await testRules([...groups.slice(0, 1), { name: "panels", rules }], [asked("panels", {}, shown, [10])]);
  });

  it("shows partitions of applications' topics alone, as nobody shares Kafka's own", async () => {
    const [query = ""] = Object.keys(PANELS.topicPartitions.queries);
    const own: Series = { 'kafka_topic_partitions{topic="__consumer_offsets"}': `50x${ASKED}` };
    const shown = `sum(${query.replaceAll("$namespace", "kafka")})`;
    await testRules([], [asked("partitions", own, shown, [27])]);
  });

  it("Debian's Prometheus loads the list of docs/monitoring.md, with the stack's rules", async () => {
    const page = readFileSync(new URL("../../docs/monitoring.md", import.meta.url), "utf8");
    const [, config = ""] = /```yaml\n(# prometheus\.yml\n[^]*?)```/.exec(page) ?? [];
    const rules = JSON.stringify({ groups });
    await checkConfig({ "prometheus.yml": config, "kafka-rules.yaml": rules }, "prometheus.yml");
    const unknown = config.replace("static_configs", "kubernetes_sd_configs");
    await assert.rejects(checkConfig({ "prometheus.yml": unknown, "kafka-rules.yaml": rules }, "prometheus.yml"));
  });

  it("a wrong expectation is told", async () => {
    await assert.rejects(testRules(groups, [asked("well", {}, "vector(1)", [2])]), /well|FAILED/);
  });
});
