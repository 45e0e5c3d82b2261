/** Recognises a process that plain `pulumi` has started for nothing but this package, and patches the SDK in it. */
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const PACKAGE_ROOT = dirname(dirname(dirname(fileURLToPath(import.meta.url))));
const RUNNER = /[\\/]cmd[\\/]run[\\/]run\.js$/;

const require = createRequire(import.meta.url);
const findRunner = () => Object.keys(require.cache).find((file) => RUNNER.test(file));
const readIfExists = (file) => (existsSync(file) ? readFileSync(file, "utf8") : undefined);

/**
 * Returns whether Pulumi's runner is running a checkout, or the unchanged entry file that `init` writes. The runner
 * removes the entry file from `process.argv`, so this function reads the project in the current folder.
 */
export function runsOnlyThisPackage() {
  const project = readIfExists("Pulumi.yaml");
  if (project === undefined || findRunner() === undefined) return false;
  const main = /^main:(.*)$/m.exec(project)?.[1].trim();
  if (main === undefined) return realpathSync(".") === PACKAGE_ROOT;
  return main === "index.mjs" && readIfExists(main)?.trim() === 'export { default } from "kafka-platform/program";';
}

/**
 * Stops the SDK from collecting debug information that nobody reads. Unlike lightSdk.ts, this patch keeps the detection of
 * promises that never settle, because the runner relies on it to keep an unfinished program from deleting resources.
 */
export function quietRunnerSdk() {
  if (process.env.PULUMI_DEBUG_PROMISE_LEAKS) return;
  const sdk = join(dirname(findRunner()), "..", "..");
  const loaded = (file) => require.cache[join(sdk, file)]?.exports ?? {};

  // Each resource would send three debug messages to the engine, one after another.
  loaded("log/index.js").debug = () => Promise.resolve();

  // Each promise would get a stack trace, which is printed only with PULUMI_DEBUG_PROMISE_LEAKS.
  const debuggable = loaded("runtime/debuggable.js");
  const { debuggablePromise } = debuggable;
  debuggable.debuggablePromise = (promise, context) => {
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    try {
      return debuggablePromise(promise, context);
    } finally {
      Error.stackTraceLimit = stackTraceLimit;
    }
  };

  // V8's debugger would hash and report every module that is loaded. It is enabled again if a function is serialized.
  const hooks = loaded("runtime/closure/v8Hooks.js");
  const disabled = hooks.getSessionAsync?.().then((session) => {
    session.post("Debugger.disable");
    return session;
  });
  hooks.getSessionAsync = async () => {
    const session = await disabled;
    session.post("Debugger.enable");
    return session;
  };
}
