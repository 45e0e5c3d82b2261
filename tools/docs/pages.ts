/**
 * Generates the documentation that is derived from the code, both whole pages and tables within hand-written pages.
 * `npm run docs` runs this file.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DASHBOARD_LAYOUTS, type DashboardLayout } from "../../components/monitoring/dashboards/dashboards.ts";
import { monitoringSettings } from "../../components/monitoring/settings.ts";
import { renderAlertsTable } from "./alerts.ts";
import { renderAlertTimesTable } from "./alertTimes.ts";
import {
  renderCommandReferencePage,
  renderCommandsTable,
  renderExitCodesTable,
  renderReleasedFormsTable,
} from "./commands.ts";
import { FIGURE_SECTIONS } from "./figures.ts";
import { FRONT_PAGE_SECTIONS } from "./frontPage.ts";
import { MOVED_PAGES, renderMovedPage } from "./movedPages.ts";
import { renderComponentPoliciesTable, renderNetworkFlowsTable } from "./policies.ts";
import { renderRulesPage } from "./rules.ts";
import { renderSettingsPage } from "./settings.ts";
import { renderMarkdownTable, replaceMarkedSection } from "./table.ts";
import { renderRefusedLevelsTable, renderRestartOnlyTable } from "./taskTables.ts";
import { SUPPORTED_VERSIONS_TABLES } from "./versions.ts";

const DOCS_FOLDER = join(import.meta.dirname, "..", "..", "docs");

type Renderer = () => string | Promise<string>;

const DEFAULT_DASHBOARDS: readonly string[] = monitoringSettings.defaults.dashboards;

const renderDashboardsTable = (): string =>
  renderMarkdownTable(
    ["Key", "Title", "Sections", "Created by default"],
    Object.entries<DashboardLayout>(DASHBOARD_LAYOUTS).map(([key, { title, rows }]) => [
      `\`${key}\``,
      title,
      Object.keys(rows).join(", "),
      DEFAULT_DASHBOARDS.includes(key) ? "yes" : "no",
    ]),
  );

/** Returns a renderer for a hand-written page that fills in its generated tables, which are keyed by marker name. */
const withGeneratedTables =
  (file: string, renderers: Readonly<Record<string, Renderer>>): Renderer =>
  async () => {
    let page = readFileSync(join(DOCS_FOLDER, file), "utf8");
    for (const [name, render] of Object.entries(renderers)) {
      const text = await render();
      page = replaceMarkedSection(page, name, () => text);
    }
    return page;
  };

/** The generated sections of hand-written pages, keyed by the page's path below docs/ and then by marker name. */
const TABLES: Readonly<Record<string, Readonly<Record<string, Renderer>>>> = {
  ...FIGURE_SECTIONS,
  "README.md": FRONT_PAGE_SECTIONS,
  "commands.md": {
    commands: renderCommandsTable,
    "exit-codes": renderExitCodesTable,
    "released-forms": renderReleasedFormsTable,
  },
  "logs.md": { "refused-levels": renderRefusedLevelsTable },
  "restarts.md": { "restart-only": renderRestartOnlyTable },
  "monitoring.md": { dashboards: renderDashboardsTable, "alert-times": renderAlertTimesTable },
  "runbooks/alerts.md": { alerts: renderAlertsTable },
  "security/network-policies.md": { flows: renderNetworkFlowsTable, "own-policies": renderComponentPoliciesTable },
  "supported-versions.md": SUPPORTED_VERSIONS_TABLES,
};

/** The renderer of each generated page, keyed by its path below docs/. */
export const GENERATED_DOC_PAGES: Readonly<Record<string, Renderer>> = {
  "settings.md": renderSettingsPage,
  "command-reference.md": renderCommandReferencePage,
  "rules.md": renderRulesPage,
  ...Object.fromEntries(Object.entries(MOVED_PAGES).map(([file, target]) => [file, () => renderMovedPage(target)])),
  ...Object.fromEntries(
    Object.entries(TABLES).map(([file, renderers]) => [file, withGeneratedTables(file, renderers)]),
  ),
};

if (import.meta.main) {
  for (const [file, page] of Object.entries(GENERATED_DOC_PAGES)) {
    writeFileSync(join(DOCS_FOLDER, file), await page());
    console.log(join("docs", file));
  }
}
