/** Reads a stack's state and history with the Pulumi CLI. It takes no lock and decrypts no secret. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { formatDuration } from "../../kafka/values/units.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import type { EngineOptions } from "../engine/engine.ts";
import { StackNotFoundError } from "../engine/errors.ts";
import { redactEngineOutput } from "../engine/redact.ts";
import { defaultEngineEnvironment } from "../engineEnvironment.ts";

/** The state of a stack exceeds the default of 1 MiB. */
const MAX_OUTPUT_BYTES = 2 ** 29;

export interface ExportedResource {
  readonly urn: string;
  readonly type: string;
  /** For a Kubernetes object, this is `namespace/name`. */
  readonly id?: string;
  readonly inputs?: Readonly<Record<string, unknown>>;
  readonly outputs?: Readonly<Record<string, unknown>>;
  /** Set if the program only reads the resource. */
  readonly external?: boolean;
  /** Set if the resource has been replaced and is about to be deleted. */
  readonly delete?: boolean;
  /** Set if the resource has been deleted, and its replacement has not been created yet. */
  readonly pendingReplacement?: boolean;
  /** Set by `pulumi state taint`, so that the next deployment replaces the resource. */
  readonly taint?: boolean;
  /** Why the resource did not become ready. */
  readonly initErrors?: readonly string[];
}

export interface ExportedState {
  /** `time` is when the state was last written. */
  readonly manifest?: { readonly time: string };
  readonly resources?: readonly ExportedResource[];
  readonly pending_operations?: readonly unknown[];
}

export interface HistoryEntry {
  readonly kind: string;
  readonly result?: string;
  readonly endTime?: string;
  readonly resourceChanges?: Readonly<Record<string, number>>;
}

export interface StateQuery extends EngineOptions {
  readonly timeoutMs: number;
}

/** @throws StackNotFoundError */
export async function exportState(stack: string, query: StateQuery): Promise<ExportedState> {
  const exported = (await runStackCommand(stack, ["export"], query)) as { readonly deployment?: ExportedState | null };
  return exported.deployment ?? {};
}

/** Returns the last ten operations, with the newest first. */
export const readHistory = (stack: string, query: StateQuery): Promise<readonly HistoryEntry[]> =>
  runStackCommand(stack, ["history", "--json", "--page-size", "10"], query) as Promise<HistoryEntry[]>;

export const stackOutputsOf = ({ resources = [] }: ExportedState): Readonly<Record<string, unknown>> =>
  resources.find(({ type }) => type === "pulumi:pulumi:Stack")?.outputs ?? {};

/** Runs the CLI once and without the Automation API, which would start it four times and cannot abandon a read. */
async function runStackCommand(stack: string, args: readonly string[], query: StateQuery): Promise<unknown> {
  const callerEnv = { ...process.env, ...query.env };
  const env = { ...callerEnv, ...defaultEngineEnvironment(callerEnv), ...query.env };
  const { timeoutMs: timeout, workDir: cwd = PROJECT_ROOT } = query;
  try {
    const { stdout } = await promisify(execFile)("pulumi", ["stack", ...args, "--non-interactive", "--stack", stack], {
      cwd,
      env,
      timeout,
      killSignal: "SIGKILL",
      maxBuffer: MAX_OUTPUT_BYTES,
    });
    return JSON.parse(stdout);
  } catch (error) {
    const { code, killed, stderr = "" } = error as { code?: unknown; killed?: boolean; stderr?: string };
    if (stderr.includes("no stack named")) {
      const backend = callerEnv["PULUMI_BACKEND_URL"];
      throw new StackNotFoundError(stack, backend && redactEngineOutput(backend, env), query.target);
    }
    const [, message = getErrorMessage(error)] = /^error: (.+)$/m.exec(stderr) ?? [];
    const reason = killed
      ? `no response within ${formatDuration(timeout)}`
      : code === "ENOENT"
        ? "pulumi is not on PATH"
        : redactEngineOutput(message, env);
    throw new Error(`Could not read the Pulumi state: ${reason}`, { cause: error });
  }
}
