/** Runs a deployment in one of the ways in which users deploy, together with its fault. */
import { readFileSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { CommandResult, RunningCommand } from "./command.ts";
import { causeJobFault, causePodFault, waitForMoment } from "./faults.ts";
import { type PrintedPlan, readPlan, readPulumiPlan } from "./observations/printedPlan.ts";
import { type DeployStep, type Fault, toPulumiWords } from "./steps.ts";
import type { Deployment, Effects } from "./transition.ts";
import type { Trial } from "./trial.ts";

/** The exit codes with which, according to docs/commands.md, a command ends before it deploys. */
const REFUSAL_CODES: readonly (number | null)[] = [2, 3, 6, 7, 8, 9, 11];
const PLAN_END = /^(?:\d+ Kubernetes objects? .*|No Kubernetes object changes\.|No changes\b.*)$/m;
const NAME_QUESTION = /to continue: $/;
/** The time that the providers of a killed `pulumi` get to finish their requests. */
const ORPHANED_PLUGINS_MS = 10_000;

function classify(
  { way }: DeployStep,
  { code, output, wasAbandoned }: CommandResult,
  hadFault: boolean,
): Deployment["end"] {
  if (code === 0) return "finished";
  if (way === "pulumi") return /^Updating \(/m.test(output) || hadFault ? "failed" : "refused";
  if (REFUSAL_CODES.includes(code) || /nothing was changed/i.test(output)) return "refused";
  // For example, `rotate --back` ends like this if there is no step to undo.
  return code === 1 && way !== "approved" && !hadFault && !wasAbandoned && !PLAN_END.test(output)
    ? "refused"
    : "failed";
}

/** Leaves out what the command printed after the plan, because nobody has confirmed that. */
function readShownPlan({ output, beforeQuestion = output }: CommandResult): PrintedPlan {
  return readPlan(beforeQuestion.slice(0, PLAN_END.exec(beforeQuestion)?.index));
}

function startDeployment(
  trial: Trial,
  { way, words }: DeployStep,
  duringQuestion: () => Promise<void>,
): RunningCommand {
  const { project, level } = trial;
  const { approval } = trial.history;
  if (way === "pulumi") {
    const env = words.includes("--now") ? { KAFKA_PLATFORM_NOW: "true" } : {};
    return project.startPulumi(toPulumiWords(words), env);
  }
  if (way === "terminal") {
    const answer = async (question: string): Promise<string> => {
      await duringQuestion();
      return NAME_QUESTION.test(question) ? project.stack : "y";
    };
    // Another deployment may run while the question is open.
    return project.start(words, { answer, limitSeconds: 2 * level.patienceSeconds.command });
  }
  const flags = { yes: ["--yes"], unconfirmed: [], approved: ["--approved", approval?.fingerprint ?? ""] };
  return project.start([...words, ...flags[way]]);
}

const joinPlans = (first: PrintedPlan, second: PrintedPlan): PrintedPlan => ({
  text: first.text + second.text,
  pods: [...first.pods, ...second.pods],
  pending: second.pending,
  losses: [...first.losses, ...second.losses],
  heldLosses: second.heldLosses,
  revocations: [...first.revocations, ...second.revocations],
  undoneChanges: [...first.undoneChanges, ...second.undoneChanges],
});

export async function runDeployment(trial: Trial, step: DeployStep): Promise<Effects> {
  const { project, level, events } = trial;
  const { approval } = trial.history;
  const { way, words, fault } = step;
  const fileBefore = project.file.settings;
  const happened: { hadFault: boolean; victims?: Map<string, number>; second?: CommandResult } = { hadFault: false };

  async function cause(what: Fault): Promise<void> {
    happened.hadFault = true;
    switch (what.kind) {
      case "interrupt":
        command.signal("SIGINT");
        return;
      case "killCommand":
        command.signal("SIGKILL");
        if (way !== "pulumi") return;
        // Plain `pulumi` has no watchdog, so the step would wait for its idle plugins until the command's time limit.
        await sleep(ORPHANED_PLUGINS_MS);
        command.killAll();
        return;
      case "killMachine":
        command.killAll();
        return;
      case "evictJob":
      case "expireJob":
        return causeJobFault(level, what.kind);
      case "sameDeployment":
        happened.second = await project.run(...words, "--yes");
        return;
      case "otherDeployment": {
        const bytes = readFileSync(project.file.path);
        project.file.edit(what.edits);
        await trial.run({ kind: "deploy", way: "yes", words: ["up", "--allow-data-loss"] });
        writeFileSync(project.file.path, bytes);
        return;
      }
      default:
        happened.victims = await causePodFault(level, what);
    }
  }

  const ended = new AbortController();
  level.setSlowJobs(fault !== undefined && fault.moment.after !== "question");
  const command = startDeployment(trial, step, async () => {
    if (fault?.moment.after === "question") await cause(fault);
  });
  const [result] = await Promise.all([
    command.result.finally(() => {
      ended.abort();
    }),
    (async () => {
      if (fault && (await waitForMoment(events, fault.moment, ended.signal))) await cause(fault);
      level.setSlowJobs(false);
    })(),
  ]);

  const { hadFault, victims, second } = happened;
  const shown =
    way === "pulumi"
      ? readPulumiPlan(result.output)
      : way === "approved" && approval
        ? approval.plan
        : readShownPlan(result);
  const end = classify(step, result, hadFault);
  const secondEnd = second && classify({ ...step, way: "yes" }, second, false);
  const deployment: Deployment = {
    step,
    result,
    plan: shown,
    end,
    // If two deployments of the same file both get the lock, they count as one.
    ...(second &&
      secondEnd &&
      secondEnd !== "refused" && { end: secondEnd, plan: joinPlans(shown, readShownPlan(second)) }),
    confirmsLosses:
      way === "pulumi" || words.includes("--allow-data-loss") || NAME_QUESTION.test(result.beforeQuestion ?? ""),
    settings: project.file.settings,
    hasEditedFile: !isDeepStrictEqual(fileBefore, project.file.settings),
    hadFault,
  };
  return { deployment, ...(victims && { victims }) };
}
