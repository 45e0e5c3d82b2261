/** What holds for every test, and for each process that it starts. */
import { realpathSync } from "node:fs";
import { enableCompileCache, flushCompileCache } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** On macOS the temporary folder is behind a symbolic link, whereas Git and `process.cwd()` report resolved paths. */
process.env["TMPDIR"] = realpathSync(tmpdir());
/** Nothing is fetched from Pulumi's download site. */
process.env["KAFKA_PLATFORM_FETCH"] = "false";
/** Dozens of processes load the same modules: Node's own place for what it has compiled of them. */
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
