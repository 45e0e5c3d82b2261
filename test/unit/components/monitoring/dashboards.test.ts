import assert from "node:assert/strict";
import type { AlertSettingsView } from "../../../../components/monitoring/alerts/alert.ts";
import { ALL_ALERTS } from "../../../../components/monitoring/alerts/catalogue.ts";
import { prometheusRecordingRules } from "../../../../components/monitoring/alerts/recordingRules.ts";
import { createAlertQueryContext } from "../../../../components/monitoring/alerts/ruleGroups.ts";
import {
  DASHBOARD_KEYS,
  DASHBOARD_LAYOUTS,
  type DashboardKey,
} from "../../../../components/monitoring/dashboards/dashboards.ts";
import { buildGrafanaDashboard } from "../../../../components/monitoring/dashboards/grafana.ts";
import type { DashboardPanelSpec } from "../../../../components/monitoring/dashboards/panelSpec.ts";
import { DASHBOARD_PANELS } from "../../../../components/monitoring/dashboards/panels.ts";
import { alertStack } from "../../../support/monitoring/alertStack.ts";
import { exposedMetricMatcher } from "../../../support/monitoring/exposedMetrics.ts";

const titles = (keys: readonly (keyof typeof DASHBOARD_LAYOUTS)[]) => keys.map((key) => DASHBOARD_LAYOUTS[key].title);

/** Returns the panels of a dashboard, without its rows. */
const shown = (key: DashboardKey, stack = alertStack()) =>
  (buildGrafanaDashboard(key, DASHBOARD_LAYOUTS[key], stack).panels ?? []).flatMap((panel) =>
    "targets" in panel ? [panel] : [],
  );

/** Returns the thresholds at which a panel changes colour, each with its colour. */
function marks(key: DashboardKey, title: string, stack: AlertSettingsView) {
  const panel = shown(key, stack).find((one) => one.title === title);
  return panel?.fieldConfig?.defaults.thresholds?.steps.map(({ value, color }) => [value, color]);
}

describe("dashboards", () => {
  it("R-DSH-01 have the titles that SelfMonitor requires", () => {
    assert.deepEqual(titles(["overview", "consumers", "brokers", "topics"]), [
      "Kafka Overview",
      "Consumer Monitoring",
      "Broker Performance",
      "Topic Analysis",
    ]);
  });

  it("R-DSH-04 query only metrics that are exposed", () => {
    const stack = alertStack();
    const isTold = exposedMetricMatcher(stack, prometheusRecordingRules(createAlertQueryContext(stack)));
    const read = Object.values<DashboardPanelSpec>(DASHBOARD_PANELS).flatMap(({ queries }) =>
      Object.keys(queries).flatMap((text) => [...text.matchAll(/([a-z_]\w*)\{/g)].map(([, name = ""]) => name)),
    );
    assert.ok(read.length > 30);
    assert.deepEqual(
      read.filter((name) => !isTold(name)),
      [],
    );
  });

  it("use the data source variable, and have unique panel ids and query ids", () => {
    for (const [key, dashboard] of Object.entries(DASHBOARD_LAYOUTS)) {
      const {
        panels = [],
        uid = "",
        editable,
      } = buildGrafanaDashboard(`kafka-${key}-0123abcd`, dashboard, alertStack());
      assert.ok(uid.length <= 40 && editable === false, key);
      assert.equal(new Set(panels.map(({ id }) => id)).size, panels.length);
      const shown = panels.flatMap((panel) => ("targets" in panel ? [panel] : []));
      assert.equal(shown.length, Object.values(dashboard.rows).flat().length);
      for (const { datasource, targets = [], description, gridPos } of shown) {
        assert.equal(datasource?.uid, "${datasource}");
        assert.ok(description && gridPos && gridPos.x + gridPos.w <= 24);
        assert.equal(new Set(targets.map((one) => (one as { refId?: string }).refId ?? "")).size, targets.length);
      }
    }
  });

  it("arrange panels in rows of equal height that fill the page width", () => {
    for (const key of DASHBOARD_KEYS) {
      const places = shown(key).map(({ gridPos }) => gridPos ?? { x: 0, y: 0, w: 0, h: 0 });
      for (const y of new Set(places.map((place) => place.y))) {
        const line = places.filter((place) => place.y === y);
        assert.equal(new Set(line.map(({ h }) => h)).size, 1, `${key}, line ${y}`);
        const width = line.reduce((sum, { w }) => sum + w, 0);
        assert.equal(width, 24, `${key}, line ${y}`);
      }
    }
  });

  it("have titles that Grafana does not cut on a small screen", () => {
    // This many letters fit into one grid column, next to the description icon, on a page 1160 pixels wide.
    const letters = 5;
    const all = DASHBOARD_KEYS.flatMap((key) => shown(key));
    const long = all.filter(({ title = "", gridPos }) => title.length > (gridPos?.w ?? 0) * letters);
    assert.deepEqual(
      long.map(({ title }) => title),
      [],
    );
  });

  it("show legends, and derive the minimum query step from the scrape interval", () => {
    const panels = DASHBOARD_KEYS.flatMap((key) => shown(key, alertStack({ interval: "2m" })));
    const charts = panels.filter(({ type }) => type === "timeseries");
    assert.ok(charts.length > 20);
    for (const { options } of charts) {
      assert.equal((options as { legend: { showLegend: boolean } }).legend.showLegend, true);
    }
    const steps = panels.flatMap(({ targets = [] }) => targets.map((one) => (one as { interval?: string }).interval));
    assert.deepEqual([...new Set(steps)], ["120s"]);
  });

  it("mark the thresholds of the stack's alerts", () => {
    const stack = alertStack({ alerts: { KafkaConsumerLagHigh: { threshold: 5000, severity: "info" } } });
    assert.deepEqual(marks("lag", DASHBOARD_PANELS.lag.title, stack), [
      [null, "transparent"],
      [5000, "blue"],
      [10_000, "red"],
    ]);
    assert.deepEqual(marks("overview", DASHBOARD_PANELS.activeController.title, stack), [
      [null, "red"],
      [1, "green"],
      [2, "red"],
    ]);
  });

  it("use the same units as their alerts", () => {
    const units: Readonly<Record<string, string>> = { ms: "ms", seconds: "s", percent: "percent" };
    const pairs = Object.values<DashboardPanelSpec>(DASHBOARD_PANELS).flatMap(({ title, unit, alerts = [] }) =>
      alerts.flatMap((name) => {
        const wanted = units[ALL_ALERTS[name].unit];
        return wanted === undefined ? [] : [[title, unit, wanted] as const];
      }),
    );
    assert.ok(pairs.length > 4);
    assert.deepEqual(
      pairs.filter(([, unit, wanted]) => unit !== wanted),
      [],
    );
  });

  it("have no ZooKeeper panels in KRaft mode", () => {
    const onKraft = { ...alertStack(), coordination: { mode: "kraft", phase: "zookeeper" } } as const;
    const about = (stack: AlertSettingsView) =>
      shown("runtime", stack).filter(({ title }) => title?.startsWith("ZooKeeper"));
    assert.equal(about(alertStack()).length, 2);
    assert.equal(about(onKraft).length, 0);
  });
});
