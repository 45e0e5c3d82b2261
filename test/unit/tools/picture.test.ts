/** Tests the Prometheus queries of `npm run picture`, and that it draws no panel without data. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { DASHBOARD_LAYOUTS } from "../../../components/monitoring/dashboards/dashboards.ts";
import { buildGrafanaDashboard } from "../../../components/monitoring/dashboards/grafana.ts";
import type { GrafanaDashboardJson } from "../../../tools/picture/dashboardData.ts";
import { queryDashboardData } from "../../../tools/picture/query.ts";
import { alertStack } from "../../support/monitoring/alertStack.ts";

const [FROM, TO] = [1_800_000_000_000, 1_800_000_480_000];

describe("the picture of the overview dashboard", () => {
  const dashboard = buildGrafanaDashboard(
    "overview",
    DASHBOARD_LAYOUTS.overview,
    alertStack(),
  ) as unknown as GrafanaDashboardJson;
  const asked: { readonly path: string; readonly form: URLSearchParams }[] = [];
  let found: object = {};
  let server: Server;
  let url = "";

  before(async () => {
    server = createServer((request, response) => {
      void text(request).then((body) => {
        const [path, form] = [request.url ?? "", new URLSearchParams(body)];
        asked.push({ path, form });
        const point = [TO / 1000, "12"];
        const series = {
          metric: { topic: "orders" },
          ...(path.endsWith("range") ? { values: [point] } : { value: point }),
        };
        response.end(JSON.stringify({ status: "success", data: { result: [series] }, ...found }));
      });
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  after(() => server.close());

  it("contains the results of each panel's queries, for the stack's namespace", async () => {
    const { panels, rows } = await queryDashboardData(url, dashboard, FROM, TO);
    assert.deepEqual(
      rows.map(({ title }) => title),
      Object.keys(DASHBOARD_LAYOUTS.overview.rows),
    );
    assert.equal(panels.length, Object.values(DASHBOARD_LAYOUTS.overview.rows).flat().length);
    assert.equal(asked.length, panels.flatMap(({ panel }) => panel.targets ?? []).length);
    for (const { path, form } of asked) {
      assert.match(form.get("query") ?? "", /namespace="kafka"/);
      assert.equal(form.get(path.endsWith("range") ? "end" : "time"), String(TO / 1000));
    }
    const bars = panels.find(({ panel }) => panel.type === "bargauge");
    assert.deepEqual(bars?.series, [{ name: "orders", times: [TO], values: [12] }]);
  });

  it("is not drawn if a query fails or returns no data", async () => {
    found = { error: "parse error" };
    await assert.rejects(queryDashboardData(url, dashboard, FROM, TO), /parse error/);
    found = { data: { result: [] } };
    await assert.rejects(queryDashboardData(url, dashboard, FROM, TO), /Prometheus has nothing/);
  });
});
