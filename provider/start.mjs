/**
 * The plugin's entry point, which Pulumi starts for a program that has added this package. It has no top-level await,
 * because it is loaded with `require`.
 */
import "../deploy/nodeVersion.mjs";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { load } from "../deploy/load.mjs";

/**
 * Finds the folder that contains Pulumi.yaml. A plugin starts in the program's folder, which is a subfolder if the
 * project sets `main`.
 */
function findProjectRoot(folder) {
  if (["Pulumi.yaml", "Pulumi.yml"].some((name) => existsSync(join(folder, name)))) return folder;
  return dirname(folder) === folder ? process.cwd() : findProjectRoot(dirname(folder));
}

// File paths in settings are relative to the project root. Pulumi sets this variable for programs, but not for plugins.
process.env.PULUMI_NODEJS_ROOT_DIRECTORY = findProjectRoot(process.cwd());

// Both streams close if the engine is killed. The SDK would then loop forever, trying to report the write error on
// them.
for (const stream of [process.stdout, process.stderr]) stream.on("error", () => process.exit(1));

load("provider/provider").then(({ startProviderServer }) => startProviderServer(process.argv.slice(2)));
