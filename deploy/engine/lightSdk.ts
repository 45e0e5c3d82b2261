/**
 * Disables the Pulumi SDK's promise tracking, which captures a stack trace for each of its promises in order to report
 * those that never settle. This is the only patch of the SDK, and docs/performance.md shows what it saves.
 *
 * Import this file only in a process that this project owns, because the patch affects every program in the process.
 */
import { createRequire } from "node:module";

const debuggable = createRequire(import.meta.url)("@pulumi/pulumi/runtime/debuggable.js") as {
  debuggablePromise: (promise: Promise<unknown>) => Promise<unknown>;
};
debuggable.debuggablePromise = (promise) => promise;
