/**
 * A stack in a checkout of the product, with its own state. A trial uses only the checkout's command line and `pulumi`,
 * so the same trial can test an earlier release.
 */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { copyFileSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { type TreeEdit, withEdits } from "../../../components/shared/settings/path.ts";
import { cacheFolder } from "../../../local/cache.ts";
import { findKubectl } from "../../../local/embedded.ts";
import { type CommandOptions, type CommandResult, type RunningCommand, startCommand } from "./command.ts";
import { StackFile } from "./stackFile.ts";
import { withStackName } from "./steps.ts";

export interface ProjectOptions {
  readonly checkout: string;
  /** The variables that select the Pulumi engine. */
  readonly engineEnv: Readonly<Record<string, string>>;
  readonly kubeconfig: string;
  /** After this time, the user stops waiting for a command. */
  readonly limitSeconds: number;
}

export class Project {
  readonly stack = `trial-${randomBytes(3).toString("hex")}`;
  readonly file: StackFile;
  readonly #folder = mkdtempSync(join(tmpdir(), "trial-"));
  readonly #options: CommandOptions;

  constructor({ checkout, engineEnv, kubeconfig, limitSeconds }: ProjectOptions) {
    this.file = new StackFile(join(checkout, `Pulumi.${this.stack}.yaml`));
    // Pulumi and its providers need less CPU time if they collect garbage less often.
    const env = {
      ...engineEnv,
      GOGC: "400",
      KUBECONFIG: kubeconfig,
      PULUMI_CONFIG_PASSPHRASE: "passphrase-of-the-trials",
    };
    this.#options = { cwd: checkout, env, limitSeconds };
  }

  /** Creates the stack in a new backend, and returns the variable that selects this backend. */
  async initBackend(name = "backend"): Promise<Record<string, string>> {
    mkdirSync(join(this.#folder, name));
    const env = this.#backendEnv(name);
    const { code, output } = await this.startPulumi(["stack", "init", "--no-select"], env).result;
    assert.equal(code, 0, output);
    return env;
  }

  /** @param words the command and its arguments, without the stack's name */
  start(words: readonly string[], options: Partial<CommandOptions> = {}): RunningCommand {
    return this.#start([process.execPath, "deploy/command.mjs", ...withStackName(words, this.stack)], options);
  }

  run(...words: string[]): Promise<CommandResult> {
    return this.start(words).result;
  }

  startPulumi(words: readonly string[], env: Readonly<Record<string, string>> = {}): RunningCommand {
    return this.#start(["pulumi", ...words, "--stack", this.stack, "--non-interactive"], { env });
  }

  kubectl(...words: string[]): Promise<CommandResult> {
    return this.#start([findKubectl(cacheFolder()), ...words], {}).result;
  }

  /** Runs a command of another checkout, with a copy of the stack file. */
  async runIn(checkout: string, ...words: string[]): Promise<CommandResult> {
    const copy = join(checkout, basename(this.file.path));
    if (copy === this.file.path) return this.run(...words);
    copyFileSync(this.file.path, copy);
    return this.start(words, { cwd: checkout }).result.finally(() => {
      rmSync(copy);
    });
  }

  /** Writes a copy of the stack file with some edits, and returns its path. */
  copyFile(edits: readonly TreeEdit[]): string {
    const path = join(this.#folder, "copy.yaml");
    this.file.writeCopy(path, withEdits(this.file.settings, edits));
    return path;
  }

  remove(): void {
    this.file.remove();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #backendEnv(name: string): Record<string, string> {
    return { PULUMI_BACKEND_URL: `file://${join(this.#folder, name)}` };
  }

  #start(words: readonly string[], options: Partial<CommandOptions>): RunningCommand {
    const env = { ...this.#options.env, ...this.#backendEnv("backend"), ...options.env };
    return startCommand(words, { ...this.#options, ...options, env });
  }
}
