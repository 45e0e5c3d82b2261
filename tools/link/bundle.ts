/**
 * Links the program's modules into a few files, because Node.js spends longer on finding, reading and compiling
 * thousands of small files than most commands spend on their work. Checkouts and the package use the same code.
 */

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { basename, relative, resolve, sep } from "node:path";
import { type BuildOptions, build, type Metafile, type Plugin, transform } from "esbuild";
import type { BuildResult } from "../../agent/bundleCache.ts";
import { adaptKafkaLibrary, KAFKA_LIBRARY_ALIASES } from "../../agent/kafkaLibrary.ts";

/** The modules that a process can start with. `loadLinked` in deploy/load.mjs accepts only these. */
export const ENTRY_MODULES = ["index", "cli/main", "deploy/engine/programServer"];

/** The prefix of a variant's files. The variant `check-` is a second command line with only `check` and `explain`. */
export type VariantPrefix = "" | "check-";

/** These libraries are linked with the program. Pulumi's SDK is not, because its runner has already loaded it. */
const SMALL_LIBRARIES = ["commander", "yaml", "zod"];
/** Each of these libraries is linked into its own file, which an edit of the program does not have to build again. */
const LARGE_LIBRARIES = ["@kubernetes/client-node", "@platformatic/kafka"];

const COMMON_OPTIONS = {
  bundle: true,
  write: false,
  metafile: true,
  platform: "node",
  format: "esm",
  target: "node26",
  legalComments: "none",
  logLevel: "silent",
  tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
} satisfies BuildOptions;

/** The CommonJS libraries need `require`. */
export const REQUIRE_BANNER =
  'import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);';

export interface LinkOptions {
  /** The real path of the folder that contains the modules. */
  readonly root: string;
  readonly extension: ".ts" | ".js";
  /** The URL of that folder at run time, with a final slash. It may be relative to the linked modules. */
  readonly rootUrl: string;
  /** The variants to link. Defaults to all. */
  readonly variants?: readonly VariantPrefix[];
  /** The names of further libraries to link. */
  readonly libraries?: readonly string[];
  /** The ends of the relative imports that refer to an optional module, which is missing. */
  readonly missingModules?: readonly string[];
  /** Returns the result of `link`, which may come from a cache. The key identifies the library and its imported names. */
  readonly cacheLibrary?: (key: string, link: () => Promise<BuildResult<string>>) => Promise<BuildResult<string>>;
}

export interface LinkedProgram {
  /** The code by file name. An entry module has its base name. All these files must be written to one folder. */
  readonly modules: ReadonlyMap<string, string>;
  /** The code by file name, which is a digest. These files must be written to the parent of the modules' folder. */
  readonly libraries: ReadonlyMap<string, string>;
  /** The absolute paths of all files that were read. */
  readonly inputs: readonly string[];
}

export const shortDigest = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 16);

/** Returns the folders of the packages that the files belong to. */
export const packageFoldersOf = (files: readonly string[]): string[] => [
  ...new Set(files.flatMap((file) => /^.*node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(file) ?? [])),
];

/** esbuild also lists modules that are not files, such as `<stdin>`. */
const inputFiles = (root: string, { inputs }: Metafile): string[] =>
  Object.keys(inputs).flatMap((input) => (/^[<(]/.test(input) ? [] : resolve(root, input)));

const isInLibrary = (root: string, file: string): boolean => relative(root, file).split(sep).includes("node_modules");

/** Stands for a large library in the linked code, until the name of the library's file is known. */
const placeholderFor = (library: string): string => `linked-library:${library}`;

const selectLibraries = ({ root, libraries = [] }: LinkOptions): Plugin => ({
  name: "select the libraries to link",
  setup: (bundler) => {
    const linked = [...SMALL_LIBRARIES, ...libraries];
    bundler.onResolve({ filter: /^[@\w]/ }, ({ path, importer, kind }) => {
      if (LARGE_LIBRARIES.includes(path)) return { path: placeholderFor(path), external: true };
      if (kind === "entry-point" || linked.some((name) => `${path}/`.startsWith(`${name}/`))) return undefined;
      if (isInLibrary(root, importer) && !path.startsWith("@pulumi/pulumi")) return undefined;
      return { path, external: true };
    });
  },
});

/**
 * Makes `import.meta` describe the original module, because modules read scripts and jars next to themselves. Subclasses
 * keep their names, because an error reports the name of its class, and the linker renames a class to avoid a collision.
 */
const preserveModuleBehaviour = ({ root, extension }: LinkOptions): Plugin => ({
  name: "preserve import.meta and the names of errors",
  setup: (bundler) => {
    const loader = extension === ".ts" ? "ts" : "js";
    bundler.onLoad({ filter: new RegExp(`\\${extension}$`) }, async ({ path }) => {
      if (isInLibrary(root, path)) return undefined;
      const source = readFileSync(path, "utf8");
      const [usesMeta, keepNames] = [source.includes("import.meta"), /\bclass \w+ extends /.test(source)];
      if (!usesMeta && !keepNames) return { contents: source, loader };
      const { tsconfigRaw, logLevel } = COMMON_OPTIONS;
      const define = { "import.meta": "__meta" };
      const { code } = await transform(source, { loader, keepNames, define, tsconfigRaw, logLevel });
      const file = JSON.stringify(relative(root, path).split(sep).map(encodeURIComponent).join("/"));
      return { contents: usesMeta ? `const __meta = __metaOf(${file});\n${code}` : code, loader: "js" };
    });
  },
});

/**
 * Leaves out the modules that are loaded on demand, such as the other commands and the code of Jobs. The linker makes a
 * file for each combination of them that shares a module, and `check` would have to load more than a hundred files.
 * `check` and `explain` are synchronous, so they load nothing on demand. The report of a failure does so only for errors of a
 * cluster, which these commands never contact.
 */
const onlyCheckCommands: Plugin = {
  name: "only check and explain",
  setup: (bundler) => {
    bundler.onResolve({ filter: /^\./ }, ({ path, kind }) => {
      const isNeeded = /[\\/]commands[\\/](?:check|failure)\.[jt]s$/.test(path);
      return kind === "dynamic-import" && !isNeeded ? { path, external: true } : undefined;
    });
  },
};

/** Adds the helpers only to the files that use them, because a command loads more than a hundred files. */
function withHelpers(code: string, rootUrl: string): string {
  const metaHelper = `function __metaOf(file) {
  const url = new URL(file, new URL(${JSON.stringify(rootUrl)}, import.meta.url));
  const filename = require("node:url").fileURLToPath(url);
  return { url: url.href, filename, dirname: require("node:path").dirname(filename) };
}`;
  if (code.includes("__metaOf(")) return `${REQUIRE_BANNER}\n${metaHelper}\n${code}`;
  return code.includes("typeof require") ? `${REQUIRE_BANNER}\n${code}` : code;
}

/** Returns a module that exports the names that the code imports from a library, so that the rest can be left out. */
function reexportImportedNames(library: string, code: string): string {
  const specifier = `"${placeholderFor(library)}"`;
  if (new RegExp(`(?:import\\(\\s*|\\*(?: as \\S+)? from )${specifier}`).test(code))
    return `export * from "${library}";`;
  const lists = [...code.matchAll(new RegExp(`^import \\{([^}]*)\\} from ${specifier}`, "gm"))];
  const names = lists.flatMap(([, list = ""]) => list.split(",").flatMap((item) => /[\w$]+/.exec(item) ?? []));
  return `export { ${[...new Set(names)].sort().join(", ")} } from "${library}";`;
}

async function linkLibrary(root: string, contents: string): Promise<BuildResult<string>> {
  const { outputFiles, metafile } = await build({
    ...COMMON_OPTIONS,
    absWorkingDir: root,
    stdin: { contents, resolveDir: root },
    // A quarter of the Kubernetes client is comments. The names stay, so that stack traces remain readable.
    minifyWhitespace: true,
    lineLimit: 200,
    banner: { js: REQUIRE_BANNER },
    alias: KAFKA_LIBRARY_ALIASES,
    plugins: [adaptKafkaLibrary],
  });
  return { made: outputFiles[0]?.text ?? "", inputs: inputFiles(root, metafile) };
}

const VARIANTS: Readonly<
  Record<
    VariantPrefix,
    { readonly entries: readonly string[] } & Pick<BuildOptions, "plugins" | "minifyWhitespace" | "lineLimit">
  >
> = {
  "": { entries: ENTRY_MODULES },
  "check-": { entries: ["cli/main"], plugins: [onlyCheckCommands], minifyWhitespace: true, lineLimit: 200 },
};

/** Links the entry modules together, so that a module that several of them import exists only once. */
export async function linkProgram(options: LinkOptions): Promise<LinkedProgram> {
  const { root, extension, rootUrl, variants = ["", "check-"], missingModules = [], cacheLibrary } = options;
  const linkVariant = (prefix: VariantPrefix) => {
    const { entries, plugins = [], ...layout } = VARIANTS[prefix];
    return build({
      ...COMMON_OPTIONS,
      ...layout,
      absWorkingDir: root,
      entryPoints: entries.map((entry) => `./${entry}${extension}`),
      entryNames: `${prefix}[name]`,
      chunkNames: `${prefix}[name]-[hash]`,
      outdir: "linked",
      outExtension: { ".js": ".mjs" },
      splitting: true,
      external: missingModules.map((path) => `*${path}`),
      plugins: [...plugins, selectLibraries(options), preserveModuleBehaviour(options)],
    });
  };
  const results = await Promise.all(variants.map(linkVariant));
  const outputFiles = results.flatMap((result) => result.outputFiles);
  const modules = new Map(outputFiles.map(({ path, text }) => [basename(path), withHelpers(text, rootUrl)]));
  const allCode = [...modules.values()].join("\n");
  const libraries = new Map<string, string>();
  const inputs = results.flatMap(({ metafile }) => inputFiles(root, metafile));
  const linkLargeLibrary = async (library: string): Promise<void> => {
    const entry = reexportImportedNames(library, allCode);
    const link = () => linkLibrary(root, entry);
    const linked = await (cacheLibrary?.(shortDigest(entry), link) ?? link());
    const file = `${shortDigest(linked.made)}.mjs`;
    libraries.set(file, linked.made);
    inputs.push(...linked.inputs);
    for (const [name, code] of modules) modules.set(name, code.replaceAll(placeholderFor(library), `../${file}`));
  };
  await Promise.all(LARGE_LIBRARIES.filter((name) => allCode.includes(placeholderFor(name))).map(linkLargeLibrary));
  return { modules, libraries, inputs };
}
