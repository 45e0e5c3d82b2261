/** A stack of the real program on the real engine and an imitated cloud, with its own state in a temporary folder. */
import assert from "node:assert/strict";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { parseSetOverrides } from "../../../cli/commands/settingsFlags.ts";
import { buildStackWorkingCopy } from "../../../cli/start/workingCopy.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { withValueAtPath } from "../../../components/shared/settings/path.ts";
import * as deploy from "../../../deploy/index.ts";
import { ensurePulumiEngine } from "../../../local/index.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import { findSection } from "../pages/codeBlocks.ts";
import { projectPath } from "../paths.ts";
import type { Deployer, ImitatedCloud } from "./imitatedCloud.ts";

const KEY_PREFIX = "kafka-platform:";

/** Returns the YAML blocks of a Markdown page or of one of its sections, given the page's path in the checkout. */
export function yamlBlocksOfPage(page: string, heading?: string): unknown[] {
  const markdown = readFileSync(projectPath(page), "utf8");
  const blocks = (heading === undefined ? markdown : findSection(markdown, heading)).matchAll(/^```yaml\n(.*?)^```/gms);
  return [...blocks].map(([, text = ""]) => parse(text) as unknown);
}

/** Returns the settings of the first stack file on a page. In README.md, that is the production stack. */
export function settingsOfPage(page: string, heading?: string): SettingsInput {
  const config = (yamlBlocksOfPage(page, heading) as { config?: object }[]).find((block) => block.config)?.config;
  assert.ok(config, `${page} has no stack file`);
  const entries = Object.entries(config).filter(([key]) => key.startsWith(KEY_PREFIX));
  return Object.fromEntries(entries.map(([key, value]) => [key.replace(KEY_PREFIX, ""), value]));
}

export class CloudStack {
  readonly name: string;
  /** The namespace of the stack, unless its settings specify another. */
  readonly namespace: string;
  /** The options for the functions of the deploy library that this class does not wrap. */
  readonly options: deploy.EngineOptions & { readonly configFile: string };
  readonly #cloud: ImitatedCloud;
  readonly #folder = mkdtempSync(join(tmpdir(), "cloud-stack-"));
  readonly #removal = new AbortController();
  #settings: SettingsInput = {};

  private constructor(cloud: ImitatedCloud, name: string, env: Readonly<Record<string, string>>) {
    this.#cloud = cloud;
    this.name = name;
    this.namespace = `kafka-${name}`;
    const backend = join(this.#folder, "backend");
    mkdirSync(backend);
    this.options = {
      env: { ...env, PULUMI_BACKEND_URL: `file://${backend}`, PULUMI_CONFIG_PASSPHRASE: "test" },
      configFile: join(this.#folder, `Pulumi.${name}.yaml`),
      create: true,
    };
  }

  /** @param name must be unique among the tests that share the cloud */
  static async open(
    cloud: ImitatedCloud,
    name: string,
    settings: SettingsInput,
    user: Deployer = "admin",
  ): Promise<CloudStack> {
    const { env } = await ensurePulumiEngine({ progress: console.log });
    const stack = new CloudStack(cloud, name, { ...env, KUBECONFIG: cloud.kubeconfigPath(user) });
    stack.configure(deepMergeSettings({ namespace: { name: stack.namespace } }, settings));
    return stack;
  }

  /** Merges `change` into the current settings and writes the stack file. */
  configure(change: SettingsInput): void {
    this.#settings = deepMergeSettings(this.#settings, change);
    const config = Object.fromEntries(Object.entries(this.#settings).map(([key, value]) => [KEY_PREFIX + key, value]));
    const { configFile } = this.options;
    const previous = existsSync(configFile) ? readFileSync(configFile, "utf8") : "";
    writeFileSync(
      configFile,
      buildStackWorkingCopy(stringify({ config }), previous, this.#settings.kubernetes?.context ?? undefined),
    );
  }

  /** Sets the first `set key=value` of each remedy, and reads it as the flag `--set` would. */
  applyRemedies(problems: readonly deploy.RefusedProblem[]): void {
    const pairs = problems.map(({ remedy }) => {
      const [, pair] = /\bset ([\w.-]+=\S+?),?(?: |$)/.exec(remedy) ?? [];
      assert.ok(pair, `The remedy has no setting to type: ${remedy}`);
      return pair;
    });
    for (const [path, value] of parseSetOverrides(pairs)) {
      this.configure(withValueAtPath({}, path.split("."), value));
    }
  }

  preview(options: deploy.DeployOptions = {}): Promise<deploy.OperationResult> {
    return deploy.preview(this.name, { ...this.options, signal: this.#removal.signal, ...options });
  }

  /** Runs a preview that rules must refuse, and returns their findings. */
  async refusedPreview(): Promise<readonly deploy.RefusedProblem[]> {
    try {
      await this.preview();
    } catch (error) {
      if (error instanceof deploy.RefusedByRuleError) return error.problems;
      throw error;
    }
    assert.fail(`The preview of the stack "${this.name}" was not refused.`);
  }

  /** Deploys without a preview. */
  up(options: deploy.UpOptions = {}): Promise<deploy.UpResult> {
    return deploy.up(this.name, { ...this.options, dataLoss: "allow", signal: this.#removal.signal, ...options });
  }

  destroy(options: deploy.DeployOptions = {}): Promise<deploy.OperationResult> {
    return deploy.destroy(this.name, { ...this.options, ...options });
  }

  /** Deletes the namespace and the state, which is faster than `destroy`, and stops an engine that a failed test left running. */
  async remove(): Promise<void> {
    this.#removal.abort();
    await this.#cloud.deleteNamespace(this.#settings.namespace?.name ?? this.namespace);
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
