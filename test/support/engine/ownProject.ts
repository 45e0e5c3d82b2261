/** The folder of a user's own Pulumi program, with a separate state backend and a shell that has `pulumi`. */
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { defaultEngineEnvironment } from "../../../deploy/engineEnvironment.ts";
import { ensurePulumiEngine } from "../../../local/index.ts";
import { projectPath } from "../paths.ts";

export class OwnProject {
  readonly #home = mkdtempSync(join(tmpdir(), "kafka-platform-own-"));
  readonly folder = join(this.#home, "project");
  readonly #env: NodeJS.ProcessEnv;

  private constructor(env: NodeJS.ProcessEnv) {
    mkdirSync(this.folder);
    this.#env = { ...env, PULUMI_BACKEND_URL: `file://${this.#home}`, PULUMI_CONFIG_PASSPHRASE: "test" };
  }

  /** Creates an empty folder. */
  static async open(kubeconfig: string): Promise<OwnProject> {
    const { env } = await ensurePulumiEngine();
    const base = { ...process.env, ...defaultEngineEnvironment(process.env), ...env };
    return new OwnProject({ ...base, KUBECONFIG: kubeconfig, KAFKA_PLATFORM_FETCH: "false" });
  }

  /** Creates a project with the stack `dev`, which runs a program of this folder with the packages of the checkout. */
  static async withProgram(kubeconfig: string, program: string): Promise<OwnProject> {
    const project = await OwnProject.open(kubeconfig);
    symlinkSync(projectPath("node_modules"), join(project.folder, "node_modules"));
    project.write("index.mjs", `export { default } from ${JSON.stringify(join(import.meta.dirname, program))};\n`);
    project.write("package.json", '{ "type": "module", "version": "1.0.0" }');
    project.write(
      "Pulumi.yaml",
      "name: own\nruntime: { name: nodejs, options: { typescript: false } }\nmain: index.mjs\n",
    );
    await project.shell("pulumi stack init dev");
    return project;
  }

  write(file: string, text: string): void {
    writeFileSync(join(this.folder, file), text);
  }

  /**
   * @returns the standard output
   * @throws Error with the whole output
   */
  async shell(script: string, env: NodeJS.ProcessEnv = {}): Promise<string> {
    const options = { cwd: this.folder, env: { ...this.#env, ...env }, maxBuffer: 2 ** 28 };
    const { stdout } = await promisify(execFile)("bash", ["-ec", script], options).catch((error: unknown) => {
      const { stdout: output, stderr } = error as { stdout: string; stderr: string };
      throw new Error(`${script}\n${output}\n${stderr}`);
    });
    return stdout;
  }

  remove(): void {
    rmSync(this.#home, { recursive: true, force: true });
  }
}
