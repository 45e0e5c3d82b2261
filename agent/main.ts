/**
 * The agent's entry point. It runs the command and then exits explicitly, so that an open socket cannot keep a Job's
 * pod running.
 */
import { runAgentCli } from "./cli.ts";

const code = await runAgentCli(process.argv.slice(2));
// Wait for the streams to flush, because a pipe takes a long document in pieces and exiting early would truncate it.
for (const stream of [process.stdout, process.stderr]) {
  await new Promise<void>((resolve) => {
    stream.write("", () => {
      resolve();
    });
  });
}
process.exit(code);
