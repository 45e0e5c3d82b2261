/** Deploys a benchmark's stack with the command of a checkout, in a new process, as a user does. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { buildStackWorkingCopy } from "../../cli/start/workingCopy.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { openPulumiStack } from "../../deploy/engine/engine.ts";
import { ensureEmbeddedCluster, ensurePulumiEngine } from "../../local/index.ts";
import { type Checkout, executableOf, userEnvironment } from "../release.ts";
import type { CommandSpan } from "../roll/round.ts";
import { formatStackFile } from "../stackFile.ts";

const COMMAND_TIMEOUT_MS = 1_200_000;

type RunCommand = (settings: SettingsInput, onOutput: (line: string) => void) => Promise<CommandSpan>;

export interface CommandStack {
  /** Writes the stack file, and runs `up --yes`. */
  readonly up: RunCommand;
  /** Writes the stack file, and runs `preview`. */
  readonly preview: RunCommand;
  /** Removes the stack file from the checkout. */
  remove(): void;
}

export interface CommandStackOptions {
  readonly name: string;
  readonly checkout: Checkout;
  /** A temporary folder for Pulumi's state. */
  readonly folder: string;
  /** Whether the command is typed as `npx kafka-platform`, instead of `kafka-platform`. */
  readonly usesNpx: boolean;
}

/** Returns the checkout that `BENCH_CHECKOUT` selects, if the variable is set. */
export function readSelectedCheckout(): Checkout | undefined {
  const path = process.env["BENCH_CHECKOUT"];
  if (path === undefined) return undefined;
  const checkout = { name: path, folder: resolve(path) };
  if (!existsSync(executableOf(checkout)) || !existsSync(join(checkout.folder, "node_modules")))
    throw new Error(`BENCH_CHECKOUT: found "${path}", expected a checkout of kafka-platform with its node_modules`);
  return checkout;
}

export async function createCommandStack(options: CommandStackOptions): Promise<CommandStack> {
  const { name, checkout, folder, usesNpx } = options;
  const backend = join(folder, "backend");
  mkdirSync(backend);
  const env = {
    ...(await ensurePulumiEngine()).env,
    KUBECONFIG: (await ensureEmbeddedCluster()).kubeconfig,
    PULUMI_BACKEND_URL: `file://${backend}`,
    PULUMI_CONFIG_PASSPHRASE: "passphrase-of-the-benchmarks",
  };
  const file = join(checkout.folder, `Pulumi.${name}.yaml`);
  writeFileSync(file, "config: {}\n");
  await openPulumiStack(name, { workDir: checkout.folder, env, create: true });
  const [program, executable] = usesNpx ? ["npx", "kafka-platform"] : [process.execPath, executableOf(checkout)];
  const command =
    (verb: string, ...flags: string[]): RunCommand =>
    async (settings, onOutput) => {
      writeFileSync(file, buildStackWorkingCopy(formatStackFile(settings), readFileSync(file, "utf8")));
      const start = Date.now();
      const child = spawn(program, [executable, verb, name, ...flags], {
        cwd: checkout.folder,
        env: userEnvironment(folder, env),
        stdio: ["ignore", "pipe", "pipe"],
        timeout: COMMAND_TIMEOUT_MS,
      });
      const lines: string[] = [];
      for (const input of [child.stdout, child.stderr])
        createInterface({ input }).on("line", (line) => {
          lines.push(line);
          if (line.trim() !== "") onOutput(line);
        });
      await once(child, "close");
      if (child.exitCode !== 0)
        throw new Error(`${verb} ended with ${child.exitCode ?? "a signal"}:\n${lines.slice(-40).join("\n")}`);
      return { start, end: Date.now() };
    };
  return {
    up: command("up", "--yes"),
    preview: command("preview"),
    remove: () => {
      rmSync(file, { force: true });
    },
  };
}
