import assert from "node:assert/strict";
import { parse } from "yaml";
import type { SettingsInput } from "../../../components/schema.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, runWithMocks } from "../../support/mocks/world.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

function make(input: SettingsInput) {
  const { settings } = loadTestSettings(input);
  return runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS));
}
const names = (groups: unknown) => (groups as { name: string }[]).map(({ name }) => name);

describe("Prometheus rules", () => {
  it("R-MON-06 are a PrometheusRule with the labels from monitoring.labels", async () => {
    const { one } = await make({ monitoring: { enabled: true, labels: { release: "prometheus" } } });
    const rule = one("PrometheusRule");
    assert.equal(inputAt(rule, "metadata.labels.release"), "prometheus");
    assert.deepEqual(names(inputAt(rule, "spec.groups")), ["kafka-kafka-recorded", "kafka-kafka-alerts"]);
  });

  it("R-MON-15 R-DOC-07 include the contact, and send alerts to the configured receivers", async () => {
    const notify = {
      contact: "team streaming, #kafka-support",
      slack: { channel: "#kafka-support", secret: "slack" },
      pagerduty: { secret: "pagerduty" },
      email: {
        to: "kafka@example.com",
        from: "alerts@example.com",
        smarthost: "mail.example.com:587",
        login: { username: "alerts", secret: "mail" },
      },
    };
    const { one } = await make({ monitoring: { enabled: true, notify } });
    const [, alerts] = inputAt(one("PrometheusRule"), "spec.groups") as {
      rules: { annotations: { contact: string } }[];
    }[];
    assert.deepEqual([...new Set(alerts?.rules.map(({ annotations }) => annotations.contact))], [notify.contact]);
    assert.deepEqual(inputAt(one("AlertmanagerConfig"), "spec.receivers"), [
      {
        name: "kafka",
        slackConfigs: [{ apiURL: { name: "slack", key: "url" }, channel: "#kafka-support", sendResolved: true }],
        pagerdutyConfigs: [{ routingKey: { name: "pagerduty", key: "key" }, sendResolved: true }],
        // Without a sender and a mail server, Prometheus Operator would stop updating all receivers in the cluster.
        emailConfigs: [
          {
            to: "kafka@example.com",
            from: "alerts@example.com",
            smarthost: "mail.example.com:587",
            authUsername: "alerts",
            authPassword: { name: "mail", key: "password" },
            sendResolved: true,
          },
        ],
      },
    ]);
    const { all } = await make({ monitoring: { enabled: true } });
    assert.deepEqual(all("AlertmanagerConfig"), []);
  });

  it("are a file in a ConfigMap if there is no Prometheus Operator", async () => {
    const { one, all } = await make({ monitoring: { enabled: true, operator: false } });
    assert.deepEqual(all("PrometheusRule"), []);
    const text = inputAt(one("ConfigMap", "monitoring-rules"), "data.[kafka-rules.yaml]") as string;
    assert.deepEqual(names((parse(text) as { groups: unknown }).groups), [
      "kafka-kafka-recorded",
      "kafka-kafka-alerts",
    ]);
  });

  it("R-DSH-02 R-DSH-03 R-MON-07 come with dashboards that Grafana finds by their label", async () => {
    const { all } = await make({ monitoring: { enabled: true, dashboards: ["watch", "cluster"] } });
    const found = all("ConfigMap").filter((one) => inputAt(one, "metadata.labels.grafana_dashboard") === "1");
    const shown = found.map((one) =>
      Object.values(inputAt(one, "data") as Record<string, string>).map((text) => parse(text) as unknown),
    );
    assert.deepEqual(
      shown
        .flat()
        .map((one) => (one as { title: string }).title)
        .sort(),
      ["Kafka Cluster and Brokers", "Kafka Watch Points"],
    );
  });
});
