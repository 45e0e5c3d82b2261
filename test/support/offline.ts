/** Sets up the environment of every test, and of each process that a test starts. */
import { realpathSync } from "node:fs";
import { enableCompileCache, flushCompileCache } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** On macOS the temporary folder is behind a symbolic link, whereas Git and `process.cwd()` report resolved paths. */
process.env["TMPDIR"] = realpathSync(tmpdir());
/** Disables downloads, for example from Pulumi's download site. */
process.env["KAFKA_PLATFORM_FETCH"] = "false";
/** Dozens of processes load the same modules, so they share Node's compile cache in its default folder. */
process.env["NODE_COMPILE_CACHE"] ??= join(tmpdir(), "node-compile-cache");
enableCompileCache(process.env["NODE_COMPILE_CACHE"]);

/**
 * Node writes the cache only when a process exits normally. Writing it after each test file lets the other workers, and
 * the commands that tests start, use it in the same run.
 */
export const mochaHooks = {
  afterAll(): void {
    flushCompileCache();
  },
};
