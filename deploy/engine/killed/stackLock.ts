/** Finds out who holds a stack's lock. The Pulumi CLI has no command for that, so each kind of backend needs its own way. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { homedir, hostname } from "node:os";
import { basename, join, resolve } from "node:path";
import { parse } from "yaml";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { findStateBackend } from "../../stateBackend.ts";
import { determineProgress } from "../../status/deploymentProgress.ts";
import { type ExportedState, exportState, type HistoryEntry, readHistory } from "../../status/pulumiState.ts";
import type { EngineOptions } from "../engine.ts";
import { StackLockedError } from "../errors.ts";
import { runOperation } from "../runOperation.ts";
import { runStackCommand } from "./stackCommand.ts";

const READ_TIMEOUT_MS = 20_000;

/** Returns undefined if the state cannot be read, which the operation that follows reports. */
export const tryExportState = (stack: string, options: EngineOptions): Promise<ExportedState | undefined> =>
  exportState(stack, { ...options, timeoutMs: READ_TIMEOUT_MS }).catch(() => undefined);

/**
 * Returns one line for each holder of the lock. The list is also empty if the backend cannot be read, so only the lock
 * that the engine takes later keeps two operations apart.
 * @param state the stack's state, if the caller is already reading it
 */
export function findLockHolders(
  stack: string,
  options: EngineOptions,
  state?: Promise<ExportedState | undefined>,
): Promise<readonly string[]> {
  return readLockHolders(stack, options, async () => {
    const stored = await (state ?? tryExportState(stack, options));
    return stored !== undefined && showsUnfinishedOperation(stored);
  });
}

/** Like {@link findLockHolders}, but also finds an operation that has not written to the state in a bucket yet. */
export const findLockHoldersToCancel = (stack: string, options: EngineOptions): Promise<readonly string[]> =>
  readLockHolders(stack, options, () => Promise.resolve(true));

/** The line of a holder stays the same for as long as it holds the lock, so lines can be compared. */
async function readLockHolders(
  stack: string,
  options: EngineOptions,
  needsProbe: () => Promise<boolean>,
): Promise<readonly string[]> {
  const workDir = options.workDir ?? PROJECT_ROOT;
  const backend = findStateBackend({ ...process.env, ...options.env }, workDir);
  if (backend === undefined) return [];
  try {
    if (backend.startsWith("file://")) return readLockFiles(stack, backend, workDir);
    if (/^https?:/.test(backend)) return await findCloudOperation(stack, options);
    return (await needsProbe()) ? await probeLock(stack, options) : [];
  } catch {
    return [];
  }
}

/** Whether the stack certainly has no lock. Only a backend in files shows that without taking the lock. */
export function isKnownToBeUnlocked(stack: string, options: EngineOptions): boolean {
  const workDir = options.workDir ?? PROJECT_ROOT;
  try {
    const backend = findStateBackend({ ...process.env, ...options.env }, workDir);
    return backend?.startsWith("file://") === true && readLockFiles(stack, backend, workDir).length === 0;
  } catch {
    return false;
  }
}

/** @throws StackLockedError */
export async function assertStackUnlocked(
  stack: string,
  options: EngineOptions,
  state?: Promise<ExportedState | undefined>,
): Promise<void> {
  const holders = await findLockHolders(stack, options, state);
  if (holders.length > 0) throw new StackLockedError(stack, holders, options.target);
}

/** Whether a line of {@link findLockHolders} refers to a process that is still running on this machine. */
export function isHolderRunningHere(holder: string): boolean {
  const [, host, pid] = /@(\S+) \(pid (\d+)\)/.exec(holder) ?? [];
  try {
    if (host !== hostname()) return false;
    // Signal 0 only throws if the process does not exist.
    process.kill(Number(pid), 0);
    // A killed process stays listed as a zombie until it is reaped, which may never happen in a container.
    return process.platform !== "linux" || !/^State:\s+Z/m.test(readFileSync(`/proc/${pid}/status`, "utf8"));
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}

interface LockFile {
  readonly username: string;
  readonly hostname: string;
  readonly pid: number;
  readonly timestamp: string;
}

const readYaml = (file: string): Readonly<Record<string, unknown>> =>
  existsSync(file) ? (parse(readFileSync(file, "utf8")) as Record<string, unknown>) : {};

function readLockFiles(stack: string, backend: string, workDir: string): string[] {
  const path = backend.replace(/^file:\/\/|\?.*/g, "").replace(/^~/, homedir());
  const root = join(resolve(workDir, path), ".pulumi");
  // The legacy layout has no folders for projects.
  const hasProjects = readYaml(join(root, "meta.yaml"))["version"] === 1;
  const project = stack.split("/").at(-3) ? stack.split("/").at(-2) : readYaml(join(workDir, "Pulumi.yaml"))["name"];
  const folder = join(root, "locks", ...(hasProjects ? ["organization", String(project)] : []), basename(stack));
  const files = existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith(".json")) : [];
  return files.map((file) => {
    const lock = JSON.parse(readFileSync(join(folder, file), "utf8")) as LockFile;
    return `created by ${lock.username}@${lock.hostname} (pid ${lock.pid}) at ${lock.timestamp.replace(/\.\d+/, "")}`;
  });
}

/** The history is read first, because `pulumi stack` loads the whole state and does not tell a preview from an update. */
async function findCloudOperation(stack: string, options: EngineOptions): Promise<string[]> {
  const history = await readHistory(stack, { ...options, timeoutMs: READ_TIMEOUT_MS });
  const latest: (HistoryEntry & { readonly startTime?: string }) | undefined = history.find(
    ({ kind }) => kind !== "preview",
  );
  if (latest?.result !== "in-progress") return [];
  const { value } = await runOperation(stack, "state", options, (opened) => runStackCommand(opened, ["stack"]));
  const [, since, author] = / in progress:\s+Started: (.+)\s+Requested By: (.+)/.exec(value) ?? [];
  // `since` is relative, such as "3 minutes ago", so it does not identify the operation.
  return since === undefined ? [] : [`${latest.kind} requested by ${author}, started ${latest.startTime ?? since}`];
}

const showsUnfinishedOperation = (state: ExportedState): boolean =>
  (state.pending_operations ?? []).length > 0 || determineProgress(state, undefined) === "unfinished";

const MISSING_RESOURCE_URN = "urn:pulumi:none::none::kafka:index:LockProbe::none";

/**
 * Asks a backend such as S3 or PostgreSQL, whose locks only the CLI can read. The CLI locks the stack before it previews
 * a refresh, and the preview then fails on the missing target, so nothing is written. This holds a free lock for a
 * moment, so it is done only after an unfinished operation, and for `cancel`.
 */
export async function probeLock(stack: string, options: EngineOptions): Promise<readonly string[]> {
  try {
    await runOperation(stack, "state", options, async (opened, { configFile }) => {
      const config = configFile === undefined ? [] : ["--config-file", configFile];
      await runStackCommand(opened, ["refresh", "--yes", "--target", MISSING_RESOURCE_URN, ...config]);
    });
  } catch (error) {
    if (error instanceof StackLockedError) return error.holders;
  }
  return [];
}
