import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { cacheKey, once, type Progress } from "../cache.ts";
import { LocalError } from "../errors.ts";
import { goProblem, goVersion } from "../host.ts";
import { run } from "../run.ts";
import { installCommand, sdkVersion, versions } from "../versions.ts";
import { type Correction, ofCertManager, ofKubernetesProvider, ofPulumi } from "./corrections.ts";
import { Pace } from "./pace.ts";

/** A set of programs that are built together from one Go module. */
export interface GoTools {
  /** Module path and version; empty for a program without dependencies. */
  module: string;
  version: string;
  /** Import paths of the main packages; `.` for a main of our own in `build/<name>`. */
  packages: readonly string[];
  /** Linker flags `-X`, which set the version that a program shows. */
  variables?: readonly string[];
  /** Of the build, separated by commas. */
  tags?: string;
  /** A command that brings the program without Go, where there is one. */
  instead?: string;
  corrections?: readonly Correction[];
  /** Files of the module that a main of our own embeds. */
  embeds?: readonly string[];
  /** Folder of the module → folder beside the programs that gets a copy of it. */
  copies?: Readonly<Record<string, string>>;
  /** Whether it is made with the libraries of Kubernetes' release, and what else all of these use: Go then compiles each once. */
  shares?: true;
}

const kube = versions.kubernetes;

function kubernetesTools(...commands: string[]): GoTools {
  return {
    module: "k8s.io/kubernetes",
    version: kube,
    packages: commands.map((name) => `k8s.io/kubernetes/cmd/${name}`),
    variables: [
      `k8s.io/component-base/version.gitVersion=v${kube}`,
      `k8s.io/component-base/version.gitMajor=${kube.split(".")[0] ?? ""}`,
      `k8s.io/component-base/version.gitMinor=${kube.split(".")[1] ?? ""}`,
    ],
    shares: true,
  };
}

const pulumi = {
  module: "github.com/pulumi/pulumi/pkg/v3",
  version: versions.pulumi,
  packages: ["github.com/pulumi/pulumi/pkg/v3/cmd/pulumi"],
  variables: [`github.com/pulumi/pulumi/sdk/v3/go/common/version.Version=v${versions.pulumi}`],
};

/** Every program that is built from source, by the name of its folder in the cache. */
export const goTools = {
  kubernetes: kubernetesTools("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy"),
  kubectl: kubernetesTools("kubectl"),
  coredns: { module: "github.com/coredns/coredns", version: versions.coredns, packages: ["."], shares: true },
  "local-path-provisioner": {
    module: "github.com/rancher/local-path-provisioner",
    version: versions.localPathProvisioner,
    packages: ["github.com/rancher/local-path-provisioner"],
    shares: true,
  },
  "cert-manager": {
    module: "github.com/cert-manager/cert-manager",
    version: versions.certManager,
    packages: ["."],
    copies: { "deploy/crds": "crds" },
    corrections: ofCertManager,
    shares: true,
  },
  /** For the tests alone: evaluates network policies. */
  cyclonus: { module: "github.com/mattfenwick/cyclonus", version: versions.cyclonus, packages: ["."] },
  /** For the tests alone: an S3 server. */
  versitygw: {
    module: "github.com/versity/versitygw",
    version: versions.versitygw,
    packages: ["github.com/versity/versitygw/cmd/versitygw"],
  },
  /** For the tests alone: the operator and a Prometheus that finds pods, which Debian's does not. */
  "prometheus-operator": {
    module: "github.com/prometheus-operator/prometheus-operator",
    version: versions.prometheusOperator,
    packages: ["github.com/prometheus-operator/prometheus-operator/cmd/operator"],
  },
  prometheus: {
    module: "github.com/prometheus/prometheus",
    version: versions.prometheus,
    packages: ["github.com/prometheus/prometheus/cmd/prometheus"],
    tags: "remove_all_sd,enable_kubernetes_sd",
  },
  pause: { module: "", version: versions.pause, packages: ["."] },
  pulumi: {
    ...pulumi,
    corrections: ofPulumi,
    shares: true,
  },
  /** For states and secrets that lie in a cloud. */
  "pulumi-with-clouds": {
    ...pulumi,
    shares: true,
  },
  "pulumi-language-nodejs": {
    module: "github.com/pulumi/pulumi/sdk/v3",
    version: versions.pulumiLanguageHost,
    packages: ["github.com/pulumi/pulumi/sdk/v3/nodejs/cmd/pulumi-language-nodejs"],
  },
  /** For the tests alone: writes SDKs for Python and Go. Beside it the host for YAML programs, which has the same libraries. */
  "pulumi-sdk": {
    module: "github.com/pulumi/pulumi-yaml",
    version: versions.pulumiYaml,
    packages: [".", "github.com/pulumi/pulumi-yaml/cmd/pulumi-language-yaml"],
  },
  "pulumi-resource-kubernetes": {
    module: "github.com/pulumi/pulumi-kubernetes/provider/v4",
    version: versions.pulumiKubernetes,
    packages: ["."],
    // What the SDK asks for: the engine warns of any older one in every run.
    variables: [`github.com/pulumi/pulumi-kubernetes/provider/v4/pkg/version.Version=${sdkVersion("kubernetes")}`],
    instead: installCommand("kubernetes"),
    corrections: ofKubernetesProvider,
    embeds: ["schema.json", "terraform-mapping.json"].map((file) => `cmd/pulumi-resource-kubernetes/${file}`),
    shares: true,
  },
} satisfies Record<string, GoTools>;

/** Name of a set of programs. */
export type GoToolsName = keyof typeof goTools;

/** Folder of a set's programs in the cache: its name holds the version and changes with the recipe. */
export function goToolsFolder(cache: string, name: GoToolsName): string {
  const tools: GoTools = goTools[name];
  const source = tools.packages[0] === "." ? readFileSync(mainFile(name), "utf8") : "";
  return join(
    cache,
    "tools",
    cacheKey(name, tools.version, { ...tools, source, requirements: requirements(tools) }),
    "bin",
  );
}

/**
 * Builds a set of programs unless the cache has it.
 *
 * @returns the folder that holds the programs
 * @throws LocalError when there is no Go of the right version, or the build fails
 */
export async function buildGoTools(cache: string, name: GoToolsName, progress: Progress): Promise<string> {
  const bin = goToolsFolder(cache, name);
  const tools: GoTools = goTools[name];
  await once(join(bin, ".."), async (folder) => {
    const problem = goProblem(await goVersion());
    if (problem !== undefined) {
      const instead = tools.instead === undefined ? "" : ` Or run \`${tools.instead}\`.`;
      throw new LocalError(`${name} ${tools.version} is built from source. ${problem}${instead}`);
    }
    progress(`building ${name} ${tools.version}`);
    const source = join(folder, "source");
    mkdirSync(source);
    writeFileSync(join(source, "go.mod"), await goModule(name, tools));
    if (tools.corrections) await correct((await download(tools)).Dir, join(source, CORRECTED), tools.corrections);
    if (tools.packages[0] === ".") cpSync(mainFile(name), join(source, "main.go"));
    for (const file of tools.embeds ?? [])
      cpSync(join((await download(tools)).Dir, file), join(source, basename(file)));
    const flags = ["-s", "-w", ...(tools.variables ?? []).map((variable) => `-X ${variable}`)].join(" ");
    const output = join(folder, "bin");
    mkdirSync(output);
    let count = 0;
    const begin = Date.now();
    let shown = begin;
    await run(
      "nice",
      [
        "go",
        "build",
        "-v",
        "-mod=mod",
        "-trimpath",
        "-tags",
        tools.tags ?? "",
        "-ldflags",
        flags,
        "-o",
        `${output}/`,
        ...tools.packages,
      ],
      {
        cwd: source,
        // The compiler collects its garbage less often: a tenth of its time.
        env: { ...process.env, CGO_ENABLED: "0", GOGC: "400" },
        onLine: (line) => {
          if (!line.startsWith("go: ")) count += 1;
          if (Date.now() - shown < 5000) return;
          shown = Date.now();
          const left = pace.left(name, count, shown - begin);
          progress(`building ${name} ${tools.version}: ${count} packages${left}; now ${line}`);
        },
      },
    );
    pace.done(count, Date.now() - begin);
    for (const [from, to] of Object.entries(tools.copies ?? {})) {
      cpSync(join((await download(tools)).Dir, from), join(folder, to), { recursive: true });
    }
  });
  return bin;
}

const pace = new Pace();
const mainFile = (name: string): string => join(import.meta.dirname, name, "main.go");

/** The modules that a build asks for: its own, or those of all that share libraries, so that each gets the same releases of them. */
function requirements(tools: GoTools): string[] {
  const all: readonly GoTools[] = tools.shares ? Object.values(goTools) : [tools];
  const modules = all.filter(({ shares, module }) => shares === tools.shares && module !== "");
  return [...new Set(modules.map(({ module, version }) => `require ${module} v${version}`))];
}

/** The go.mod of a build: our own module name, what it asks for, and what Kubernetes asks its users to repeat. */
async function goModule(name: string, tools: GoTools): Promise<string> {
  const lines = [`module kafka-platform-local/${name}`, "go 1.25.0", ...requirements(tools)];
  if (tools.corrections) lines.push(`replace ${tools.module} => ./${CORRECTED}`);
  if (tools.shares) {
    const found = await run("go", ["list", "-m", "-json", `k8s.io/kubernetes@v${kube}`]);
    const { GoMod } = JSON.parse(found) as { readonly GoMod: string };
    lines.push(...stagingModules(readFileSync(GoMod, "utf8"), kube));
  }
  return `${lines.join("\n")}\n`;
}

const CORRECTED = "corrected";

/** Copies a module, as Go lets nobody change what it keeps. */
async function correct(module: string, copy: string, corrections: readonly Correction[]): Promise<void> {
  cpSync(module, copy, { recursive: true });
  await run("chmod", ["-R", "u+w", copy]);
  for (const { file, text, instead = "" } of corrections) {
    const path = join(copy, file);
    if (text === undefined) {
      rmSync(path);
      continue;
    }
    const code = readFileSync(path, "utf8");
    if (!code.includes(text)) {
      throw new LocalError(`${file} has no ${JSON.stringify(text)} to correct: is the module newer?`);
    }
    writeFileSync(path, code.replace(text, instead));
  }
}

/** Where Go keeps the module: its folder, and its go.mod. */
async function download({ module, version }: GoTools): Promise<{ readonly Dir: string; readonly GoMod: string }> {
  return JSON.parse(await run("go", ["mod", "download", "-json", `${module}@v${version}`])) as {
    Dir: string;
    GoMod: string;
  };
}

/**
 * The lines that stand for the replacements of Kubernetes' own go.mod: each staging folder is published as a module whose minor and
 * patch are Kubernetes', with major 0. Each is required, too: where it were not, Go would name another version in what it compiles, and
 * compile all of it again for the next program.
 */
export function stagingModules(goMod: string, version: string): string[] {
  const published = `v0.${version.split(".").slice(1).join(".")}`;
  return [...goMod.matchAll(/^\s*(?:replace )?(k8s\.io\/[\w.-]+) => \.\/staging\//gm)].flatMap(([, module = ""]) => [
    `require ${module} ${published}`,
    `replace ${module} => ${module} ${published}`,
  ]);
}
