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

/** Stops the SDK from sending three debug messages for each resource to the engine, one after another. */
export function quietRunnerSdk() {
  const log = require.cache[join(dirname(findRunner()), "..", "..", "log", "index.js")]?.exports;
  if (log) log.debug = () => Promise.resolve();
}
