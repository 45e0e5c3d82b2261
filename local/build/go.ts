/** Builds the recipes of ./goRecipes.ts into the cache. */
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { cp } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { buildFolderOnce, cacheKey, type ProgressCallback, withCacheLock } from "../cache.ts";
import { LocalSetupError } from "../errors.ts";
import { goVersionProblem, readGoVersion } from "../host.ts";
import { runHostCommand } from "../run.ts";
import { EMBEDDED_VERSIONS, MIN_GO_VERSION } from "../versions.ts";
import { compileGoPackages } from "./goCompiler.ts";
import { GO_BUILD_RECIPES, type GoBuildName, type GoBuildRecipe } from "./goRecipes.ts";
import type { SourcePatch } from "./patches.ts";

/**
 * Returns the cache folder of a recipe's binaries. Its path includes the version and changes whenever the recipe
 * changes.
 */
export function goBinariesFolder(cache: string, name: GoBuildName): string {
  const recipe: GoBuildRecipe = GO_BUILD_RECIPES[name];
  const source = recipe.packages[0] === "." ? readFileSync(mainFile(name), "utf8") : "";
  return join(
    cache,
    "tools",
    cacheKey(name, recipe.version, { ...recipe, source, requirements: requirements(recipe) }),
    "bin",
  );
}

/**
 * Builds a recipe's binaries unless they are already cached. Concurrent calls download their modules at the same time
 * and compile one after the other.
 * @returns the folder that contains the binaries
 * @throws LocalSetupError if no suitable Go is installed, or if the build fails
 */
export async function buildGoBinaries(
  cache: string,
  name: GoBuildName,
  progress: ProgressCallback,
  signal?: AbortSignal,
): Promise<string> {
  const bin = goBinariesFolder(cache, name);
  if (existsSync(bin)) return bin;
  const recipe: GoBuildRecipe = GO_BUILD_RECIPES[name];
  const label = `${name} ${recipe.version}`;
  const problem = goVersionProblem(await readGoVersion());
  if (problem !== undefined) {
    const alternative = recipe.instead === undefined ? "" : ` Or run \`${recipe.instead}\`.`;
    throw new LocalSetupError(`${label} is built from source. ${problem}${alternative}`);
  }
  const build = async (folder: string): Promise<void> => {
    progress(`downloading the source of ${label}`);
    const source = join(folder, "source");
    await writeSourceFolder(source, name, recipe);
    await compileGoPackages({ ...recipe, label, source, output: join(folder, "bin") }, progress, signal);
    for (const [from, to] of Object.entries(recipe.copies ?? {})) {
      cpSync(join((await downloadModule(recipe)).Dir, from), join(folder, to), { recursive: true });
    }
  };
  // Each recipe has its own lock, so that the engine can be built while the cluster starts.
  await withCacheLock(join(cache, "locks", name), progress, () => buildFolderOnce(dirname(bin), build), signal);
  return bin;
}

/** Writes the Go module in which a recipe is built. */
async function writeSourceFolder(source: string, name: string, recipe: GoBuildRecipe): Promise<void> {
  mkdirSync(source);
  writeFileSync(join(source, "go.mod"), await renderGoMod(name, recipe));
  if (recipe.corrections)
    await copyAndPatch((await downloadModule(recipe)).Dir, join(source, PATCHED_FOLDER), recipe.corrections);
  if (recipe.packages[0] === ".") cpSync(mainFile(name), join(source, "main.go"));
  for (const file of recipe.embeds ?? [])
    cpSync(join((await downloadModule(recipe)).Dir, file), join(source, basename(file)));
}

const mainFile = (name: string): string => join(import.meta.dirname, name, "main.go");

/**
 * Returns the `require` lines of a build. A build with `shares` requires the modules of all such builds, so that they
 * all resolve to the same dependency versions.
 */
function requirements(recipe: GoBuildRecipe): string[] {
  const all: readonly GoBuildRecipe[] = recipe.shares ? Object.values(GO_BUILD_RECIPES) : [recipe];
  const modules = all.filter(({ shares, module, isOlder }) => shares === recipe.shares && module !== "" && !isOlder);
  const required = [...modules.map(({ module, version }) => `${module} v${version}`), ...(recipe.requires ?? [])];
  return [...new Set(required)].map((module) => `require ${module}`);
}

/**
 * Returns the go.mod of a build, with its module name, its requirements and the replacements that Kubernetes requires
 * its users to repeat.
 */
async function renderGoMod(name: string, recipe: GoBuildRecipe): Promise<string> {
  // Go only allows importing a module's internal packages from below that module's path.
  const parent = recipe.importsInternal ? recipe.module : "kafka-platform-local";
  const lines = [`module ${parent}/${name}`, `go ${MIN_GO_VERSION}`, ...requirements(recipe)];
  if (recipe.corrections) lines.push(`replace ${recipe.module} => ./${PATCHED_FOLDER}`);
  else if (recipe.isOlder) lines.push(`replace ${recipe.module} => ${recipe.module} v${recipe.version}`);
  if (recipe.shares) {
    const found = await runHostCommand("go", [
      "list",
      "-m",
      "-json",
      `k8s.io/kubernetes@v${EMBEDDED_VERSIONS.kubernetes}`,
    ]);
    const { GoMod } = JSON.parse(found) as { readonly GoMod: string };
    lines.push(...stagingModuleDirectives(readFileSync(GoMod, "utf8"), EMBEDDED_VERSIONS.kubernetes));
  }
  return `${lines.join("\n")}\n`;
}

const PATCHED_FOLDER = "corrected";

/** Copies a module and patches the copy, because Go's module cache is read-only. */
async function copyAndPatch(module: string, copy: string, corrections: readonly SourcePatch[]): Promise<void> {
  await cp(module, copy, { recursive: true });
  await runHostCommand("chmod", ["-R", "u+w", copy]);
  for (const { file, text, instead = "" } of corrections) {
    const path = join(copy, file);
    if (text === undefined) {
      rmSync(path);
      continue;
    }
    const code = readFileSync(path, "utf8");
    if (!code.includes(text)) {
      throw new LocalSetupError(
        `${file} does not contain the text ${JSON.stringify(text)} that the patch replaces; check the module's version`,
      );
    }
    writeFileSync(path, code.replace(text, instead));
  }
}

/** Downloads a module and returns the paths of its folder and its go.mod in Go's module cache. */
async function downloadModule({
  module,
  version,
}: GoBuildRecipe): Promise<{ readonly Dir: string; readonly GoMod: string }> {
  return JSON.parse(await runHostCommand("go", ["mod", "download", "-json", `${module}@v${version}`])) as {
    Dir: string;
    GoMod: string;
  };
}

/**
 * Returns the go.mod lines that correspond to the replacements in Kubernetes' own go.mod. Each staging folder is
 * published as a module with major version 0 and Kubernetes' minor and patch version. Each module is also required
 * explicitly, because Go would otherwise record a different version in the compiled packages and recompile them all for
 * the next binary.
 */
export function stagingModuleDirectives(goMod: string, version: string): string[] {
  const published = `v0.${version.split(".").slice(1).join(".")}`;
  return [...goMod.matchAll(/^\s*(?:replace )?(k8s\.io\/[\w.-]+) => \.\/staging\//gm)].flatMap(([, module = ""]) => [
    `require ${module} ${published}`,
    `replace ${module} => ${module} ${published}`,
  ]);
}
