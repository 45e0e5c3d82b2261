/** Deploys the benchmark's stack with the command of a checkout, in a new process, as a user does. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { stringify } from "yaml";
import type { SettingsInput } from "../../components/schema.ts";
import { openPulumiStack } from "../../deploy/engine/engine.ts";
import { buildStackWorkingCopy } from "../../deploy/start/workingCopy.ts";
import { ensureEmbeddedCluster, ensurePulumiEngine } from "../../local/index.ts";
import { LOAD } from "./producer.ts";
import type { CommandSpan } from "./round.ts";

export const BROKERS = ["kafka-0", "kafka-1", "kafka-2"];
export const USER_SECRET = "kafka-client-app";

const STACK = "bench-roll";
const COMMAND_TIMEOUT_MS = 1_200_000;

export interface Namespaces {
  readonly platform: string;
  readonly clients: string;
}

/** Earlier releases must accept these settings too. Each round has another heap. */
export const rollSettings = ({ platform, clients }: Namespaces, round: number): SettingsInput => ({
  preset: "none",
  environment: "dev",
  namespace: { name: platform },
  controllers: { mode: "combined" },
  kafka: {
    replicas: BROKERS.length,
    heap: `${320 + round}m`,
    resources: { requests: { cpu: "250m", memory: "1Gi" }, limits: { memory: "1Gi" } },
    storage: { data: "20Gi" },
  },
  security: { mode: "scram-tls" },
  clients: { namespaces: { [clients]: { create: true } } },
  topics: { drift: { schedule: null }, items: { [LOAD.topic]: { partitions: LOAD.partitions } } },
  users: {
    items: {
      app: {
        roles: [{ role: "producer", topics: [LOAD.topic] }],
        // The benchmark asks for the active controller.
        acls: [{ resource: "cluster", operations: ["Describe"] }],
      },
    },
  },
});

export interface CommandStack {
  /** Writes the stack file, and runs `up --yes`. */
  up(settings: SettingsInput, onOutput: (line: string) => void): Promise<CommandSpan>;
  /** Removes the stack file from the checkout. */
  remove(): void;
}

/** @param folder a temporary folder for Pulumi's state */
export async function createCommandStack(checkout: string, folder: string): Promise<CommandStack> {
  const command = join(checkout, "deploy", "command.mjs");
  if (!existsSync(command) || !existsSync(join(checkout, "node_modules")))
    throw new Error(`BENCH_CHECKOUT: found "${checkout}", expected a checkout of kafka-platform with its node_modules`);
  const backend = join(folder, "backend");
  mkdirSync(backend);
  const env = {
    ...(await ensurePulumiEngine()).env,
    KUBECONFIG: (await ensureEmbeddedCluster()).kubeconfig,
    PULUMI_BACKEND_URL: `file://${backend}`,
    PULUMI_CONFIG_PASSPHRASE: "bench",
  };
  const file = join(checkout, `Pulumi.${STACK}.yaml`);
  writeFileSync(file, "config: {}\n");
  await openPulumiStack(STACK, { workDir: checkout, env, create: true });
  return {
    async up(settings, onOutput) {
      const config = Object.fromEntries(
        Object.entries(settings).map(([key, value]) => [`kafka-platform:${key}`, value]),
      );
      writeFileSync(file, buildStackWorkingCopy(stringify({ config }), readFileSync(file, "utf8")));
      const start = Date.now();
      const child = spawn(process.execPath, [command, "up", STACK, "--yes"], {
        cwd: checkout,
        env: { ...process.env, ...env },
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
        throw new Error(`up ended with ${child.exitCode ?? "a signal"}:\n${lines.slice(-40).join("\n")}`);
      return { start, end: Date.now() };
    },
    remove: () => {
      rmSync(file, { force: true });
    },
  };
}
