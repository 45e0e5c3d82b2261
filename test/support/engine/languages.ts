/**
 * Runs the YAML, Python or Go example on the real engine, in a temporary folder with its own state.
 *
 * The YAML example runs through Pulumi's own language host and commands. Pulumi's language hosts for Python and Go are
 * not available as Go modules. For these languages, the tests therefore call Pulumi's SDK generators directly and run
 * the examples through the language's Automation API. These two examples write files instead of starting pods.
 */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { buildGoBinaries } from "../../../local/build/go.ts";
import { GO_BUILD_RECIPES } from "../../../local/build/goRecipes.ts";
import { buildFolderOnce, cacheFolder, cacheKey } from "../../../local/cache.ts";
import { ensureEmbeddedCluster, ensurePulumiEngine } from "../../../local/index.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { projectPath } from "../paths.ts";
import { findPythonCache, PYTHON } from "../processes/programs.ts";

const DRIVERS = projectPath("test/support/languages");
const SDK = "sdks/kafka-platform";
const PROGRAMS = { yaml: "Pulumi.yaml", python: "__main__.py", go: "main.go" } as const;
export type Language = keyof typeof PROGRAMS;

/**
 * Writes an executable that starts a copy of this package as a plugin, in the same way as Pulumi's Node.js language
 * host. The language host that can be built from source is too old to do that.
 * @param folder the folder for the executable
 * @param root the package, with its dependencies installed
 */
export function writePluginLauncher(folder: string, root = PROJECT_ROOT): string {
  const runner = createRequire(join(root, "package.json")).resolve("@pulumi/pulumi/cmd/run-plugin");
  const path = join(folder, "pulumi-resource-kafka-platform");
  mkdirSync(folder, { recursive: true });
  writeFileSync(path, `#!/bin/sh\nexec "${process.execPath}" "${runner}" "${root}" "$@"\n`, { mode: 0o755 });
  return path;
}

export class ExampleUnderTest {
  readonly folder: string;
  readonly #language: Language;
  readonly #home: string;
  readonly #env: NodeJS.ProcessEnv;

  private constructor(language: Language, env: NodeJS.ProcessEnv) {
    this.#language = language;
    this.#home = mkdtempSync(join(tmpdir(), `kafka-platform-${language}-`));
    this.folder = join(this.#home, "shop");
    // If a plugin was added as an executable, the engine looks for it on PATH.
    const PATH = [this.#home, env["PATH"]].join(delimiter);
    this.#env = { ...env, PATH, PULUMI_BACKEND_URL: `file://${this.#home}`, PULUMI_CONFIG_PASSPHRASE: "test" };
    cpSync(projectPath("examples", language), this.folder, { recursive: true });
  }

  /** Copies the example, adds the package to it and creates the stack `dev`. */
  static async open(language: Language): Promise<ExampleUnderTest> {
    const { kubeconfig } = await ensureEmbeddedCluster({ progress: console.log });
    const { env } = await ensurePulumiEngine({ progress: console.log });
    const tools = await buildGoBinaries(cacheFolder(), "pulumi-sdk", console.log);
    const PATH = [tools, env["PATH"]].join(delimiter);
    const example = new ExampleUnderTest(language, { ...process.env, ...env, PATH, KUBECONFIG: kubeconfig });
    await example.#addPackage(writePluginLauncher(example.#home));
    await example.pulumi("stack", "init", "dev");
    return example;
  }

  async #addPackage(plugin: string): Promise<void> {
    if (this.#language === "yaml") {
      await this.pulumi("package", "add", plugin);
      return;
    }
    const schema = join(this.#home, "schema.json");
    writeFileSync(schema, await this.pulumi("package", "get-schema", plugin));
    await this.#run("pulumi-sdk", this.#language, schema, SDK);
    await (this.#language === "python" ? this.#installPython() : this.#installGo());
  }

  async #installPython(): Promise<void> {
    const pip = (target: string, ...what: string[]) =>
      this.#run(PYTHON, "-m", "pip", "install", "--quiet", "--no-compile", "--target", target, ...what);
    const key = cacheKey("example", "pulumi", readFileSync(join(this.folder, "requirements.txt"), "utf8"));
    const required = await buildFolderOnce(await findPythonCache(key), async (folder) => {
      await pip(folder, "--requirement", "requirements.txt");
    });
    await pip(join(this.#home, "sdk"), "--no-deps", `./${SDK}`);
    this.#env["PYTHONPATH"] = [required, join(this.#home, "sdk")].join(delimiter);
  }

  async #installGo(): Promise<void> {
    const { module, version } = GO_BUILD_RECIPES["pulumi-sdk"];
    const [, sdk = ""] = /^module (\S+)/m.exec(readFileSync(join(this.folder, SDK, "go.mod"), "utf8")) ?? [];
    cpSync(join(DRIVERS, "automation_test.go"), join(this.folder, "automation_test.go"));
    await this.#run("go", "mod", "init", "shop");
    // Requiring the generator's module selects the library versions that Go has already compiled.
    await this.#run("go", "mod", "edit", `-replace=${sdk}=./${SDK}`, `-require=${module}@v${version}`);
    this.#env["CGO_ENABLED"] = "0";
  }

  /** Replaces every occurrence of `text` in the example's program. */
  edit(text: string, instead: string): void {
    const path = join(this.folder, PROGRAMS[this.#language]);
    const program = readFileSync(path, "utf8");
    assert.ok(program.includes(text), `the example has no ${text}`);
    writeFileSync(
      path,
      program.replaceAll(text, () => instead),
    );
  }

  /**
   * @returns the engine's output
   * @throws Error with the engine's output if the operation fails
   */
  async operate(operation: "preview" | "up"): Promise<string> {
    if (this.#language === "python") return this.#run(PYTHON, join(DRIVERS, "automation.py"), operation);
    if (this.#language === "yaml") return this.pulumi(...(operation === "up" ? ["up", "--yes", "-f"] : ["preview"]));
    await this.#run("nice", "go", "test", "-c", "-mod=mod", "-trimpath", "-vet=off", "-o", "automation");
    return this.#run("./automation", operation);
  }

  async outputs(): Promise<Readonly<Record<string, unknown>>> {
    return JSON.parse(await this.pulumi("stack", "output", "--json")) as Record<string, unknown>;
  }

  pulumi(...args: readonly string[]): Promise<string> {
    return this.#run("pulumi", "--non-interactive", ...args);
  }

  async #run(command: string, ...args: readonly string[]): Promise<string> {
    const options = { cwd: this.folder, env: this.#env, maxBuffer: 2 ** 26 };
    const { stdout } = await promisify(execFile)(command, args, options).catch((error: unknown) => {
      throw new Error(`${(error as { stdout?: string }).stdout ?? ""}${String(error)}`);
    });
    return stdout;
  }

  remove(): void {
    rmSync(this.#home, { recursive: true, force: true });
  }
}
