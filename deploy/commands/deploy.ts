#!/usr/bin/env node
/** `npm run deploy`: the deploy library on the command line. It asks, shows and exits; the library does the work. */
import "../engine/lightSdk.ts";
import { resolve } from "node:path";
import { Command, Option } from "commander";
import type { SecurityMode } from "../../kafka/security/modes.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { connections, connectionsText } from "../cluster/connections.ts";
import { verify } from "../cluster/verify.ts";
import { failingParts, waitingParts, waitingText } from "../cluster/waitingParts.ts";
import { type EngineOptions, settingsFile } from "../engine/engine.ts";
import * as operations from "../engine/operations.ts";
import { withProgram } from "../engine/programProcess.ts";
import { stepTimes } from "../engine/stepTimes.ts";
import {
  CancelledError,
  DataLossError,
  destroyedData,
  losesData,
  type OperationResult,
  review,
  reviewMarkdown,
  type UpOptions,
} from "../index.ts";
import { liveProgress } from "../plan/liveProgress.ts";
import { losses, lossLines } from "../plan/notices.ts";
import { doneText, outputsText, planText } from "../plan/progress.ts";
import { cutsClientsOff } from "../plan/reading.ts";
import { previewRelease, releaseJson, releaseText } from "../release/preview.ts";
import { count, runProgram, say } from "./arguments.ts";
import { addBalanceCommand } from "./balance.ts";
import { confirm, confirmByName, Unconfirmed } from "./confirm.ts";
import { exitCode, exitCodeHelp, REFUSED, STOPPED, UNCONFIRMED, UNHEALTHY } from "./exitCodes.ts";
import { addGroupsCommand } from "./groups.ts";
import { addKafkaCommands } from "./kafkaCommands.ts";
import * as next from "./next.ts";
import { nextVolumes, VolumesRefusedError } from "./nextVolumes.ts";
import { whenOrphaned } from "./orphaned.ts";
import { parseSet, setOption } from "./settingsFlags.ts";
import { stackTarget } from "./stackTarget.ts";
import { withSettings } from "./whatIf.ts";

interface Flags {
  readonly yes?: true;
  readonly json?: true;
  readonly markdown?: true;
  readonly local?: true;
  readonly kubeconfig?: string;
  readonly context?: string;
  readonly expectNoChanges?: true;
  readonly refresh?: true;
  readonly confirmReplace?: true;
  readonly approved?: string;
  readonly parallel?: number;
  readonly back?: true;
  readonly to?: SecurityMode;
  readonly set?: readonly string[];
  readonly release?: string;
}

/** One Ctrl-C arrives twice: from the terminal, and passed on by npm. */
const SAME_MS = 1_000;
let stopped: number | undefined;

/** Ctrl-C reaches the engine by itself on a terminal; elsewhere it is passed on. A second one ends this process. */
function stopSignal(): AbortSignal {
  const controller = new AbortController();
  process.on("SIGINT", () => {
    if (stopped !== undefined && Date.now() - stopped < SAME_MS) return;
    if (stopped !== undefined) process.exit(STOPPED);
    stopped = Date.now();
    say("Stopping after the steps under way …");
    if (!process.stdin.isTTY) controller.abort("SIGINT");
  });
  process.on("SIGTERM", () => {
    controller.abort("SIGTERM");
  });
  whenOrphaned(() => {
    controller.abort("SIGTERM");
  });
  return controller.signal;
}

async function options(stack: string, flags: Flags): Promise<UpOptions> {
  const { expectNoChanges, refresh, parallel } = flags;
  return {
    ...(await target(stack, flags)),
    ...(expectNoChanges ? { expectNoChanges } : {}),
    ...(refresh ? { refresh } : {}),
    ...(parallel === undefined ? {} : { parallel }),
    signal: stopSignal(),
  };
}

const target = (stack: string, flags: Flags): Promise<EngineOptions> => stackTarget(stack, flags, say);

/** Runs one operation under live progress (on standard error, so that --json stays clean). */
async function live<T>(stack: string, base: UpOptions, operation: (options: UpOptions) => Promise<T>): Promise<T> {
  const progress = liveProgress(process.stderr, stepTimes(stack));
  try {
    return await operation({ ...base, onEvent: progress.onEvent });
  } finally {
    progress.stop();
  }
}

function show(result: unknown, text: string, flags: Flags): void {
  process.stdout.write(flags.json ? `${JSON.stringify(result, null, 2)}\n` : `${text}\n`);
}

/** Who loses a connection by this plan. It helps the reader, so that a cluster that does not tell is no failure. */
async function cutOff(stack: string, plan: OperationResult, engine: EngineOptions): Promise<string> {
  if (!cutsClientsOff(plan)) return "";
  const found = await connections(stack, engine).catch(() => undefined);
  const closing = found?.filter(({ closes }) => closes);
  if (closing === undefined) return "\nWho is connected to what closes could not be seen.";
  return `\nConnected to what closes:\n${connectionsText(closing)}`;
}

/** Flags as they were typed, for another release's command in another folder. */
function typed({ kubeconfig, ...others }: Flags): string[] {
  return Object.entries({ ...others, kubeconfig: kubeconfig && resolve(kubeconfig) }).flatMap(([key, given]) => {
    const flag = `--${key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    return [given ?? []].flat().map((value) => (value === true ? flag : `${flag}=${value}`));
  });
}

async function runReleasePreview(stack: string, release: string, flags: Flags): Promise<void> {
  // Before an install that takes a minute.
  settingsFile(stack);
  const project = { cwd: PROJECT_ROOT, signal: stopSignal() };
  // A closed terminal would end this process without its exit handlers, which remove the copy.
  process.once("SIGHUP", () => process.exit(STOPPED));
  const seen = await previewRelease(project, release, [stack, ...typed(flags)], say).catch((error: unknown) => {
    throw project.signal.aborted || stopped !== undefined ? new CancelledError(stack) : error;
  });
  show(flags.json && releaseJson(stack, seen), releaseText(seen), flags);
  process.stderr.write(seen.stderr);
  process.exitCode = stopped === undefined ? seen.code : STOPPED;
}

async function runPreview(stack: string, { release, ...flags }: Flags): Promise<void> {
  const set = parseSet(flags.set ?? []);
  if (release !== undefined) return runReleasePreview(stack, release, flags);
  const base = await options(stack, flags);
  const preview = async (engine: UpOptions) => {
    if (flags.markdown) {
      const seen = await review(stack, engine);
      process.stdout.write(reviewMarkdown(seen));
      if (seen.outcome === "refused") process.exitCode = REFUSED;
      return;
    }
    const result = await operations.preview(stack, engine);
    show(
      { ...losses(result), ...result },
      planText(result) + (flags.json ? "" : await cutOff(stack, result, engine)),
      flags,
    );
  };
  if (set.length === 0) return preview(base);
  const file = settingsFile(stack, base.configFile);
  return withSettings(stack, file, set, (configFile) => preview({ ...base, configFile }));
}

/** Shows what an `up` would do, and asks. */
async function asked(stack: string, flags: Flags, base: UpOptions): Promise<OperationResult> {
  const plan = await operations.preview(stack, base);
  say(planText(plan) + (await cutOff(stack, plan, base)));
  const dangerous = losesData(plan.steps);
  if (dangerous.length > 0 && !flags.confirmReplace) throw new DataLossError(stack, dangerous);
  // The losses are repeated, because the beginning of a long plan has scrolled out of sight.
  if (losses(plan).losesData) await confirmByName(stack, ["", ...lossLines(plan)].join("\n"), flags);
  else if (plan.steps.length > 0) await confirm(`Bring stack "${stack}" to this?`, flags);
  return plan;
}

/** @param begun called before anything changes */
async function runUp(stack: string, flags: Flags, begun?: () => void): Promise<void> {
  const base = await options(stack, flags);
  const up = (own: UpOptions) => previewedUp(stack, flags, own, begun);
  // An approved `up` starts a program process of its own.
  await (flags.approved === undefined ? withProgram(base, up) : up(base));
}

async function previewedUp(stack: string, flags: Flags, base: UpOptions, begun?: () => void): Promise<void> {
  const { approved } = flags;
  // Whoever has approved a plan has seen it, and was asked.
  const seen: UpOptions =
    approved === undefined
      ? { plan: await asked(stack, flags, base), dataLoss: "allow" }
      : { approved, dataLoss: flags.confirmReplace ? "allow" : "refuse" };
  begun?.();
  const result = await live(stack, base, (live) => operations.up(stack, { ...live, ...seen }));
  // Last, where people look: what was said at the beginning of a long run is out of sight.
  const warnings = [...waitingParts(result.warnings.map(({ text }) => text)), ...(await failingParts(stack, base))];
  show(
    { ...losses(result), ...result, waiting: warnings },
    [doneText(result), outputsText(result.outputs), ...lossLines(result)].join("\n") + waitingText(warnings),
    flags,
  );
}

async function runDestroy(stack: string, flags: Flags): Promise<void> {
  const base = await options(stack, flags);
  const plan = await operations.previewDestroy(stack, base);
  say(planText(plan));
  for (const line of destroyedData(plan.steps)) say(`  ! ${line}`);
  await confirmByName(stack, `This deletes all of stack "${stack}".`, flags);
  const result = await live(stack, base, (live) => operations.destroy(stack, live));
  show(result, doneText(result), flags);
}

async function runVolumes(stack: string, flags: Flags): Promise<void> {
  if (flags.back) throw new Error("volumes: there is no step back; write the former volumes into the stack file.");
  // Only the engine is stopped with care. Before and after it a signal ends this process, and a Job goes on.
  const up = (base: UpOptions) =>
    live(stack, { ...base, signal: stopSignal() }, (own) => operations.up(stack, own)).then(() => {
      process.removeAllListeners("SIGINT").removeAllListeners("SIGTERM");
      if (stopped !== undefined) throw new Error("Stopped.");
    });
  const dialogue = { say, confirm: (question: string) => confirm(question, flags) };
  const replaced = await nextVolumes(stack, await target(stack, flags), dialogue, up);
  show({ stack, replaced }, "The brokers have the volumes that the stack file names.", flags);
}

/** Where long changes stand, or the next step of one. */
async function runNext(stack: string, name: string | undefined, flags: Flags): Promise<void> {
  if (name === "volumes") return runVolumes(stack, flags);
  const { appliedShape } = await operations.outputs(stack, await target(stack, flags));
  const all = next.standing(stack, appliedShape, flags.to);
  if (name === undefined) {
    show(all, next.standingText(stack, all), flags);
    return;
  }
  const step = next.chosenStep(all, { name, back: flags.back });
  say(`${step.does}:\n${next.changesText(step.changes)}`);
  await next.takeStep(stack, step, (begun) => runUp(stack, flags, begun));
}

async function runRefresh(stack: string, flags: Flags): Promise<void> {
  const base = await options(stack, flags);
  const result: OperationResult = await live(stack, base, (live) => operations.refresh(stack, live));
  show(result, doneText(result), flags);
}

const program = new Command("deploy")
  .description("Preview, deploy, inspect and destroy a stack.")
  .showHelpAfterError()
  .exitOverride()
  .addHelpText("after", exitCodeHelp);

const FLAGS = {
  yes: new Option("--yes", "don't ask for confirmation, even if topics or records are deleted"),
  json: new Option("--json", "print the result as JSON on standard output; progress stays on standard error"),
  markdown: new Option("--markdown", "print the plan, or the refusal, as the comment of a pull request").conflicts(
    "json",
  ),
  local: new Option("--local", "use the cluster, the engine and the state of `npm start` on this machine"),
  kubeconfig: new Option(
    "--kubeconfig <path>",
    "use what `npm start -- --kubeconfig` brought up on that cluster",
  ).conflicts("local"),
  context: new Option("--context <name>", "context of that kubeconfig; default its current one"),
  refresh: new Option("--refresh", "read every resource from the cluster first"),
  expect: new Option("--expect-no-changes", "fail if anything would change"),
  replace: new Option("--confirm-replace", "allow a plan that deletes or replaces what holds data"),
  approved: new Option(
    "--approved <fingerprint>",
    "apply only if the plan has this fingerprint, which `preview --json` prints",
  ),
  release: new Option(
    "--release <release>",
    "preview with another release of kafka-platform, without installing it: a tag, a git address or an archive",
  ),
  parallel: new Option("--parallel <n>", "how many resources are changed at a time").argParser(count),
};

/** A command with the flags that say which stack, and how its result is printed. */
function ofStack(name: string, text: string, flags: readonly Option[]): Command {
  const added = program.command(`${name} <stack>`).description(text).addHelpText("after", exitCodeHelp);
  for (const flag of [...flags, FLAGS.json, FLAGS.local, FLAGS.kubeconfig, FLAGS.context]) added.addOption(flag);
  return added;
}

function command(name: string, text: string, flags: readonly Option[], run: (s: string, f: Flags) => Promise<void>) {
  // Commander hands on itself as well, which would stand for an argument that a command has beside these.
  ofStack(name, text, flags).action((stack: string, given: Flags) => run(stack, given));
}

const { yes, refresh, expect, replace, approved, parallel } = FLAGS;
command(
  "preview",
  "Show what `up` would change. Changes nothing.",
  [setOption(), FLAGS.release, FLAGS.markdown, refresh, expect, parallel],
  runPreview,
);
command("up", "Create or update the stack.", [yes, refresh, expect, replace, approved, parallel], runUp);
ofStack(
  "next",
  "Show changes that take several `up`s (security mode, CA, passwords, KRaft, controllers, upgrades, other volumes), or take the next step of one.",
  [
    yes,
    replace,
    parallel,
    new Option("--back", "take the step back instead"),
    new Option("--to <mode>", "with `security`: the mode to change to; default: scram-tls").choices([
      "plaintext",
      "scram",
      "scram-tls",
    ]),
  ],
)
  .argument("[name]", "security, ca, passwords, user/<name>, kraft, quorum, controllers, upgrade or volumes")
  .action((stack: string, name: string | undefined, flags: Flags) => runNext(stack, name, flags));
command("refresh", "Update Pulumi's state from the cluster.", [expect, parallel], runRefresh);
command(
  "destroy",
  "Delete the stack. A namespace that it created is deleted with all volumes. Refused while deletionProtection is on.",
  [yes, parallel],
  runDestroy,
);
command("verify", "Check that the running platform is healthy; changes nothing.", [], async (stack, flags) => {
  const result = await verify(stack, await target(stack, flags));
  show(result, result.lines.join("\n") + waitingText(result.warnings), flags);
  if (!result.healthy) process.exitCode = UNHEALTHY;
});
command("connections", "Show who is connected to the brokers, by listener.", [], async (stack, flags) => {
  const found = await connections(stack, await target(stack, flags));
  show(found, connectionsText(found), flags);
});
command("outputs", "Print the stack's outputs; secrets stay hidden.", [], async (stack, flags) => {
  const result = await operations.outputs(stack, await options(stack, flags));
  show(result, outputsText(result), flags);
});
command("cancel", "Release the state lock that a killed operation left behind.", [yes], async (stack, flags) => {
  await confirm(`Release the lock of stack "${stack}"? Only if its operation is dead.`, flags);
  await operations.cancel(stack, await options(stack, flags));
  show({ stack, cancelled: true }, `The lock of stack "${stack}" is released.`, flags);
});

addKafkaCommands(program);
addGroupsCommand(program, confirm);
addBalanceCommand(program, confirm);

await runProgram(program, (error) => {
  if (error instanceof Unconfirmed) return UNCONFIRMED;
  if (error instanceof VolumesRefusedError) return REFUSED;
  return stopped === undefined ? exitCode(error) : STOPPED;
});
