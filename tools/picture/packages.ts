/** Grafana's panels, which it publishes for plugins: installed when a picture is drawn, as they are larger than all of this project. */
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { cacheFolder, cacheKey, once, type Progress } from "../../local/cache.ts";
import { run } from "../../local/run.ts";

const LOCKED = join(import.meta.dirname, "packages");

interface Manifest {
  readonly dependencies: Readonly<Record<string, string>>;
}

/** @returns their folder `node_modules` */
export async function grafanaPackages(progress: Progress): Promise<string> {
  const lock = readFileSync(join(LOCKED, "package-lock.json"), "utf8");
  const { dependencies } = JSON.parse(readFileSync(join(LOCKED, "package.json"), "utf8")) as Manifest;
  const name = cacheKey("grafana-ui", dependencies["@grafana/ui"] ?? "", lock);
  const folder = await once(join(cacheFolder(), "tools", name), async (temporary) => {
    progress("installing Grafana's panels");
    cpSync(LOCKED, temporary, { recursive: true });
    // Some of them name only older releases of React, and work with this one.
    await run("npm", ["ci", "--ignore-scripts", "--legacy-peer-deps", "--no-audit", "--no-fund"], { cwd: temporary });
  });
  return join(folder, "node_modules");
}
