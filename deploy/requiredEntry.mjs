/**
 * Makes Pulumi call the default export of an entry file that it has loaded with `require`.
 *
 * Unless package.json has `"type": "module"`, Pulumi's runner (cmd/run/run.js) loads even index.mjs with `require`, and
 * calls the result only if it is a function. For an ES module the result is the module's namespace, so Pulumi would see a
 * program without resources, report no error, and delete the platform.
 */
import { createRequire } from "node:module";
import { types } from "node:util";

const RUNNER = /[\\/]cmd[\\/]run[\\/]run\.js$/;

const require = createRequire(import.meta.url);
const listRunners = () => Object.values(require.cache).filter((cached) => RUNNER.test(cached?.id));

/** Must be called while the entry file is loading. It does nothing in any other process, or if the runner uses `import`. */
export function exposeDefaultExportToPulumi() {
  const children = listRunners().flatMap((runner) => runner.children);
  for (const entry of children.filter(({ loaded }) => !loaded)) {
    // The program may load a second copy of this package.
    if (Object.getOwnPropertyDescriptor(entry, "exports")?.set) continue;
    let { exports } = entry;
    // Node.js assigns the namespace once the entry file has run. Any other way to set it now fails with an error.
    Object.defineProperty(entry, "exports", {
      configurable: false,
      get: () => exports,
      set(value) {
        exports = types.isModuleNamespaceObject(value) && typeof value.default === "function" ? value.default : value;
      },
    });
  }
}

const NOT_CALLED = `The program has ended without calling the default export of kafka-platform/program, so Pulumi would delete the platform.
Unless another error explains this, set "type": "module" in package.json, and let your entry file export or call that function.
To delete the platform, run \`pulumi destroy\`.`;

/**
 * Returns a function that runs `program`, and fails a deployment that ends without having called that function. This is
 * the safeguard for a release of Pulumi whose runner {@link exposeDefaultExportToPulumi} cannot handle.
 */
export function requireCall(program) {
  let wasCalled = false;
  // The event `exit` could be too late, because the runner tells the engine in `beforeExit` that the program is complete.
  process.prependOnceListener("beforeExit", () => {
    if (wasCalled) return;
    const runtime = require("@pulumi/pulumi/runtime");
    // A program that declares other resources may leave the platform out on purpose.
    const declaresResources = listRunners().length > 0 && runtime.getStackResource()?.__childResources?.size > 0;
    if (runtime.getEngine() === undefined || declaresResources) return;
    console.error(NOT_CALLED);
    process.exit(1);
  });
  return () => {
    wasCalled = true;
    return program();
  };
}
