/** Runs a command as a user does, with or without a terminal, and stops it in the ways in which users' commands stop. */
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { waitUntil } from "../clouds/apiClient.ts";

export interface CommandResult {
  /** Null if a signal ended the command. */
  readonly code: number | null;
  readonly stdout: string;
  /** Standard error and standard output, in the order in which they were printed. */
  readonly output: string;
  /** What had been printed when the command asked its question. */
  readonly beforeQuestion?: string;
  /** Set if the command took so long that the user pressed Ctrl-C. */
  readonly wasAbandoned?: true;
}

export interface CommandOptions {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  readonly limitSeconds: number;
  /** Gives the command a terminal, and returns what the user types. */
  readonly answer?: ((question: string) => Promise<string>) | undefined;
}

export interface RunningCommand {
  readonly result: Promise<CommandResult>;
  /** Signals the command alone. */
  signal(signal: NodeJS.Signals): void;
  /** Kills the command and everything that it has started. */
  killAll(): void;
}

/** Pulumi and its providers run in other process groups, so they are recognised by this variable. */
const MARKER_VARIABLE = "KAFKA_PLATFORM_TRIAL_COMMAND";
const OPEN_QUESTION = /(?:\[y\/N\]|to continue:) $/;
const STOP_MS = 30_000;

function readProcessFile(pid: number, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, "utf8");
  } catch {
    return "";
  }
}

const listMarkedProcesses = (marker: string): number[] =>
  readdirSync("/proc")
    .map(Number)
    .filter((pid) => Number.isInteger(pid) && readProcessFile(pid, "environ").includes(marker));

function signalProcess(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // The process has already exited.
  }
}

/** Only standard input is a terminal, so that the output has no escape sequences and no wrapped lines. */
const onTerminal = (words: readonly string[]): string[] => [
  "script",
  "-qec",
  `set -o pipefail; ${words.map((word) => `'${word}'`).join(" ")} 2>&1 | cat`,
  "/dev/null",
];

export function startCommand(words: readonly string[], options: CommandOptions): RunningCommand {
  const { cwd, limitSeconds, answer } = options;
  const marker = randomUUID();
  const env = { ...process.env, ...options.env, SHELL: "/bin/bash", [MARKER_VARIABLE]: marker };
  const [program = "", ...args] = answer ? onTerminal(words) : words;
  const child = spawn(program, args, { cwd, env });
  const commandLine = `${words.join("\0")}\0`;
  const signal = (name: NodeJS.Signals): void => {
    const pid = listMarkedProcesses(marker).find((each) => readProcessFile(each, "cmdline") === commandLine);
    if (pid !== undefined) signalProcess(pid, name);
  };
  const killAll = (): void => {
    for (const pid of listMarkedProcesses(marker)) signalProcess(pid, "SIGKILL");
  };

  let [stdout, output, wasAbandoned] = ["", "", false];
  let beforeQuestion: string | undefined;
  let answered: Promise<unknown> | undefined;
  child.stdin.on("error", () => undefined);
  if (!answer) child.stdin.end();
  child.stderr.setEncoding("utf8").on("data", (text: string) => (output += text));
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    stdout += text;
    output += text.replaceAll("\r", "");
    if (!answer || beforeQuestion !== undefined || !OPEN_QUESTION.test(output)) return;
    beforeQuestion = output;
    answered = answer(output).then((typed) => child.stdin.write(`${typed}\n`));
    answered.catch(killAll);
  });

  const timers = [
    setTimeout(() => {
      wasAbandoned = true;
      signal("SIGINT");
    }, limitSeconds * 1000),
    setTimeout(killAll, limitSeconds * 1000 + STOP_MS),
  ];
  const finish = async (): Promise<CommandResult> => {
    try {
      await once(child, "close");
      await answered;
      await waitUntil(
        "the command's processes to exit",
        () => Promise.resolve(listMarkedProcesses(marker).length === 0),
        limitSeconds + 60,
      );
    } finally {
      timers.forEach(clearTimeout);
    }
    return {
      code: child.exitCode,
      stdout,
      output,
      ...(beforeQuestion !== undefined && { beforeQuestion }),
      ...(wasAbandoned && { wasAbandoned }),
    };
  };
  return { result: finish(), signal, killAll };
}
