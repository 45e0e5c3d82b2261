/** Loads the program's modules from their compiled, linked or source files. */
import { existsSync, realpathSync } from "node:fs";
import module from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";

const isPackage = import.meta.url.includes("/node_modules/");
/**
 * A checkout is recognised by its tsconfig.json, because an archive such as a Pulumi plugin can be unpacked anywhere.
 * Any compiled JavaScript in a checkout is left over from `npm pack`.
 */
const isCheckout = existsSync(new URL("../tsconfig.json", import.meta.url));

/**
 * Imports a module of the program. An installed package contains compiled JavaScript, and in a checkout Node.js runs the
 * TypeScript directly. tsx is used for a package that was installed without its scripts, because Node.js does not strip
 * types under node_modules.
 * @param path the module's path relative to the program's folder, without the extension
 */
export async function load(path) {
  const compiled = new URL(`../${path}.js`, import.meta.url);
  const useCompiled = !isCheckout && existsSync(compiled);
  if (useCompiled || (process.features.typescript && !isPackage)) {
    module.enableCompileCache();
    module.registerHooks({ resolve });
  } else {
    const { register } = await import("tsx/esm/api");
    register();
    process.setSourceMapsEnabled(false);
  }
  return import(useCompiled ? compiled.href : new URL(`../${path}.ts`, import.meta.url).href);
}

/**
 * Imports an entry module in its linked form (tools/link), or like {@link load} if there is none. Call it only in a
 * process that runs no code of the user, because a module that the user imports would exist twice.
 * @param prefix selects a smaller variant of the module, if the linker has made one with this prefix
 */
export async function loadLinked(path, prefix = "") {
  module.enableCompileCache();
  const folder = process.env.KAFKA_PLATFORM_SOURCES === "1" ? undefined : await findLinkedFolder(prefix);
  return folder === undefined
    ? load(path)
    : import(pathToFileURL(`${folder}/${prefix}${path.split("/").at(-1)}.mjs`).href);
}

async function findLinkedFolder(prefix) {
  const pathOf = (file) => fileURLToPath(new URL(`../${file}`, import.meta.url));
  // A package that was installed from git is not linked.
  if (!isCheckout) return existsSync(pathOf("linked/program")) ? pathOf("linked/program") : undefined;
  if (isPackage || !process.features.typescript) return undefined;
  try {
    return await (await import("../tools/link/cache.ts")).ensureLinked(realpathSync(pathOf("")), prefix);
  } catch {
    // The sources work without a writable cache, and Node.js reports any syntax error in them.
    return undefined;
  }
}

/**
 * Resolves relative imports directly, because they already specify the exact file. Node's own resolver would take half
 * of the load time for the hundreds of small files.
 */
function resolve(specifier, context, next) {
  if (!specifier.startsWith(".") || !context.conditions.includes("import")) return next(specifier, context);
  const url = new URL(specifier, context.parentURL);
  // Node reports a missing file itself, because callers use its error to distinguish an optional module from a broken
  // module.
  if (!existsSync(url)) return next(specifier, context);
  return { url: url.href, shortCircuit: true, ...(url.href.endsWith(".ts") ? { format: "module-typescript" } : {}) };
}
