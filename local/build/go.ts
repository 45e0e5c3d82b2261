import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { buildFolderOnce, cacheKey, type ProgressCallback, withCacheLock } from "../cache.ts";
import { LocalSetupError } from "../errors.ts";
import { goVersionProblem, readGoVersion } from "../host.ts";
import { runHostCommand } from "../run.ts";
import { EMBEDDED_VERSIONS, pluginInstallCommand, pulumiSdkVersion } from "../versions.ts";
import { compileGoPackages } from "./goCompiler.ts";
import { CERT_MANAGER_PATCHES, KUBERNETES_PROVIDER_PATCHES, PULUMI_CLI_PATCHES, type SourcePatch } from "./patches.ts";

/** Describes how to build a set of binaries from one Go module. */
export interface GoBuildRecipe {
  /** The module path, which is empty for a program without dependencies. */
  module: string;
  version: string;
  /** The import paths of the main packages. `.` stands for this project's main package in `build/<name>`. */
  packages: readonly string[];
  /** The values of the linker's `-X` flags, which set the version that a binary reports. */
  variables?: readonly string[];
  /** The build tags, separated by commas. */
  tags?: string;
  /** A command that installs the binary without Go, if there is such a command. */
  instead?: string;
  corrections?: readonly SourcePatch[];
  /** Whether this project's main package imports internal packages of the module. */
  importsInternal?: true;
  /** The files of the module that this project's main package embeds. */
  embeds?: readonly string[];
  /** Maps folders of the module to the folders, next to the binaries, that they are copied to. */
  copies?: Readonly<Record<string, string>>;
  /**
   * Whether the build uses the same dependency versions as Kubernetes and the other builds with this flag, so that Go
   * compiles each dependency only once.
   */
  shares?: true;
  /** Whether the module is older than the version that the other shared builds require, and must replace it. */
  isOlder?: true;
}

const kubernetesVersion = EMBEDDED_VERSIONS.kubernetes;

function kubernetesRecipe(...commands: string[]): GoBuildRecipe {
  return {
    module: "k8s.io/kubernetes",
    version: kubernetesVersion,
    packages: commands.map((name) => `k8s.io/kubernetes/cmd/${name}`),
    variables: [
      `k8s.io/component-base/version.gitVersion=v${kubernetesVersion}`,
      `k8s.io/component-base/version.gitMajor=${kubernetesVersion.split(".")[0] ?? ""}`,
      `k8s.io/component-base/version.gitMinor=${kubernetesVersion.split(".")[1] ?? ""}`,
    ],
    shares: true,
  };
}

const pulumi = {
  module: "github.com/pulumi/pulumi/pkg/v3",
  version: EMBEDDED_VERSIONS.pulumi,
  packages: ["github.com/pulumi/pulumi/pkg/v3/cmd/pulumi"],
  variables: [`github.com/pulumi/pulumi/sdk/v3/go/common/version.Version=v${EMBEDDED_VERSIONS.pulumi}`],
};

/** The recipes for everything that is built from source, keyed by the name of the folder in the cache. */
export const GO_BUILD_RECIPES = {
  kubernetes: kubernetesRecipe("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy"),
  kubectl: kubernetesRecipe("kubectl"),
  coredns: { module: "github.com/coredns/coredns", version: EMBEDDED_VERSIONS.coredns, packages: ["."], shares: true },
  "local-path-provisioner": {
    module: "github.com/rancher/local-path-provisioner",
    version: EMBEDDED_VERSIONS.localPathProvisioner,
    packages: ["github.com/rancher/local-path-provisioner"],
    shares: true,
  },
  "cert-manager": {
    module: "github.com/cert-manager/cert-manager",
    version: EMBEDDED_VERSIONS.certManager,
    packages: ["."],
    copies: { "deploy/crds": "crds" },
    corrections: CERT_MANAGER_PATCHES,
    shares: true,
  },
  /** A first `npm start` does not build the webhook. `npm run local -- up` and the tests do. */
  "cert-manager-webhook": {
    module: "github.com/cert-manager/cert-manager",
    version: EMBEDDED_VERSIONS.certManager,
    packages: ["."],
    importsInternal: true,
    shares: true,
  },
  /** Evaluates network policies. Only the tests use it. */
  cyclonus: { module: "github.com/mattfenwick/cyclonus", version: EMBEDDED_VERSIONS.cyclonus, packages: ["."] },
  /** An S3 server, which only the tests use. */
  versitygw: {
    module: "github.com/versity/versitygw",
    version: EMBEDDED_VERSIONS.versitygw,
    packages: ["github.com/versity/versitygw/cmd/versitygw"],
  },
  /** Only the tests use the operator and this Prometheus. Unlike Debian's build, this Prometheus can discover pods. */
  "prometheus-operator": {
    module: "github.com/prometheus-operator/prometheus-operator",
    version: EMBEDDED_VERSIONS.prometheusOperator,
    packages: ["github.com/prometheus-operator/prometheus-operator/cmd/operator"],
  },
  prometheus: {
    module: "github.com/prometheus/prometheus",
    version: EMBEDDED_VERSIONS.prometheus,
    packages: ["github.com/prometheus/prometheus/cmd/prometheus"],
    tags: "remove_all_sd,enable_kubernetes_sd",
  },
  pause: { module: "", version: EMBEDDED_VERSIONS.pause, packages: ["."] },
  pulumi: {
    ...pulumi,
    corrections: PULUMI_CLI_PATCHES,
    shares: true,
  },
  /** The CLI with support for state and secrets that are stored in a cloud. */
  "pulumi-with-clouds": {
    ...pulumi,
    shares: true,
  },
  "pulumi-language-nodejs": {
    module: "github.com/pulumi/pulumi/sdk/v3",
    version: EMBEDDED_VERSIONS.pulumiLanguageHost,
    packages: ["github.com/pulumi/pulumi/sdk/v3/nodejs/cmd/pulumi-language-nodejs"],
    shares: true,
    isOlder: true,
  },
  /**
   * Generates SDKs for Python and Go, and only the tests use it. The language host for YAML is built with it because
   * they use the same libraries.
   */
  "pulumi-sdk": {
    module: "github.com/pulumi/pulumi-yaml",
    version: EMBEDDED_VERSIONS.pulumiYaml,
    packages: [".", "github.com/pulumi/pulumi-yaml/cmd/pulumi-language-yaml"],
  },
  "pulumi-resource-kubernetes": {
    module: "github.com/pulumi/pulumi-kubernetes/provider/v4",
    version: EMBEDDED_VERSIONS.pulumiKubernetes,
    packages: ["."],
    // Report the version that the SDK requests, because the engine warns about an older provider on every run.
    variables: [
      `github.com/pulumi/pulumi-kubernetes/provider/v4/pkg/version.Version=${pulumiSdkVersion("kubernetes")}`,
    ],
    instead: pluginInstallCommand("kubernetes"),
    corrections: KUBERNETES_PROVIDER_PATCHES,
    embeds: ["schema.json", "terraform-mapping.json"].map((file) => `cmd/pulumi-resource-kubernetes/${file}`),
    shares: true,
  },
} satisfies Record<string, GoBuildRecipe>;

/** The name of a build recipe. */
export type GoBuildName = keyof typeof GO_BUILD_RECIPES;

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
  await withCacheLock(join(cache, "locks", name), progress, () => buildFolderOnce(dirname(bin), build));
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
  return [...new Set(modules.map(({ module, version }) => `require ${module} v${version}`))];
}

/**
 * Returns the go.mod of a build, with its module name, its requirements and the replacements that Kubernetes requires
 * its users to repeat.
 */
async function renderGoMod(name: string, recipe: GoBuildRecipe): Promise<string> {
  // Go only allows importing a module's internal packages from below that module's path.
  const parent = recipe.importsInternal ? recipe.module : "kafka-platform-local";
  const lines = [`module ${parent}/${name}`, "go 1.25.0", ...requirements(recipe)];
  if (recipe.corrections) lines.push(`replace ${recipe.module} => ./${PATCHED_FOLDER}`);
  if (recipe.isOlder) lines.push(`replace ${recipe.module} => ${recipe.module} v${recipe.version}`);
  if (recipe.shares) {
    const found = await runHostCommand("go", ["list", "-m", "-json", `k8s.io/kubernetes@v${kubernetesVersion}`]);
    const { GoMod } = JSON.parse(found) as { readonly GoMod: string };
    lines.push(...stagingModuleDirectives(readFileSync(GoMod, "utf8"), kubernetesVersion));
  }
  return `${lines.join("\n")}\n`;
}

const PATCHED_FOLDER = "corrected";

/** Copies a module and patches the copy, because Go's module cache is read-only. */
async function copyAndPatch(module: string, copy: string, corrections: readonly SourcePatch[]): Promise<void> {
  cpSync(module, copy, { recursive: true });
  await runHostCommand("chmod", ["-R", "u+w", copy]);
  for (const { file, text, instead = "" } of corrections) {
    const path = join(copy, file);
    if (text === undefined) {
      rmSync(path);
      continue;
    }
    const code = readFileSync(path, "utf8");
    if (!code.includes(text)) {
      throw new LocalSetupError(`${file} has no ${JSON.stringify(text)} to correct: is the module newer?`);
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
