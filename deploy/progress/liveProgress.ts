/**
 * Displays a running operation as the platform's steps. Each finished step gets one line. A terminal also shows the
 * running steps, updated in place, and a log shows them whenever it has been silent for a while.
 */
import { formatElapsed } from "../../kafka/values/elapsedTime.ts";
import { type Colors, NO_COLORS } from "../colors.ts";
import { findRemediesForError } from "../engine/remedies.ts";
import { parseJobFailure } from "../engine/reports/jobFailure.ts";
import type { DeployEvent, Message, Step } from "../engine/results.ts";
import type { StepDurationCache } from "../engine/stepTimes.ts";
import { formatDeployEvent } from "./eventText.ts";
import { RunningStep } from "./runningStep.ts";
import { createScreen, type ProgressStream } from "./screen.ts";
import { describeStep, formatStepObject, isNodeSetStep, type StepWords } from "./stepWords.ts";

export interface ProgressOptions {
  /** Also prints every resource and every message of Pulumi and its providers. */
  readonly verbose?: boolean | undefined;
  readonly colors?: Colors;
  /** The warnings that the user has already seen in the plan. */
  readonly shownWarnings?: readonly Message[] | undefined;
  /** How long a log stays silent before it shows the running steps. The time doubles while no step finishes. */
  readonly silenceSeconds?: number;
  /** The variables that describe the terminal. Defaults to those of this process. */
  readonly env?: NodeJS.ProcessEnv;
}

/** Work outside the engine that is displayed like a step, such as starting the local cluster. */
export interface ProgressTask {
  readonly update: (detail: string) => void;
  /** Ends the task. It leaves a line only if a text is given. */
  readonly finish: (text?: string) => void;
  /** Ends the task with a line about its failure. The caller reports the cause. */
  readonly fail: () => void;
}

export interface ProgressDisplay {
  readonly onEvent: (event: DeployEvent) => void;
  readonly begin: (title: string) => ProgressTask;
  /** Prints a line that stays, unless the same line has been printed before. */
  readonly print: (text: string) => void;
  /** Removes the running steps from the terminal. */
  readonly stop: () => void;
}

interface RunningTask {
  readonly title: string;
  readonly since: number;
  detail?: string;
}

const TICK_MS = 250;
const DEFAULT_SILENCE_SECONDS = 15;
/** Several CI systems end a job after ten minutes without output. */
const MAX_SILENCE_MS = 240_000;
/** The operation's error repeats the cause of a failure, so the cause is printed early only if other steps delay that error. */
const FAILURE_CAUSE_DELAY_MS = 3_000;
/** The next step usually begins within this time, and a log then has something to show. */
const STEP_GAP_MS = 3_000;
const SPINNER = ["⠋", "⠙", "⠹", "⠸", "⠼", "⠴", "⠦", "⠧", "⠇", "⠏"];

export function startProgressDisplay(
  stream: ProgressStream,
  times: StepDurationCache,
  {
    verbose,
    colors = NO_COLORS,
    shownWarnings = [],
    silenceSeconds = DEFAULT_SILENCE_SECONDS,
    env,
  }: ProgressOptions = {},
): ProgressDisplay {
  const screen = createScreen(stream, env);
  const steps = new Map<string, RunningStep>();
  const nodeSets: Step[] = [];
  const tasks = new Set<RunningTask>();
  const printed = new Set<string>(shownWarnings.map(({ text }) => text));
  const errorByUrn = new Map<string, string>();
  const failedAt = new Map<string, number>();
  let idleSince = Date.now();
  let silence = { since: idleSince, ms: silenceSeconds * 1000 };
  let isStopped = false;

  const printOnce = (line: string, key: string = line): void => {
    if (printed.has(key)) return;
    printed.add(key);
    screen.print(line);
    silence = { since: Date.now(), ms: silenceSeconds * 1000 };
  };
  const printFinished = (text: string, seconds: number): void => {
    const time = seconds < 1 ? "" : colors.faint(` in ${formatElapsed(seconds)}`);
    printOnce(`${colors.success("✓")} ${text}${time}`, text);
  };
  const printWarning = (text: string): void => {
    printOnce(colors.warning(`Warning: ${text}`), text);
  };

  const statusLines = (): string[] => {
    const running = [...steps.values()];
    const major = running.filter(({ words }) => words.object !== undefined);
    const [minor, ...others] = running.filter(({ words }) => words.object === undefined);
    const lines = [
      ...[...tasks].map(({ title, detail, since }) => formatStatus(title, detail, since)),
      ...major.map(({ step, words, activity, since }) =>
        formatStatus(
          activity.stage ?? words.running,
          activity.detail,
          since,
          times.lastSeconds(toTimedStep(step, words)),
        ),
      ),
    ];
    const more = others.length > 0 ? ` and ${others.length} more` : "";
    if (minor) lines.push(formatStatus(minor.words.running + more, undefined, minor.since));
    return lines.length > 0 ? lines : [formatStatus("Preparing the next step", undefined, idleSince)];
  };
  const draw = (): void => {
    if (!screen.isTerminal || isStopped) return;
    const spinner = SPINNER[Math.floor(Date.now() / TICK_MS) % SPINNER.length] ?? "";
    screen.show(statusLines().map((line) => `${spinner} ${line}`));
  };
  const tick = (): void => {
    const now = Date.now();
    for (const running of steps.values()) {
      const problem = running.describeProblem();
      // Numbers in the cause change between attempts, but the problem stays the same.
      if (problem !== undefined)
        printOnce(colors.warning(`Warning: ${problem}`), running.step.urn + problem.replace(/\d+/g, ""));
    }
    for (const [urn, at] of failedAt) {
      const cause = errorByUrn.get(urn);
      if (cause === undefined || steps.size === 0 || now - at < FAILURE_CAUSE_DELAY_MS) continue;
      printOnce([cause, ...findRemediesForError(cause)].join("\n").replace(/^/gm, "  "));
    }
    const isBetweenSteps = steps.size + tasks.size === 0 && now - idleSince < STEP_GAP_MS;
    if (!screen.isTerminal && !isBetweenSteps && now - silence.since >= silence.ms) {
      screen.print(`… ${statusLines().join("; ")}`);
      silence = { since: now, ms: Math.min(2 * silence.ms, MAX_SILENCE_MS) };
    }
    draw();
  };

  const onMessage = (message: Message): void => {
    const { severity, text, urn = "", transient, activity } = message;
    if (severity === "error") {
      if (!transient) errorByUrn.set(urn, parseJobFailure(text)?.message ?? text);
    } else if (severity === "warning" && !transient) {
      printWarning(text);
      return;
    }
    const running = steps.get(urn);
    running?.record(message);
    if (verbose) printOnce(colors.faint(`  ${running ? `${running.step.name}: ` : ""}${text}`));
    // A terminal shows each stage in place, but a log would miss the short ones.
    else if (running && activity?.stage !== undefined && !screen.isTerminal) {
      printOnce(`… ${formatStatus(activity.stage, activity.detail, running.since)}`, urn + activity.stage);
    }
  };
  const onFailed = (step: Step, isInterrupted: boolean): void => {
    const words = describeStep(step, nodeSets);
    const work = words ? lowerFirst(words.running) : `changing ${step.name}`;
    const what = `${work}${words?.object === undefined ? "" : ` (${words.object})`}`;
    if (!isInterrupted) {
      printOnce(colors.danger(`✗ Failed while ${what}`));
      failedAt.set(step.urn, Date.now());
    } else printOnce(`- Stopped while ${what}${words?.object === undefined ? "" : ", which continues in the cluster"}`);
  };
  const onStep = (event: Extract<DeployEvent, { step: Step }>): void => {
    const { step } = event;
    const words = describeStep(step, nodeSets);
    if (event.kind === "started") {
      if (isNodeSetStep(step)) nodeSets.push(step);
      if (words) steps.set(step.urn, new RunningStep(step, words));
      return;
    }
    if (steps.get(step.urn)?.step.op === step.op) steps.delete(step.urn);
    idleSince = Date.now();
    if (event.kind === "failed") {
      onFailed(step, event.stopped === true);
      return;
    }
    times.record(toTimedStep(step, words), event.seconds);
    const resourceLine = verbose ? formatDeployEvent(event) : undefined;
    if (resourceLine !== undefined) printOnce(colors.faint(`  ${resourceLine}`));
    if (words?.finished === undefined) return;
    if (step.skipsAwait) printOnce(`- ${words.running} (${formatStepObject(step)}) in the background`);
    else printFinished(words.finished, event.seconds);
  };

  const timer = setInterval(tick, TICK_MS).unref();
  const stop = (): void => {
    isStopped = true;
    clearInterval(timer);
    process.off("exit", stop);
    screen.show([]);
  };
  // A second Ctrl-C exits at once, and would leave the running steps below the shell's prompt.
  process.on("exit", stop);
  return {
    onEvent: (event) => {
      if (event.kind === "message") onMessage(event.message);
      else if (event.kind !== "summary") onStep(event);
      draw();
    },
    begin: (title) => {
      const task: RunningTask = { title, since: Date.now() };
      tasks.add(task);
      draw();
      return {
        update: (detail) => {
          task.detail = detail;
          if (verbose) printOnce(colors.faint(`  ${detail}`));
        },
        fail: () => {
          if (tasks.delete(task)) printOnce(colors.danger(`✗ Failed while ${lowerFirst(title)}`));
          draw();
        },
        finish: (text) => {
          idleSince = Date.now();
          if (tasks.delete(task) && text !== undefined) printFinished(text, (Date.now() - task.since) / 1000);
          draw();
        },
      };
    },
    print: (text) => {
      printOnce(text);
      draw();
    },
    stop,
  };
}

/** Keeps the time of a rolling restart apart from the much shorter times that the same Job takes for other changes. */
const toTimedStep = (step: Step, words: StepWords | undefined): Step =>
  words?.podChange === "template" ? { ...step, op: "update" } : step;

const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

/** Returns a line such as `Starting the brokers: 2 of 3 pods are ready (37 s, 51 s last time)`. */
function formatStatus(title: string, detail: string | undefined, since: number, lastSeconds?: number): string {
  const lastTime = lastSeconds === undefined ? "" : `, ${formatElapsed(lastSeconds)} last time`;
  return `${title}${detail === undefined ? "" : `: ${detail}`} (${formatElapsed((Date.now() - since) / 1000)}${lastTime})`;
}
