/**
 * Bundles the few parts of some large libraries that the compiled package uses, so that users need not install those
 * libraries.
 */
import { globSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { build, type Plugin } from "esbuild";
import { packageFoldersOf, REQUIRE_BANNER } from "../link/bundle.ts";

/**
 * These libraries are safe to inline because no public type refers to them, and none of their objects is exchanged with
 * a user's program.
 */
export const INLINED_LIBRARIES = ["@kubernetes/client-node", "@pulumi/aws"];

const isInlined = (specifier: string) => INLINED_LIBRARIES.some((name) => `${specifier}/`.startsWith(`${name}/`));

/**
 * Marks all other imports as external, because each module of the package must remain a separate file, and the Pulumi
 * SDK must be the copy that the user's program uses.
 */
const externalizeOthers: Plugin = {
  name: "all but the inlined libraries and their dependencies",
  setup: (bundler) => {
    bundler.onResolve({ filter: /./ }, ({ path, importer, kind }) => {
      if (kind === "entry-point" || isInlined(path)) return undefined;
      const isImportedByLibrary = /[\\/]node_modules[\\/]/.test(importer);
      return isImportedByLibrary && !path.startsWith("@pulumi/pulumi") ? undefined : { path, external: true };
    });
  },
};

/**
 * Rewrites the modules that import an inlined library so that they import files in vendor/ instead. The libraries'
 * licences are also written there.
 */
export async function inlineLibraries(folder: string): Promise<void> {
  const modules = globSync("**/*.js", { cwd: folder });
  const findImporters = () =>
    modules.filter((file) => {
      const strings = readFileSync(join(folder, file), "utf8").match(/(?<=["`])@[\w/-]+/g) ?? [];
      return strings.some(isInlined);
    });
  const { metafile } = await build({
    absWorkingDir: folder,
    entryPoints: findImporters(),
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
    plugins: [externalizeOthers],
    banner: { js: REQUIRE_BANNER },
  });
  const remaining = findImporters();
  if (remaining.length > 0)
    throw new Error(
      `${remaining.join(", ")}: found one of ${INLINED_LIBRARIES.join(", ")} loaded at run time, expected an import.`,
    );
  const inputs = Object.keys(metafile.inputs).map((file) => resolve(folder, file));
  writeLicenseNotices(join(folder, "vendor"), inputs);
}

/** Writes the licences of the libraries that the bundled files belong to. */
export function writeLicenseNotices(folder: string, bundledFiles: readonly string[]): void {
  writeFileSync(join(folder, "LICENSES.txt"), packageFoldersOf(bundledFiles).sort().map(licenseNotice).join("\n\n"));
}

function licenseNotice(library: string): string {
  const { name, version, license } = JSON.parse(readFileSync(join(library, "package.json"), "utf8")) as Record<
    string,
    string
  >;
  const texts = readdirSync(library, { withFileTypes: true })
    .filter((entry) => entry.isFile() && /^(?:licen[cs]e|notice)/i.test(entry.name))
    .map((entry) => readFileSync(join(library, entry.name), "utf8").trim());
  return [`==== ${name} ${version} (${license}) ====`, ...texts].join("\n\n");
}
