/** Puts into a compiled package the little that it uses of some large libraries, so that nobody has to install them. */
import { globSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { build, type Plugin } from "esbuild";

/** No public type names them, and none of their objects comes from a user's program or goes to one. */
export const INLINED = ["@kubernetes/client-node", "@pulumi/aws"];

const isInlined = (specifier: string) => INLINED.some((name) => `${specifier}/`.startsWith(`${name}/`));

/** Every module of the package stays a file of its own, and the Pulumi SDK has to be the one of the user's program. */
const others: Plugin = {
  name: "all but the inlined libraries and their dependencies",
  setup: (bundler) => {
    bundler.onResolve({ filter: /./ }, ({ path, importer, kind }) => {
      if (kind === "entry-point" || isInlined(path)) return undefined;
      const isOfLibrary = /[\\/]node_modules[\\/]/.test(importer);
      return isOfLibrary && !path.startsWith("@pulumi/pulumi") ? undefined : { path, external: true };
    });
  },
};

/** Rewrites the modules that import such a library to import files in vendor/, which also gets the libraries' licences. */
export async function inline(folder: string): Promise<void> {
  const modules = globSync("**/*.js", { cwd: folder });
  const users = () =>
    modules.filter((file) => {
      const strings = readFileSync(join(folder, file), "utf8").match(/(?<=["`])@[\w/-]+/g) ?? [];
      return strings.some(isInlined);
    });
  const { metafile } = await build({
    absWorkingDir: folder,
    entryPoints: users(),
    outbase: ".",
    outdir: ".",
    allowOverwrite: true,
    bundle: true,
    splitting: true,
    chunkNames: "vendor/[hash]",
    platform: "node",
    format: "esm",
    metafile: true,
    logLevel: "error",
    plugins: [others],
    // For the libraries that are CommonJS.
    banner: {
      js: 'import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);',
    },
  });
  const left = users();
  if (left.length > 0)
    throw new Error(`${left.join(", ")}: found one of ${INLINED.join(", ")} loaded at run time, expected an import.`);
  const libraries = Object.keys(metafile.inputs).flatMap(
    (file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file) ?? [],
  );
  const notices = [...new Set(libraries)].sort().map((library) => notice(resolve(folder, library)));
  writeFileSync(join(folder, "vendor", "LICENSES.txt"), notices.join("\n\n"));
}

function notice(library: string): string {
  const { name, version, license } = JSON.parse(readFileSync(join(library, "package.json"), "utf8")) as Record<
    string,
    string
  >;
  const texts = readdirSync(library, { withFileTypes: true })
    .filter((entry) => entry.isFile() && /^(?:licen[cs]e|notice)/i.test(entry.name))
    .map((entry) => readFileSync(join(library, entry.name), "utf8").trim());
  return [`==== ${name} ${version} (${license}) ====`, ...texts].join("\n\n");
}
