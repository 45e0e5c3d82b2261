/**
 * A stack of the real program on the real engine and the embedded cluster. It has its own namespace, and its own state
 * in a temporary folder. `remove` deletes both.
 */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  constants,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { ApiException, CoreV1Api, KubeConfig, type V1Namespace } from "@kubernetes/client-node";
import { stringify } from "yaml";
import { recoverPlatform } from "../../../cli/backup/recover.ts";
import { buildStackWorkingCopy } from "../../../cli/start/workingCopy.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { openPulumiStack } from "../../../deploy/engine/engine.ts";
import * as deploy from "../../../deploy/index.ts";
import type { PlatformStatus } from "../../../deploy/status/report.ts";
import { status } from "../../../deploy/status/status.ts";
import { applyProcedureStep } from "../../../deploy/steps/applyStep.ts";
import { readProcedureStatuses, selectNextStep } from "../../../deploy/steps/statuses.ts";
import { replaceStackVolumes } from "../../../deploy/steps/volumes.ts";
import type { SecurityMode } from "../../../kafka/security/modes.ts";
import { ensureEmbeddedCluster, ensurePulumiEngine } from "../../../local/index.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import { SHORT_LIVED_JVM_OPTIONS } from "../settings/jvmOptions.ts";
import { allowLeaseDeletion } from "./leaseDeletion.ts";

/** One small broker from the dev environment of the SelfMonitor preset, without the optional components. */
export const SMALL_STACK_SETTINGS: SettingsInput = {
  preset: "selfmonitor",
  environment: "dev",
  coordination: { mode: "kraft" },
  schemaRegistry: { enabled: false },
  connect: { enabled: false },
  ksqldb: { enabled: false },
  ui: { enabled: false },
  kafka: {
    heap: "256m",
    jvmOptions: SHORT_LIVED_JVM_OPTIONS,
    // Kafka's command-line tools sometimes run in addition to the server, and need another 100 MB.
    resources: { requests: { cpu: "100m", memory: "640Mi" }, limits: { memory: "1Gi" } },
    storage: { data: "1Gi" },
    terminationGrace: "60s",
  },
  topics: { drift: { schedule: null } },
  clients: { namespaces: {} },
};

/** Messages hide the passphrase, so it must not be part of a name. */
export const STACK_PASSPHRASE = "passphrase-of-the-tests";

export interface CommandResult {
  /** Null if the command was killed. */
  readonly code: number | null;
  readonly stdout: string;
  /** Standard error, followed by standard output. */
  readonly output: string;
}

export interface TerminalUser {
  readonly answer: string;
  /** Runs while the command's question is open. */
  readonly duringQuestion: () => Promise<unknown>;
}

const OPEN_QUESTION = /\[y\/N\] |to continue: /;

/** Runs Node.js with a terminal, which combines standard output and standard error. It needs Linux's `script`. */
async function runOnTerminal(args: readonly string[], options: object, user: TerminalUser): Promise<CommandResult> {
  const line = [process.execPath, ...args].map((word) => `'${word}'`).join(" ");
  const child = spawn("script", ["-qec", line, "/dev/null"], options);
  const closed = once(child, "close");
  let output = "";
  const asked = new Promise<boolean>((resolve) => {
    child.stdout.on("data", (chunk: Buffer) => {
      output += chunk.toString();
      if (OPEN_QUESTION.test(output)) resolve(true);
    });
  });
  try {
    assert.ok(await Promise.race([asked, closed.then(() => false)]), `The command did not ask:\n${output}`);
    await user.duringQuestion();
    child.stdin.write(`${user.answer}\n`);
    await closed;
  } finally {
    child.kill();
  }
  return { code: child.exitCode, stdout: output, output };
}

export class StackUnderTest {
  readonly name: string;
  readonly namespace: string;
  readonly kubeconfig: KubeConfig;
  readonly core: CoreV1Api;
  #options: deploy.EngineOptions & { readonly configFile: string };
  readonly #folder: string;
  /** Earlier releases do not know the setting `repair`, and their stacks do not get the repair by themselves. */
  #isFromRelease = false;
  #context: string | undefined;

  private constructor(name: string, kubeconfigPath: string, env: Readonly<Record<string, string>>) {
    this.name = name;
    this.namespace = `test-${name}`;
    this.#folder = mkdtempSync(join(tmpdir(), `kafka-platform-${name}-`));
    mkdirSync(join(this.#folder, "backend"));
    this.kubeconfig = new KubeConfig();
    this.kubeconfig.loadFromFile(kubeconfigPath);
    this.core = this.kubeconfig.makeApiClient(CoreV1Api);
    this.#options = {
      env: {
        ...env,
        KUBECONFIG: kubeconfigPath,
        PULUMI_BACKEND_URL: `file://${join(this.#folder, "backend")}`,
        PULUMI_CONFIG_PASSPHRASE: STACK_PASSPHRASE,
      },
      configFile: join(this.#folder, `Pulumi.${name}.yaml`),
      create: true,
    };
  }

  /** Starts the cluster and installs the engine if necessary, and prints which engine is used. */
  static async open(name: string): Promise<StackUnderTest> {
    const { kubeconfig } = await ensureEmbeddedCluster({
      progress: (line) => {
        console.log(`      ${line}`);
      },
    });
    const engine = await ensurePulumiEngine({
      progress: (line) => {
        console.log(`      ${line}`);
      },
    });
    for (const line of engine.describe()) console.log(`      ${line}`);
    return new StackUnderTest(name, kubeconfig, engine.env);
  }

  get configFile(): string {
    return this.#options.configFile;
  }

  /** Gives the engine another kubeconfig. If `context` is set, the next stack file specifies it. */
  selectContext(kubeconfigPath: string, context?: string): void {
    this.#options = { ...this.#options, env: { ...this.#options.env, KUBECONFIG: kubeconfigPath } };
    this.#context = context;
  }

  /**
   * Writes the stack file: {@link SMALL_STACK_SETTINGS} in this stack's namespace, merged with `change`. The repair is
   * off, because many tests delete and edit objects on purpose.
   */
  configure(change: SettingsInput = {}): void {
    const settings = deepMergeSettings(
      deepMergeSettings(SMALL_STACK_SETTINGS, {
        namespace: { name: this.namespace },
        ...(!this.#isFromRelease && { repair: { enabled: false } }),
      }),
      change,
    );
    const config = Object.fromEntries(Object.entries(settings).map(([key, value]) => [`kafka-platform:${key}`, value]));
    const { configFile } = this.#options;
    const previous = existsSync(configFile) ? readFileSync(configFile, "utf8") : "";
    writeFileSync(configFile, buildStackWorkingCopy(stringify({ config }), previous, this.#context));
  }

  preview(change?: SettingsInput, options: deploy.DeployOptions = {}): Promise<deploy.OperationResult> {
    this.configure(change);
    return deploy.preview(this.name, { ...this.#options, ...options });
  }

  /** @returns a function that runs only `pulumi preview`, with the current settings */
  async barePreview(): Promise<() => Promise<unknown>> {
    const { stack } = await openPulumiStack(this.name, this.#options);
    return () => stack.preview({ configFile: this.#options.configFile });
  }

  /** @param program the deploy library to use, by default the current version */
  up(change?: SettingsInput, options: deploy.UpOptions = {}, program = deploy): Promise<deploy.UpResult> {
    this.#isFromRelease ||= program !== deploy;
    this.configure(change);
    const up = () => program.up(this.name, { ...this.#options, ...options });
    return program === deploy ? up() : allowLeaseDeletion(this.kubeconfig).then((revoke) => up().finally(revoke));
  }

  /** Runs the next step of a multi-step change, as `npm run deploy -- next` does. The step edits the stack file. */
  async next(name: string, to?: SecurityMode): Promise<deploy.UpResult> {
    const { configFile } = this.#options;
    copyFileSync(join(PROJECT_ROOT, "Pulumi.yaml"), join(this.#folder, "Pulumi.yaml"));
    const { appliedShape } = await deploy.outputs(this.name, this.#options);
    const step = selectNextStep(readProcedureStatuses(this.name, appliedShape, to, configFile), { name });
    let result: deploy.UpResult | undefined;
    const apply = async (begun: () => void) => {
      begun();
      result = await deploy.up(this.name, this.#options);
    };
    await applyProcedureStep(this.name, step, apply, configFile);
    assert.ok(result);
    return result;
  }

  /** Moves the brokers to the volumes of these settings, as `npm run deploy -- next <stack> volumes --yes` does. */
  nextVolumes(change: SettingsInput): Promise<readonly string[]> {
    this.configure(change);
    copyFileSync(join(PROJECT_ROOT, "Pulumi.yaml"), join(this.#folder, "Pulumi.yaml"));
    const say = (line: string) => {
      console.log(`      ${new Date().toISOString().slice(11, 19)} ${line}`);
    };
    return replaceStackVolumes(this.name, this.#options, { say, confirm: () => Promise.resolve() });
  }

  /** Recovers the stack from its bucket, as `npm run backup -- recover` does, and returns the printed messages. */
  async recover(change: SettingsInput, env: NodeJS.ProcessEnv): Promise<string[]> {
    this.configure(change);
    const said: string[] = [];
    const say = (text: string) => said.push(text);
    await recoverPlatform(this.name, this.#options, { yes: true, say, env });
    return said;
  }

  outputs(): Promise<deploy.Outputs> {
    return deploy.outputs(this.name, this.#options);
  }

  /** Updates only the resource with this Pulumi name, as `pulumi up --target` does. */
  async upTarget(change: SettingsInput, name: string): Promise<void> {
    this.configure(change);
    const { stack } = await openPulumiStack(this.name, this.#options);
    const { resources } = (await stack.exportStack()).deployment as { resources: { urn: string }[] };
    const target = resources.map(({ urn }) => urn).filter((urn) => urn.endsWith(`::${name}`));
    // With `showSecrets`, the engine would write an encryption salt into the folder of Pulumi.yaml.
    await stack.up({ target, configFile: this.#options.configFile, showSecrets: false });
  }

  /** Runs `pulumi up` with the current stack file, without the deploy library. */
  async plainUp(): Promise<void> {
    const { stack } = await openPulumiStack(this.name, this.#options);
    await stack.up({ configFile: this.#options.configFile, showSecrets: false });
  }

  /** Runs an update that continues after a resource has failed, as `pulumi up --continue-on-error` does. */
  async upOnward(change: SettingsInput): Promise<void> {
    this.configure(change);
    const { stack } = await openPulumiStack(this.name, this.#options);
    await stack.up({ continueOnError: true, configFile: this.#options.configFile, showSecrets: false });
  }

  /**
   * Saves the plan of a preview, as `pulumi preview --save-plan` does.
   * @returns a function that deploys settings under that plan, as `pulumi up --plan` does
   */
  async approve(change: SettingsInput): Promise<(settings: SettingsInput) => Promise<void>> {
    const own = { plan: join(this.#folder, "plan.json"), configFile: this.#options.configFile };
    this.configure(change);
    const { stack } = await openPulumiStack(this.name, this.#options);
    await stack.preview(own);
    return async (settings) => {
      this.configure(settings);
      await stack.up({ ...own, showSecrets: false });
    };
  }

  /** Runs `npm run deploy -- <verb>` with the current stack file, and returns its standard output. */
  async command(verb: string, ...flags: string[]): Promise<string> {
    const { code, stdout, output } = await this.#spawn(["deploy", verb, this.name, ...flags]);
    assert.equal(code, 0, output);
    return stdout;
  }

  /** Runs `kafka-platform <verb> <stack>` with the current stack file. The command may fail. */
  run(verb: string, ...flags: string[]): Promise<CommandResult> {
    return this.#spawn([verb, this.name, ...flags]);
  }

  /** Like {@link run}, with additional environment variables. */
  runWithEnv(env: NodeJS.ProcessEnv, verb: string, ...flags: string[]): Promise<CommandResult> {
    return this.#spawn([verb, this.name, ...flags], env);
  }

  /** Like {@link run}, for a command that asks. A change of the stack file during the question is undone afterwards. */
  runOnTerminal(user: TerminalUser, verb: string, ...flags: string[]): Promise<CommandResult> {
    return this.#spawn([verb, this.name, ...flags], {}, user);
  }

  async #spawn(args: readonly string[], extraEnv: NodeJS.ProcessEnv = {}, user?: TerminalUser): Promise<CommandResult> {
    const { configFile, env } = this.#options;
    await openPulumiStack(this.name, this.#options);
    // The command reads stack files only from the project's folder.
    const copy = join(PROJECT_ROOT, `Pulumi.${this.name}.yaml`);
    copyFileSync(configFile, copy, constants.COPYFILE_EXCL);
    try {
      const options = { cwd: PROJECT_ROOT, env: { ...process.env, ...env, ...extraEnv } };
      if (user) return await runOnTerminal(["deploy/command.mjs", ...args], options, user);
      const child = spawn(process.execPath, ["deploy/command.mjs", ...args], options);
      child.stdin.end();
      const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
      return { code: child.exitCode, stdout, output: stderr + stdout };
    } finally {
      copyFileSync(copy, configFile);
      rmSync(copy);
    }
  }

  /** Checks whether the running platform is healthy. */
  verify(): Promise<deploy.Verification> {
    return deploy.verify(this.name, this.#options);
  }

  /** The timeout is generous, because tests share the machine with the brokers. */
  status(): Promise<PlatformStatus> {
    return status(this.name, { ...this.#options, timeoutMs: 15_000 });
  }

  previewDestroy(options: deploy.DeployOptions = {}): Promise<deploy.OperationResult> {
    return deploy.previewDestroy(this.name, { ...this.#options, ...options });
  }

  destroy(options: deploy.DeployOptions = {}): Promise<deploy.OperationResult> {
    return deploy.destroy(this.name, { ...this.#options, ...options });
  }

  /** Kills the engine and its child processes, as if the machine had been lost, and then unlocks the stack. */
  async kill(): Promise<void> {
    this.killProcesses();
    await deploy.cancel(this.name, this.#options);
  }

  /** Kills the commands and the engine that were started for this stack, which have its backend in their environment. */
  killProcesses(): void {
    const own = `PULUMI_BACKEND_URL=${this.#options.env?.["PULUMI_BACKEND_URL"]}\0`;
    for (const pid of readdirSync("/proc").map(Number).filter(Number.isInteger)) {
      try {
        if (readFileSync(`/proc/${pid}/environ`, "utf8").includes(own)) process.kill(pid, "SIGKILL");
      } catch {
        // The process has already exited.
      }
    }
  }

  /** Returns the contents of the engine's files by path: the current state, earlier states and the update history. */
  state(): Record<string, string> {
    const backend = join(this.#folder, "backend");
    const files = readdirSync(backend, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const paths = files.map(({ parentPath, name }) => join(parentPath, name));
    return Object.fromEntries(paths.map((path) => [path, readFileSync(path, "utf8")]));
  }

  /** Returns the state with its secrets in plain text. */
  async openState(): Promise<string> {
    const { stack } = await openPulumiStack(this.name, this.#options);
    return JSON.stringify(await stack.exportStack());
  }

  /** Creates the namespace before the stack is deployed. Waits if an earlier run's namespace is still terminating. */
  async makeNamespace(): Promise<void> {
    for (let attempt = 0; ; attempt += 1) {
      try {
        const body: unknown = { metadata: { name: this.namespace } };
        await this.core.createNamespace({ body: body as V1Namespace });
        return;
      } catch (error) {
        if (!(error instanceof ApiException) || error.code !== 409 || attempt === 60) throw error;
        await sleep(2000);
      }
    }
  }

  /** Deletes the namespace with all its contents, and the state. */
  async remove(): Promise<void> {
    await this.core.deleteNamespace({ name: this.namespace, propagationPolicy: "Background" }).catch(() => undefined);
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
