/** `npm run picture`: brings up a platform, has it work for some minutes, and draws its overview dashboard for README.md. */
import { mkdirSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { dashboardName } from "../../components/monitoring/alerts/objectNames.ts";
import { PlatformUnderTest } from "../../test/support/platformUnderTest.ts";
import { STAGING } from "../../test/support/selfMonitor.ts";
import { ask } from "./ask.ts";
import { openBrowser } from "./browser.ts";
import { startPrometheus } from "./prometheus.ts";
import type { Dashboard } from "./shown.ts";
import { sendTraffic } from "./traffic.ts";

const PICTURE = join(import.meta.dirname, "..", "..", "docs", "images", "overview.png");
/** The rates on the dashboard are means of five minutes, and need as long to be true: these are not shown. */
const [UNSHOWN, SHOWN] = [5, 5];
const MINUTE_MS = 60_000;

const say = (line: string): void => {
  console.log(line);
};

// First, as it takes no cluster to find out that a package is missing.
const browser = await openBrowser(say);
const platform = await PlatformUnderTest.open("picture", {
  ...STAGING,
  // Three processes in place of six: a small machine has some time left to draw.
  controllers: { mode: "combined" },
  monitoring: { enabled: true, operator: false, interval: "5s" },
});
try {
  say("bringing up three brokers");
  await platform.up();
  const prometheus = await startPrometheus(platform.pods, platform.stack.namespace);
  try {
    say(`writing and reading for ${UNSHOWN + SHOWN} minutes`);
    await sendTraffic(platform.client, (UNSHOWN + SHOWN) * 60);
    const end = Date.now();
    const place = { name: dashboardName("kafka", "overview"), namespace: platform.stack.namespace };
    const [text = ""] = Object.values((await platform.pods.core.readNamespacedConfigMap(place)).data ?? {});
    const shown = await ask(prometheus.url, JSON.parse(text) as Dashboard, end - SHOWN * MINUTE_MS, end);
    mkdirSync(dirname(PICTURE), { recursive: true });
    await browser.draw(shown, PICTURE);
    say(`${PICTURE}: ${Math.round(statSync(PICTURE).size / 1000)} kB`);
  } finally {
    await prometheus.stop();
  }
} finally {
  await platform.close();
}
