/**
 * Implements the `backup` commands. A copy of the nightly CronJob's pod does the work, so this machine does not need
 * access to the brokers or the bucket.
 */

import { calendarDaySpan } from "../../components/backup/job/archive/day.ts";
import { isBackupId } from "../../components/backup/job/metadata/format.ts";
import { AGENT_EXIT_CODES } from "../../components/shared/runtime/exit.ts";
import { listCronJobPodSpecs } from "../../deploy/cluster/cluster.ts";
import type { JobResultDocument } from "../../deploy/cluster/jobResults/document.ts";
import { combineBackupAndArchive, JOB_RESULT_SHAPES } from "../../deploy/cluster/jobResults/shapes.ts";
import { pinContext } from "../../deploy/cluster/pinContext.ts";
import { UsageError } from "../../deploy/usageError.ts";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { type BackupCommandRequest, isBackupCommandRunning, runBackupCommandInPod } from "../backup/backupPod.ts";
import { EXIT_CODES } from "../parser/exitCodes.ts";
import { requireConfirmation } from "./confirm.ts";
import { AGENT_YES_FLAG, type JobChangeOptions, runJobChange } from "./jobs/change.ts";
import {
  type JobOutcome,
  type JobOutputOptions,
  type JobRunner,
  runAndPrintJob,
  runJobCommand,
} from "./jobs/output.ts";
import { printStderr } from "./output.ts";
import { type NamespaceTarget, type PlatformFlags, resolvePlatform, type StackInput } from "./target/cluster.ts";

type BackupInput = PlatformFlags & JobOutputOptions;

interface BackupSelection {
  readonly backup?: string;
  readonly only?: string;
}

interface RecordSelection {
  readonly topic?: string;
  readonly date?: string;
  readonly to?: string;
  readonly zone?: string;
  readonly id?: string;
}

type RestoreInput = BackupInput & BackupSelection & RecordSelection & JobChangeOptions;
type AgentCommand = keyof typeof JOB_RESULT_SHAPES;

const NEWEST_BACKUP = "latest";
/** The other commands end quickly, and their logs can be too long to fetch several times a second. */
const FOLLOWED_COMMANDS: readonly AgentCommand[] = ["archive", "drill", "restore-records"];

function toRequest({ namespace }: NamespaceTarget, role: AgentCommand, args: readonly string[]): BackupCommandRequest {
  return { namespace, role, args, changes: args.includes(AGENT_YES_FLAG), say: printStderr };
}

function createRunner(platform: NamespaceTarget, role: AgentCommand, ownArgs: readonly string[] = []): JobRunner {
  return async (args, onLog) => {
    const request = toRequest(platform, role, [...ownArgs, ...args]);
    const isFollowed = FOLLOWED_COMMANDS.includes(role);
    const result = await runBackupCommandInPod(platform.access, isFollowed ? { ...request, onLog } : request);
    if (result.tooLong) printStderr("The Job reached its time limit. To continue, run the same command again.");
    return result;
  };
}

function runAgentCommand(
  platform: NamespaceTarget,
  role: AgentCommand,
  input: BackupInput,
  args?: readonly string[],
): Promise<JobOutcome> {
  return runAndPrintJob(createRunner(platform, role, args), JOB_RESULT_SHAPES[role], input);
}

const hasCronJob = async ({ access, namespace }: NamespaceTarget, role: AgentCommand): Promise<boolean> =>
  (await listCronJobPodSpecs(access, namespace, role)).length > 0;

const runOnPlatform = (input: BackupInput, work: (platform: NamespaceTarget) => Promise<JobOutcome>): Promise<void> =>
  runJobCommand(input, async () => work(pinContext(await resolvePlatform(input))));

/** Creates a backup, then archives the records that have arrived since the last run. */
export function runBackupCreate(input: BackupInput): Promise<void> {
  return runOnPlatform(input, async (platform) => {
    const backup = await runAgentCommand(platform, "backup", input);
    const isArchiving = await hasCronJob(platform, "archive");
    const archive = isArchiving ? await runAgentCommand(platform, "archive", input) : undefined;
    return {
      document: combineBackupAndArchive(backup.document, archive?.document),
      exitCode: archive && archive.exitCode !== EXIT_CODES.done ? archive.exitCode : backup.exitCode,
    };
  });
}

/** Restores a sample of each archived topic now. */
export function runBackupDrill(input: BackupInput): Promise<void> {
  return runOnPlatform(input, async (platform) => {
    if (await hasCronJob(platform, "drill")) return runAgentCommand(platform, "drill", input);
    throw new Error(
      `Namespace ${platform.namespace} has no CronJob for drills. List the topics to archive in backup.topics, leave backup.drill.enabled on, and deploy the stack.`,
    );
  });
}

export function runBackupList(input: BackupInput): Promise<void> {
  return runOnPlatform(input, (platform) => {
    const list = createRunner(platform, "backup-list");
    const listWithArchives: JobRunner = async (args) => {
      const result = await list([...args, "--with-archives"]);
      // The agent of an earlier release rejects the flag.
      return result.exitCode === AGENT_EXIT_CODES.usage ? list(args) : result;
    };
    return runAndPrintJob(input.json ? listWithArchives : list, JOB_RESULT_SHAPES["backup-list"], input);
  });
}

const selectionArgs = ({ backup, only }: BackupSelection): string[] => [
  ...(backup === undefined || backup === NEWEST_BACKUP ? [] : [backup]),
  ...(only === undefined ? [] : ["--only", only]),
];

const isFirstLineOfShow = (line: string): boolean =>
  line.startsWith("partition ") || isBackupId(line.split("  ")[0] ?? "");

export function runBackupShow(input: BackupInput & BackupSelection): Promise<void> {
  return runOnPlatform(input, async (platform) => {
    const shown = await runAgentCommand(platform, "backup-show", input, selectionArgs(input));
    if (shown.exitCode === EXIT_CODES.done && !shown.document.lines.some(isFirstLineOfShow))
      printStderr(
        "The beginning is missing, because Kubernetes keeps only the end of a long log. Use --only to show one kind at a time.",
      );
    return shown;
  });
}

export function runBackupDiff(input: BackupInput & BackupSelection): Promise<void> {
  return runOnPlatform(input, (platform) => runAgentCommand(platform, "backup-diff", input, selectionArgs(input)));
}

/**
 * Returns the id of the backup in a plan, because a newer backup may be written while the user reads the plan. The
 * report has no such field, but every release of the agent prints the id.
 */
function findPlannedBackup({ lines }: JobResultDocument): string[] {
  return lines.flatMap((line) => /^plan: .* from (\S+);/.exec(line)?.[1] ?? []).filter(isBackupId);
}

function restoreMetadata(platform: NamespaceTarget, input: RestoreInput): Promise<JobOutcome> {
  const { backup = NEWEST_BACKUP } = input;
  return runJobChange(
    {
      run: createRunner(platform, "restore", selectionArgs(input)),
      shape: JOB_RESULT_SHAPES.restore,
      confirm: () => requireConfirmation(`Restore this backup in context ${platform.context}?`, input),
      pin: (plan) => (backup === NEWEST_BACKUP ? findPlannedBackup(plan) : []),
    },
    input,
  );
}

function restoreRecords(platform: NamespaceTarget, args: readonly string[], input: RestoreInput): Promise<JobOutcome> {
  const role = "restore-records";
  return runJobChange(
    {
      run: createRunner(platform, role, args),
      shape: JOB_RESULT_SHAPES[role],
      confirm: () => requireConfirmation(`Restore these records in context ${platform.context}?`, input),
      isRunning: (more) => isBackupCommandRunning(platform.access, toRequest(platform, role, [...args, ...more])),
    },
    input,
  );
}

export function runBackupRestore(input: RestoreInput): Promise<void> {
  const { topic, to, date, zone, id } = input;
  const recordArgs = Object.entries({ topic, to, date, zone, id }).flatMap(([key, value]) =>
    value === undefined ? [] : [`--${key}`, value],
  );
  if (recordArgs.length === 0) return runOnPlatform(input, (platform) => restoreMetadata(platform, input));
  if (topic === undefined || to === undefined || (input.backup ?? input.only) !== undefined)
    throw new UsageError("records are restored with --topic and --to, without a backup's id or --only.");
  // Validates the date and time zone before a pod is started.
  try {
    if (date !== undefined) calendarDaySpan(date, zone ?? "UTC");
  } catch (error) {
    throw new UsageError(getErrorMessage(error));
  }
  return runOnPlatform(input, (platform) => restoreRecords(platform, recordArgs, input));
}

export function runBackupRecover(
  input: StackInput & JobChangeOptions & Pick<BackupSelection, "backup">,
): Promise<void> {
  return runJobCommand(input, async () => {
    const { stack, backup } = input;
    const { recoverPlatform } = await import("../backup/recover.ts");
    const { engine } = await (await import("./target/engine.ts")).resolveEngineTarget(stack, input);
    const lines: string[] = [];
    const say = (text: string): void => {
      lines.push(...text.split("\n"));
      printStderr(text);
    };
    const yes = input.yes === true && !input.dryRun;
    const report = await recoverPlatform(stack, { ...engine, create: true }, { yes, say, backup });
    return { document: { ...report, lines }, exitCode: EXIT_CODES.done };
  });
}
