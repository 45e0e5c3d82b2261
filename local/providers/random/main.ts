/**
 * The plugin's entry point. It prints its port to standard output for the engine, and exits when the engine exits for
 * any reason.
 */
import { startRandomProviderServer } from "./server.ts";

const { port } = await startRandomProviderServer();
process.stdout.write(`${port}\n`);
const parent = process.ppid;
setInterval(() => {
  if (process.ppid !== parent) process.exit(0);
}, 2000).unref();
