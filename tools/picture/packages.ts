/**
 * Installs the panel components that Grafana publishes for plugins. They are only installed when a picture is rendered,
 * because they are larger than this whole project.
 */
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { buildFolderOnce, cacheFolder, cacheKey, type ProgressCallback } from "../../local/cache.ts";
import { runHostCommand } from "../../local/run.ts";

const MANIFEST_FOLDER = join(import.meta.dirname, "packages");

interface Manifest {
  readonly dependencies: Readonly<Record<string, string>>;
}

/** @returns the `node_modules` folder that contains the packages */
export async function installGrafanaPackages(progress: ProgressCallback): Promise<string> {
  const lock = readFileSync(join(MANIFEST_FOLDER, "package-lock.json"), "utf8");
  const { dependencies } = JSON.parse(readFileSync(join(MANIFEST_FOLDER, "package.json"), "utf8")) as Manifest;
  const name = cacheKey("grafana-ui", dependencies["@grafana/ui"] ?? "", lock);
  const folder = await buildFolderOnce(join(cacheFolder(), "tools", name), async (temporary) => {
    progress("installing Grafana's panels");
    cpSync(MANIFEST_FOLDER, temporary, { recursive: true });
    // Some packages only list older React releases as peer dependencies, but they work with this release.
    await runHostCommand("npm", ["ci", "--ignore-scripts", "--legacy-peer-deps", "--no-audit", "--no-fund"], {
      cwd: temporary,
    });
  });
  return join(folder, "node_modules");
}
