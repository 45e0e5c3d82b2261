/** The entry point of the bundle that pods run. Unlike main.ts, it does not accept the legacy flags. */
import { startJsonLogging } from "../components/shared/runtime/jsonLogging.ts";
import { runAgentCli } from "./cli.ts";
import { flushAndExit } from "./exitProcess.ts";

const args = process.argv.slice(2);
const streams = startJsonLogging(`agent.${args[0] ?? "help"}`);
await flushAndExit(await runAgentCli(args, process.env, streams));
