/**
 * Makes Pulumi's SDK load three large dependencies on their first use, instead of when the SDK is imported. They are
 * needed only to serialize functions and to download Pulumi.
 * Only the command line uses this patch, and bench/results.md shows what it saves.
 */
import Module, { createRequire } from "node:module";

/** parseFunction.js loads the TypeScript compiler. */
const DEFERRED_MODULES = ["./runtime/closure/parseFunction.js", "@npmcli/arborist", "got"];

/** Must be called before the SDK is imported, and only in a process that runs no code of the user. */
export function deferSdkModules() {
  for (const name of DEFERRED_MODULES) {
    try {
      defer(createRequire(createRequire(import.meta.url).resolve("@pulumi/pulumi/package.json")), name);
    } catch (error) {
      // Another release of the SDK may not have the module.
      if (error.code !== "MODULE_NOT_FOUND") throw error;
    }
  }
}

function defer(require, name) {
  const file = require.resolve(name);
  if (require.cache[file]) return;
  const placeholder = Object.assign(new Module(file), { filename: file, loaded: true });
  const get = (_target, key) => {
    // The SDK reads this key when it imports a module.
    if (key === "__esModule") return true;
    if (require.cache[file] === placeholder) Reflect.deleteProperty(require.cache, file);
    return require(file)[key];
  };
  placeholder.exports = new Proxy({}, { get });
  require.cache[file] = placeholder;
}
