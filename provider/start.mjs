/** What Pulumi starts for a program that has added this package. It is loaded by `require`, so it awaits nothing at its top. */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { load } from "../deploy/load.mjs";

/** The folder of Pulumi.yaml. A plugin starts in that of the program, which lies below it where the project sets `main`. */
function projectOf(folder) {
  if (["Pulumi.yaml", "Pulumi.yml"].some((name) => existsSync(join(folder, name)))) return folder;
  return dirname(folder) === folder ? process.cwd() : projectOf(dirname(folder));
}

// Settings name files relative to it. Pulumi tells it to programs by this variable, and to plugins not at all.
process.env.PULUMI_NODEJS_ROOT_DIRECTORY = projectOf(process.cwd());

// Whoever killed the engine has closed both: the SDK would report that on them, fail at it, and report that, for ever.
for (const stream of [process.stdout, process.stderr]) stream.on("error", () => process.exit(1));

load("provider/provider").then(({ serve }) => serve(process.argv.slice(2)));
