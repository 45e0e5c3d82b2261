/** Loads modules of the program as this Node can read them. */
import { existsSync } from "node:fs";
import module from "node:module";

const isPackage = import.meta.url.includes("/node_modules/");
/** An archive may be unpacked anywhere, as a plugin of Pulumi is. JavaScript in a checkout is left over from an `npm pack`. */
const isCheckout = existsSync(new URL("../tsconfig.json", import.meta.url));

/**
 * An installed package has them as JavaScript. In a checkout Node takes them as they are, from 22.18 on; tsx reads them for an older one,
 * and for a package that was installed without its scripts, as Node reads no types there.
 * @param path of the module below the program's folder, without its ending
 */
export async function load(path) {
  const compiled = new URL(`../${path}.js`, import.meta.url);
  const made = !isCheckout && existsSync(compiled);
  if (made || (process.features.typescript && !isPackage)) {
    // Node 20 has neither.
    module.enableCompileCache?.();
    module.registerHooks?.({ resolve });
  } else {
    const { register } = await import("tsx/esm/api");
    register();
    process.setSourceMapsEnabled(false);
  }
  return import(made ? compiled.href : new URL(`../${path}.ts`, import.meta.url).href);
}

/** Half of the time for hundreds of small files would be Node's search for each, though a relative import names the very file. */
function resolve(specifier, context, next) {
  if (!specifier.startsWith(".") || !context.conditions.includes("import")) return next(specifier, context);
  const url = new URL(specifier, context.parentURL);
  // One that is not there gets Node's own error, by which an optional module is told from a broken one.
  if (!existsSync(url)) return next(specifier, context);
  return { url: url.href, shortCircuit: true, ...(url.href.endsWith(".ts") ? { format: "module-typescript" } : {}) };
}
