/** A browser without a window, which draws dashboards with Grafana's own panels. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { cacheFolder, type Progress } from "../../local/cache.ts";
import { installPackages } from "../../local/host.ts";
import { run } from "../../local/run.ts";
import { bundlePage } from "./bundle.ts";
import { GAP, LINE, PADDING } from "./layout.ts";
import { grafanaPackages } from "./packages.ts";
import { serve } from "./serve.ts";
import type { Shown } from "./shown.ts";

const PROGRAM = "/usr/bin/chromium-headless-shell";
const FONT = "/usr/share/fonts/opentype/inter";
/** Narrow, as README.md shows it at three quarters of this: in six columns the titles just fit. */
const WIDTH = 1160;
const PIXELS = 1.5;

export interface Browser {
  draw(shown: Shown, file: string): Promise<void>;
}

/** Installs the browser, its font and Grafana's panels where they are missing. */
export async function openBrowser(progress: Progress): Promise<Browser> {
  const log = join(cacheFolder(), "packages.log");
  await installPackages({ "chromium-headless-shell": PROGRAM, "fonts-inter": FONT }, log, progress);
  const packages = await grafanaPackages(progress);
  const page = await bundlePage(packages);
  return {
    draw: async (shown, file) => {
      const server = await serve(page, packages, shown);
      try {
        await photograph(server.url, heightOf(shown), file);
      } finally {
        await server.close();
      }
    },
  };
}

const heightOf = ({ panels }: Shown): number => {
  const ends = panels.map(({ panel: { gridPos } }) => (gridPos ? gridPos.y + gridPos.h : 0));
  return Math.max(...ends) * LINE - GAP + 2 * PADDING;
};

/** @throws Error with what the page wrote to the browser's console: where all is well, it writes nothing */
async function photograph(url: string, height: number, file: string): Promise<void> {
  const profile = mkdtempSync(join(tmpdir(), "browser-"));
  const problems: string[] = [];
  const args = [
    // As root it starts without its sandbox alone.
    ...(process.getuid?.() === 0 ? ["--no-sandbox"] : []),
    "--disable-gpu",
    // Else it asks its maker's servers this and that.
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-quic",
    "--no-first-run",
    `--user-data-dir=${profile}`,
    "--hide-scrollbars",
    `--force-device-scale-factor=${PIXELS}`,
    `--window-size=${WIDTH},${height}`,
    // Milliseconds of a clock of its own, which stands still while something loads.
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
    await run(PROGRAM, args, { limitMs: 300_000, onLine });
  } finally {
    rmSync(profile, { recursive: true, force: true });
  }
  if (problems.length > 0) throw new Error(`The page of the dashboard says:\n${problems.join("\n")}`);
}
