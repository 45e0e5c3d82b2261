/** The entry point for running the agent by hand. Pods run podMain.ts instead. */
import { loadAgentCommands, runAgentCli } from "./cli.ts";
import { flushAndExit } from "./exitProcess.ts";
import { withLegacyFlags } from "./legacyFlags.ts";

const commands = withLegacyFlags(await loadAgentCommands());
const streams = { out: process.stdout, err: process.stderr };
await flushAndExit(await runAgentCli(process.argv.slice(2), process.env, streams, commands));
