/** A stack behind the fake engine whose change waits for a maintenance window. Its plans come from the program's own decision. */
import type { SettingsInput } from "../../../components/schema.ts";
import { NOW_ENV } from "../../../stacks/maintenance/switches.ts";
import { PLAN_FOLDER_ENV, readPlanRequest } from "../../../stacks/plan/handover.ts";
import type { PlatformPlan } from "../../../stacks/plan/types.ts";
import { flattenAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import type { PreviousUpdate } from "../../../stacks/state/read.ts";
import { after, CLOSED, hold, merge, OPEN, running, TUESDAY_NIGHT } from "../maintenance/decisions.ts";
import { planAfter } from "../plans.ts";
import type { EngineRun, EngineScenario } from "./engine.ts";
import { inPlanFolder } from "./program.ts";

export const BEFORE: SettingsInput = merge(TUESDAY_NIGHT, { preset: "none", kafka: { heap: "1g" } });

export const stepEvent = (op: string, type: string, name: string, states: object = {}): object => ({
  resourcePreEvent: { metadata: { op, type, urn: `urn:pulumi:shop::kafka-platform::${type}::${name}`, ...states } },
});

interface Deployment {
  readonly previous: PreviousUpdate;
  readonly plan: PlatformPlan;
  readonly next: PreviousUpdate;
}

async function planDeployment(previous: PreviousUpdate, input: SettingsInput, now: Date): Promise<Deployment> {
  const decision = await hold(previous, input, [], now);
  const held = decision.waiting?.change;
  const plan: PlatformPlan = {
    ...planAfter(previous, decision.settings),
    ...(held && { held }),
    ...(previous.held && { lastHeld: previous.held }),
  };
  const applied = flattenAppliedSettings(decision.settings);
  const recorded = held && { change: held.change, losses: held.losses };
  return { previous, plan, next: { ...after(previous, decision), applied, held: recorded } };
}

const toRecord = ({ applied, held }: PreviousUpdate): object => ({
  inputs: { input: { format: 2, settings: applied, held } },
});

export class WaitingStack {
  public isOpen = false;
  /** The deployments that have run. */
  public readonly deployed: ("held" | "whole")[] = [];
  /** What the program finds in the cluster when it plans the whole change. */
  public findings: Partial<PlatformPlan> = {};
  /** More events of the engine for the whole change. */
  public events: readonly object[] = [];
  private readonly stages: readonly Readonly<Record<"held" | "whole", Deployment>>[];

  private constructor(stages: WaitingStack["stages"]) {
    this.stages = stages;
  }

  /** @param change what the stack file changes in {@link BEFORE} */
  public static async create(change: SettingsInput, previous = running(BEFORE)): Promise<WaitingStack> {
    const input = merge(BEFORE, change);
    const planStage = async (from: PreviousUpdate) => ({
      held: await planDeployment(from, input, CLOSED),
      whole: await planDeployment(from, input, OPEN),
    });
    const first = await planStage(previous);
    return new WaitingStack([first, await planStage(first.held.next), await planStage(first.whole.next)]);
  }

  public readonly scenario: EngineScenario = { step: "same", plans: (run) => [this.runProgram(run)] };

  private runProgram({ verb, env, emit }: EngineRun): PlatformPlan {
    const { keepsWaiting, confirmed } = inPlanFolder(env[PLAN_FOLDER_ENV], readPlanRequest);
    const mustWait = !this.isOpen || keepsWaiting === true || confirmed?.[0]?.held !== undefined;
    const kind = mustWait && env[NOW_ENV] !== "true" ? "held" : "whole";
    const stage = this.stages[this.deployed.includes("whole") ? 2 : Math.min(this.deployed.length, 1)];
    if (stage === undefined) throw new Error("The stack has no such stage.");
    const { previous, plan, next } = stage[kind];
    const isSame = plan.settings.length === 0 && previous.held?.change === next.held?.change;
    const states = { old: toRecord(previous), new: toRecord(next) };
    emit(stepEvent(isSame ? "same" : "update", "pulumi:index:Stash", "applied", states));
    if (kind === "whole") for (const event of this.events) emit(event);
    if (verb === "up" && !isSame) this.deployed.push(kind);
    return kind === "whole" ? { ...plan, ...this.findings } : plan;
  }
}
