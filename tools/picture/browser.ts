/** Renders dashboards in a headless browser, using Grafana's own panel components. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { cacheFolder, type ProgressCallback } from "../../local/cache.ts";
import { installDebianPackages } from "../../local/debianPackages.ts";
import { runHostCommand } from "../../local/run.ts";
import { bundleDashboardPage } from "./bundle.ts";
import type { DashboardWithData } from "./dashboardData.ts";
import { DASHBOARD_PADDING_PX, GRID_ROW_HEIGHT_PX, PANEL_GAP_PX } from "./layout.ts";
import { installGrafanaPackages } from "./packages.ts";
import { serveDashboardPage } from "./serve.ts";

const CHROMIUM_PATH = "/usr/bin/chromium-headless-shell";
const FONT = "/usr/share/fonts/opentype/inter";
/**
 * The picture is narrow because README.md shows it at three quarters of this width. The titles just fit into panels
 * that are six columns wide.
 */
const WIDTH = 1160;
const DEVICE_SCALE_FACTOR = 1.5;

export interface DashboardBrowser {
  draw(dashboard: DashboardWithData, file: string): Promise<void>;
}

/** Installs the browser, its font and Grafana's packages if they are missing. */
export async function prepareDashboardBrowser(progress: ProgressCallback): Promise<DashboardBrowser> {
  const log = join(cacheFolder(), "packages.log");
  await installDebianPackages({ "chromium-headless-shell": CHROMIUM_PATH, "fonts-inter": FONT }, log, progress);
  const packages = await installGrafanaPackages(progress);
  const page = await bundleDashboardPage(packages);
  return {
    draw: async (dashboard, file) => {
      const server = await serveDashboardPage(page, packages, dashboard);
      try {
        await takeScreenshot(server.url, dashboardHeight(dashboard), file);
      } finally {
        await server.close();
      }
    },
  };
}

const dashboardHeight = ({ panels }: DashboardWithData): number => {
  const ends = panels.map(({ panel: { gridPos } }) => (gridPos ? gridPos.y + gridPos.h : 0));
  return Math.max(...ends) * GRID_ROW_HEIGHT_PX - PANEL_GAP_PX + 2 * DASHBOARD_PADDING_PX;
};

/** @throws Error if the page writes anything to the browser's console, which only happens when something is wrong */
async function takeScreenshot(url: string, height: number, file: string): Promise<void> {
  const profile = mkdtempSync(join(tmpdir(), "browser-"));
  const problems: string[] = [];
  const args = [
    // Chromium only starts as root if its sandbox is disabled.
    ...(process.getuid?.() === 0 ? ["--no-sandbox"] : []),
    "--disable-gpu",
    // These flags stop Chromium from contacting its vendor's servers.
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-quic",
    "--no-first-run",
    `--user-data-dir=${profile}`,
    "--hide-scrollbars",
    `--force-device-scale-factor=${DEVICE_SCALE_FACTOR}`,
    `--window-size=${WIDTH},${height}`,
    // The budget is in milliseconds of virtual time, which pauses while a resource is loading.
    "--virtual-time-budget=10000",
    "--enable-logging=stderr",
    `--screenshot=${file}`,
    url,
  ];
  const onLine = (line: string): void => {
    const [, message] = /:CONSOLE:\d+\] (.*)/.exec(line) ?? [];
    if (message !== undefined) problems.push(message);
  };
  try {
    await runHostCommand(CHROMIUM_PATH, args, { timeoutMs: 300_000, onLine });
  } finally {
    rmSync(profile, { recursive: true, force: true });
  }
  if (problems.length > 0) throw new Error(`The page of the dashboard says:\n${problems.join("\n")}`);
}
