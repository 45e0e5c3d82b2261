/**
 * Disables the Pulumi SDK's promise tracking, which captures a stack trace for each of its promises in order to report
 * those that never settle, and its debug messages. bench/results.md shows what this patch saves.
 *
 * Import this file only in a process that this project owns, because the patch affects every program in the process.
 */
import { createRequire } from "node:module";

const debuggable = createRequire(import.meta.url)("@pulumi/pulumi/runtime/debuggable.js") as {
  debuggablePromise: (promise: Promise<unknown>) => Promise<unknown>;
};
debuggable.debuggablePromise = (promise) => promise;

// Each resource would send three debug messages to the engine, one after another.
const log = createRequire(import.meta.url)("@pulumi/pulumi/log/index.js") as { debug: () => Promise<void> };
log.debug = () => Promise.resolve();
