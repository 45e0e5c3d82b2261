/**
 * `npm run picture` deploys a platform, sends traffic to it for a few minutes, and renders its overview dashboard for
 * README.md.
 */
import { mkdirSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { dashboardConfigMapName } from "../../components/monitoring/alerts/objectNames.ts";
import { PlatformUnderTest } from "../../test/support/cluster/platformUnderTest.ts";
import { SELFMONITOR_STAGING } from "../../test/support/settings/selfMonitor.ts";
import { prepareDashboardBrowser } from "./browser.ts";
import type { GrafanaDashboardJson } from "./dashboardData.ts";
import { startHostPrometheus } from "./prometheus.ts";
import { queryDashboardData } from "./query.ts";
import { sendSampleTraffic } from "./traffic.ts";

const PICTURE = join(import.meta.dirname, "..", "..", "docs", "images", "overview.png");
/** The dashboard's rates are five-minute averages, so the first five minutes are inaccurate and are not shown. */
const [WARM_UP_MINUTES, SHOWN_MINUTES] = [5, 5];
const MINUTE_MS = 60_000;

const log = (line: string): void => {
  console.log(line);
};

// Prepare the browser first, so that a missing package is reported before the cluster is started.
const browser = await prepareDashboardBrowser(log);
const platform = await PlatformUnderTest.open("picture", {
  ...SELFMONITOR_STAGING,
  // Combined nodes need three processes instead of six, which leaves a small machine enough CPU for rendering.
  controllers: { mode: "combined" },
  monitoring: { enabled: true, operator: false, interval: "5s" },
});
try {
  log("bringing up three brokers");
  await platform.up();
  const prometheus = await startHostPrometheus(platform.pods, platform.stack.namespace);
  try {
    log(`writing and reading for ${WARM_UP_MINUTES + SHOWN_MINUTES} minutes`);
    await sendSampleTraffic(platform.client, (WARM_UP_MINUTES + SHOWN_MINUTES) * 60);
    const end = Date.now();
    const configMapRef = { name: dashboardConfigMapName("kafka", "overview"), namespace: platform.stack.namespace };
    const [text = ""] = Object.values((await platform.pods.core.readNamespacedConfigMap(configMapRef)).data ?? {});
    const dashboardData = await queryDashboardData(
      prometheus.url,
      JSON.parse(text) as GrafanaDashboardJson,
      end - SHOWN_MINUTES * MINUTE_MS,
      end,
    );
    mkdirSync(dirname(PICTURE), { recursive: true });
    await browser.draw(dashboardData, PICTURE);
    log(`${PICTURE}: ${Math.round(statSync(PICTURE).size / 1000)} kB`);
  } finally {
    await prometheus.stop();
  }
} finally {
  await platform.close();
}
