/** The entry point that `pulumi` runs. It loads index.ts. */
import "./nodeVersion.mjs";
import { isAloneInRunner, quietRunnerSdk } from "./engine/pulumiRunner.mjs";
import { load, loadLinked } from "./load.mjs";
import { exposeDefaultExportToPulumi, requireCall } from "./requiredEntry.mjs";

// The SDK captures a stack trace for every resource, and applying source maps to them takes longer than all other work.
Error.prepareStackTrace = undefined;

// Both streams close if the engine is killed. The SDK would then loop forever, trying to report the write error on
// them.
for (const stream of [process.stdout, process.stderr]) stream.on("error", () => process.exit(1));

exposeDefaultExportToPulumi();

// A user's own program gets the unpatched SDK, and the same modules as from `import "kafka-platform"`.
const isAlone = isAloneInRunner();
if (isAlone) quietRunnerSdk();

export default requireCall(async () => (await (isAlone ? loadLinked : load)("index")).default());
