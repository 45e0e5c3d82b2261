/** What pages say that follows from the code: whole pages, and tables in hand-written ones. `npm run docs` writes them. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Alert } from "../../components/monitoring/alerts/alert.ts";
import { ALERTS } from "../../components/monitoring/alerts/catalogue.ts";
import { DASHBOARDS, type Dashboard } from "../../components/monitoring/dashboards/dashboards.ts";
import { defaultVersion, requireVersion, VERSION_LINES } from "../../kafka/versions.ts";
import { writeResults } from "../endurance/run.ts";
import { alertTimesTable } from "./alertTimes.ts";
import { flowsTable, ownPoliciesTable } from "./policies.ts";
import { rulesPage } from "./rules.ts";
import { settingsPage } from "./settings.ts";
import { table, withPlace } from "./table.ts";

const DOCS = join(import.meta.dirname, "..", "..", "docs");

type Text = () => string | Promise<string>;

function alertsTable(): string {
  const rows = Object.entries<Alert>(ALERTS).map(([name, alert]) => {
    const { summary, threshold, unit, below, for: lasting, severity, runbook } = alert;
    const sign = below ? "<" : ">";
    return [
      `[\`${name}\`](${runbook.replace(/^alerts\.md/, "")})`,
      summary.replaceAll(/\{\{ \$(?:labels\.)?(\w+)[^}]*\}\}/g, "*$1*"),
      `${unit} ${sign} ${typeof threshold === "function" ? "derived from the settings" : threshold}`,
      lasting,
      severity,
    ];
  });
  return table(["alert", "says", "fires at", "after", "severity"], rows);
}

const dashboardsTable = (): string =>
  table(
    ["key", "title", "rows"],
    Object.entries<Dashboard>(DASHBOARDS).map(([key, { title, rows }]) => [
      `\`${key}\``,
      title,
      Object.keys(rows).join(", "),
    ]),
  );

function versionsTable(): string {
  const rows = VERSION_LINES.map((line) => {
    const { newest, untried, coordination, dynamicQuorum, shareGroups } = requireVersion(`${line}.0`);
    const note = untried
      ? " (only if `kafka.version` names it)"
      : newest === defaultVersion("kraft")
        ? " (default)"
        : "";
    const has = [coordination.includes("zookeeper"), dynamicQuorum, shareGroups];
    return [line, `${newest}${note}`, ...has.map((one) => (one ? "yes" : "no"))];
  });
  return table(["line", "newest patch", "ZooKeeper", "dynamic quorum", "share groups"], rows);
}

/** A hand-written page with its generated tables, by the names of their places. */
const filled =
  (file: string, places: Readonly<Record<string, Text>>): Text =>
  async () => {
    let page = readFileSync(join(DOCS, file), "utf8");
    for (const [name, write] of Object.entries(places)) {
      const text = await write();
      page = withPlace(page, name, () => text);
    }
    return page;
  };

const TABLES: Readonly<Record<string, Readonly<Record<string, Text>>>> = {
  "monitoring.md": { dashboards: dashboardsTable, "alert-times": alertTimesTable },
  "runbooks/alerts.md": { alerts: alertsTable },
  "security/network-policies.md": { flows: flowsTable, "own-policies": ownPoliciesTable },
  "upgrading.md": { versions: versionsTable },
};

/** The text that each page below docs/ is to have. */
export const PAGES: Readonly<Record<string, Text>> = {
  "settings.md": settingsPage,
  "rules.md": rulesPage,
  ...Object.fromEntries(Object.entries(TABLES).map(([file, places]) => [file, filled(file, places)])),
};

if (import.meta.main) {
  for (const [file, page] of Object.entries(PAGES)) {
    writeFileSync(join(DOCS, file), await page());
    console.log(`docs/${file}`);
  }
  writeResults(join(DOCS, ".."));
}
