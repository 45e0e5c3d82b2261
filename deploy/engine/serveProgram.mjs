/** The entry point of the process that deploy/engine/programProcess.ts starts. */
import { loadLinked } from "../load.mjs";

// The parent ends this process with SIGTERM, and Node.js writes its compile cache only if a process exits normally.
process.on("SIGTERM", () => process.exit());

await loadLinked("deploy/engine/programServer");
