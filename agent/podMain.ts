/** The entry point of the bundle that pods run. Unlike main.ts, it does not accept the legacy flags. */
import { runAgentCli } from "./cli.ts";
import { flushAndExit } from "./exitProcess.ts";

await flushAndExit(await runAgentCli(process.argv.slice(2)));
