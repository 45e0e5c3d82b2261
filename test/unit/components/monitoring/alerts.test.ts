import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { ALL_ALERTS } from "../../../../components/monitoring/alerts/catalogue.ts";
import { prometheusRecordingRules } from "../../../../components/monitoring/alerts/recordingRules.ts";
import {
  createAlertQueryContext,
  type PrometheusAlertRule,
  prometheusRuleGroups,
} from "../../../../components/monitoring/alerts/ruleGroups.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { FAULT_SERIES_BY_ALERT } from "../../../support/monitoring/alertCases.ts";
import { ALERT_STACK_IDENTITY, alertStack } from "../../../support/monitoring/alertStack.ts";
import { exposedMetricMatcher } from "../../../support/monitoring/exposedMetrics.ts";
import { projectPath } from "../../../support/paths.ts";
import { loadTestSettings, settingsProblems } from "../../../support/settings/load.ts";

const alertsIn = (groups: ReturnType<typeof prometheusRuleGroups>): PrometheusAlertRule[] =>
  groups.flatMap(({ rules }) => rules.flatMap((rule) => ("alert" in rule ? [rule] : [])));
const ofPreset = (input: SettingsInput) =>
  alertsIn(prometheusRuleGroups(loadTestSettings(input).settings, ALERT_STACK_IDENTITY));
const brief = ({ alert, for: lasting, labels }: PrometheusAlertRule) =>
  `${alert} ${lasting} ${String(labels["severity"])}`;

describe("alerts", () => {
  it("R-ALR-01 R-MON-13 of the voicecore preset are the eight expected alerts", () => {
    assert.deepEqual(ofPreset({ preset: "voicecore", environment: "prod" }).map(brief).sort(), [
      "KafkaBrokerDown 5m critical",
      "KafkaConsumerLagHigh 10m critical",
      "KafkaDiskUsageHigh 10m critical",
      "KafkaISRShrink 10m critical",
      "KafkaLeaderElectionRateHigh 10m critical",
      "KafkaOfflinePartitions 5m critical",
      "KafkaProducerLatencyHigh 5m critical",
      "KafkaUnderReplicatedPartitions 10m critical",
    ]);
  });

  it("R-ALR-02 R-ALR-05 of the selfmonitor preset are the five expected alerts, and use its broker count", () => {
    const alerts = ofPreset({ preset: "selfmonitor", environment: "prod" });
    assert.deepEqual(alerts.map(brief).sort(), [
      "KafkaBrokerDown 1m critical",
      "KafkaConsumerLagHigh 5m critical",
      "KafkaDiskUsageHigh 10m critical",
      "KafkaOfflinePartitions 1m critical",
      "KafkaUnderReplicatedPartitions 5m critical",
    ]);
    assert.match(alerts.find(({ alert }) => alert === "KafkaBrokerDown")?.expr ?? "", / < 5 - /);
  });

  it("allow a whole batch of brokers to be missing during a restart", () => {
    const alerts = ofPreset({ preset: "selfmonitor", environment: "prod", kafka: { maxConcurrentRestarts: 2 } });
    assert.match(
      alerts.find(({ alert }) => alert === "KafkaBrokerDown")?.expr ?? "",
      / < 5 - 2 \* \(max\(kafka_nodes_rolling/,
    );
  });

  it("R-ALR-03 R-TLS-10 of the llm-analytics-hub preset cover only the components that it runs", () => {
    const names = ofPreset({ preset: "llm-analytics-hub", environment: "prod" }).map(({ alert }) => alert);
    assert.ok(names.length >= 25);
    assert.ok(names.includes("KafkaCertificateExpiring") && names.includes("ZookeeperNoLeader"));
    assert.ok(!names.includes("KafkaControllerDown"));
    // The preset's MirrorMaker 2 has no workers until another cluster is configured.
    assert.ok(!names.includes("KafkaConnectDown"));
  });

  it("R-ALR-04 use the stack's thresholds, durations and severities, and have unique names", () => {
    const changed = alertStack({ alerts: { KafkaConsumerLagHigh: { threshold: 5e6, for: "1h", severity: "info" } } });
    const rules = alertsIn(prometheusRuleGroups(changed, ALERT_STACK_IDENTITY));
    const lag = rules.find(({ alert }) => alert === "KafkaConsumerLagHigh");
    assert.match(lag?.expr ?? "", / > 5000000$/);
    assert.deepEqual([lag?.for, lag?.labels["severity"]], ["1h", "info"]);
    assert.deepEqual(rules.map(({ alert }) => alert).sort(), Object.keys(ALL_ALERTS).sort());
  });

  it("each have a fault series that test/engine/alerts.test.ts evaluates with Prometheus", () => {
    assert.deepEqual(Object.keys(FAULT_SERIES_BY_ALERT).sort(), Object.keys(ALL_ALERTS).sort());
  });

  it("of a component exist only if the component is enabled", () => {
    const has = (enabled: boolean) =>
      ofPreset({ monitoring: { enabled: true }, backup: { enabled } }).some(
        ({ alert }) => alert === "KafkaBackupJobFailed",
      );
    assert.deepEqual([has(true), has(false)], [true, false]);
  });

  it("wait for the drift check as long as its schedule requires, and only if it runs", () => {
    const exprFor = (schedule: string | null): string | undefined =>
      ofPreset({ monitoring: { enabled: true }, names: { topicsJob: "topics" }, topics: { drift: { schedule } } }).find(
        ({ alert }) => alert === "KafkaDriftCheckFailed",
      )?.expr;
    assert.match(exprFor("23 * * * *") ?? "", /cronjob="topics-drift".* > 3$/);
    assert.match(exprFor("@daily") ?? "", / > 26$/);
    assert.equal(exprFor(null), undefined);
  });

  it("suggest the correct name for a misspelt alert, or for an alert name from another rule set", () => {
    const meant = {
      UnderReplicatedPartitions: "KafkaUnderReplicatedPartitions",
      ConsumerGroupLag: "KafkaConsumerLagHigh",
      KafkaBrokersDown: "KafkaBrokerDown",
      KafkaConsumerLagHgih: "KafkaConsumerLagHigh",
      OfflinePartitions: "KafkaOfflinePartitions",
      KafkaHeapUsageTooHigh: "KafkaHeapUsageHigh",
    };
    for (const [name, known] of Object.entries(meant)) {
      const [problem] = settingsProblems({ monitoring: { enabled: true, alerts: { [name]: {} } } });
      assert.equal(problem?.path, `monitoring.alerts.${name}`);
      assert.equal(problem.remedy, `did you mean ${known}?`);
    }
    assert.match(settingsProblems({ monitoring: { alerts: { PaymentsSlow: {} } } })[0]?.remedy ?? "", /^remove it/);
  });

  it("R-BKP-08 wait for a backup as long as its schedule requires", () => {
    const stack = alertStack();
    const exprOf = (schedule: string) => {
      const rules = alertsIn(
        prometheusRuleGroups({ ...stack, backup: { ...stack.backup, schedule } }, ALERT_STACK_IDENTITY),
      );
      return rules.find(({ alert }) => alert === "KafkaBackupJobFailed")?.expr ?? "";
    };
    assert.match(exprOf("17 2 * * *"), / > 26$/);
    assert.match(exprOf("0 3 * * 0"), / > 170$/);
  });

  it("check SelfMonitor's sink by time rather than record lag, because it commits only once an hour", () => {
    const settings = loadTestSettings({
      preset: "selfmonitor",
      environment: "prod",
      monitoring: { allAlerts: true },
    }).settings;
    const rules = new Map(
      alertsIn(prometheusRuleGroups(settings, ALERT_STACK_IDENTITY)).map(({ alert, expr }) => [alert, expr]),
    );
    for (const name of ["KafkaConsumerLagHigh", "KafkaConsumerLagCritical", "KafkaConsumerGroupStalled"]) {
      assert.match(rules.get(name) ?? "", /consumergroup!~"connect-backup-user-events"/, name);
    }
    assert.match(rules.get("KafkaSinkLate") ?? "", /consumergroup=~"connect-backup-user-events".* > 7200$/);
  });

  it("R-ALR-06 have system and environment labels, a summary, and a link to an existing runbook heading", () => {
    const anchorOf = (title = "") =>
      title
        .toLowerCase()
        .replaceAll(/[^\w -]/g, "")
        .replaceAll(" ", "-");
    const exists = (url = "") => {
      const [page = "", anchor] = url.replace("https://git.example.com/runbooks/", "").split("#");
      const headings = readFileSync(projectPath("docs/runbooks", page), "utf8").matchAll(/^#+ (.+)$/gm);
      return [...headings].some(([, title]) => anchorOf(title) === anchor);
    };
    const stack = alertStack({ runbooks: "https://git.example.com/runbooks/" });
    for (const { alert, labels, annotations } of alertsIn(prometheusRuleGroups(stack, ALERT_STACK_IDENTITY))) {
      assert.deepEqual([labels["system"], labels["environment"]], ["kafka", "prod"], alert);
      assert.ok(annotations["summary"], alert);
      assert.ok(exists(annotations["runbook_url"]), `${alert}: ${String(annotations["runbook_url"])}`);
    }
  });

  it("R-MON-10 R-MON-11 query only metrics that are exposed", () => {
    const stack = alertStack();
    const isTold = exposedMetricMatcher(stack, prometheusRecordingRules(createAlertQueryContext(stack)));
    const read = prometheusRuleGroups(stack, ALERT_STACK_IDENTITY).flatMap(({ rules }) =>
      rules.flatMap(({ expr }) => [...expr.matchAll(/([a-z_]\w*)\{/g)].map(([, name = ""]) => name)),
    );
    assert.ok(read.length > 40);
    assert.deepEqual(
      read.filter((name) => !isTold(name)),
      [],
    );
    const wanted = "kafka_brokers kafka_topic_partitions kafka_log_size kafka_consumergroup_lag kafka_consumer_lag";
    for (const name of [...wanted.split(" "), "kafka_messages_per_sec", "kafka_bytes_per_sec"])
      assert.ok(isTold(name), name);
  });
});
