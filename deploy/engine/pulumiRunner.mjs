/** Recognises a process that plain `pulumi` has started for nothing but this package, and patches the SDK in it. */
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { runsOnlyThisPackage } from "../entryFile.mjs";

const PACKAGE_ROOT = dirname(dirname(dirname(fileURLToPath(import.meta.url))));
const RUNNER = /[\\/]cmd[\\/]run[\\/]run\.js$/;

const require = createRequire(import.meta.url);
const findRunner = () => Object.keys(require.cache).find((file) => RUNNER.test(file));

/** The runner removes its arguments from `process.argv`, but a diagnostic report still has them. */
function readCommandLine() {
  const { report } = process;
  const { excludeNetwork } = report;
  // The report would otherwise look up the host name of every open socket.
  report.excludeNetwork = true;
  try {
    return report.getReport().header.commandLine;
  } finally {
    report.excludeNetwork = excludeNetwork;
  }
}

/**
 * Returns whether Pulumi's runner was started for this package alone. The Pulumi.yaml in the current folder cannot tell,
 * because another project may run a file of that folder.
 */
export function isAloneInRunner() {
  if (findRunner() === undefined || process.report === undefined) return false;
  const nodeOptions = process.execArgv.join(" ");
  // The engine passes the program as the last argument.
  return runsOnlyThisPackage({ program: readCommandLine().at(-1), nodeOptions }, PACKAGE_ROOT);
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
