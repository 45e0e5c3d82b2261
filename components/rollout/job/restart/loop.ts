/**
 * The loop that restarts the pods of one role, for deployments, certificate renewals, volume moves and the `restart`
 * command. It first replaces the pods that are down. It then stops one pod or one batch at a time, only while all other
 * pods are Ready and the cluster can spare it. It ends at the first pod that does not come back, or if it has stalled.
 *
 * Each round decides from the current state, so a run can be interrupted at any point and the next run continues.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { describeError, isTransientError } from "../../../../kafka/client/retry.ts";
import { MINUTE_MS } from "../../../../kafka/values/units.ts";
import { LeaseHeldError } from "../../../shared/runtime/lease.ts";
import type { NodePod, PodFault } from "./nodePod.ts";
import { hasWaitedForUnrelatedPod, isStuck, type PodHistory } from "./patience.ts";
import { type CatchUpCheck, ProgressWatch, STALL_MS } from "./progress.ts";

/** The pods that stop together, or the reasons why no pod may stop now. */
export type Choice = { readonly batch: readonly NodePod[] } | { readonly waiting: readonly string[] };

/** The pods of one role, and the operations on them. A transient error of any method makes the loop wait. */
export interface RestartTarget {
  /** Returns all pods of the role, in the order in which they should restart. */
  readPods(): Promise<readonly NodePod[]>;
  /** Returns whether it is too late to begin the restart. Pods that are down are still replaced. */
  hasMissedWindow?(): Promise<boolean>;
  /** Returns why pods must keep running until a person acts, by pod name. It does not protect a pod that is not Ready. */
  findRefusals?(): Promise<ReadonlyMap<string, string>>;
  choose(candidates: readonly NodePod[], pods: readonly NodePod[]): Promise<Choice>;
  /**
   * @param joinsBatch whether the first pod of the same batch has just been stopped
   * @returns the reason why the pod cannot be stopped now, or undefined if it is stopping
   */
  stop(pod: NodePod, joinsBatch: boolean): Promise<string | undefined>;
  /** See {@link CatchUpCheck}. Without this method, a run that makes no progress waits until its deadline. */
  isCatchingUp?(): Promise<boolean>;
  /** Runs once the restarted pods are Ready, and before the next pod stops. */
  afterReturn?(): Promise<void>;
}

export interface Clock {
  now(): number;
  sleep(milliseconds: number): Promise<void>;
}

/** All times are in milliseconds. */
export interface RestartLoopOptions {
  readonly deadline: number;
  /** How long a pod may take to stop, to download its images and to start its server. */
  readonly startTimeout: number;
  /** If false, only the pods that this run has stopped are waited for. Defaults to true. */
  readonly checks?: boolean;
  readonly say: (line: string) => void;
  readonly period?: number;
  readonly clock?: Clock | undefined;
}

export interface RestartResult {
  /** The pods that were stopped, in order. */
  readonly restarted: readonly string[];
  /** The pods that still have to restart. */
  readonly pending: readonly string[];
  /** Why the run ended early. The list is empty if it succeeded. */
  readonly problems: readonly string[];
  /** The pods that are not Ready, but did not stand in the way. */
  readonly ignored: readonly string[];
  /** The restarted pods that crashed after they had been Ready, if that has ended the run. */
  readonly crashedLate?: readonly string[];
}

/** The problem with which a run ends if {@link RestartTarget.hasMissedWindow} is true. */
export const WINDOW_CLOSED = "the maintenance window has closed";

const NO_PROGRESS = `the restart has made no progress for ${STALL_MS / MINUTE_MS} minutes`;

export const SYSTEM_CLOCK: Clock = { now: () => Date.now(), sleep: (milliseconds) => sleep(milliseconds) };

/** Each round reads every pod, so a large cluster is polled less often. */
const pollingPeriod = (pods: number): number => 200 + 20 * pods;
const REPEAT_PROGRESS_MS = 30_000;
/** Each new pod looks like progress, for example if the kubelet keeps evicting a pod that exceeds a storage limit. */
const MAX_REPLACEMENTS = 4;

/** What the run remembers about the pods of one name. */
interface PodRecord {
  readonly initialFault: PodFault | undefined;
  /** When this run first saw that the pod is not Ready. */
  unreadySince: number | undefined;
  /** The uids of the pods that have had this name since a pod was last Ready. */
  readonly unreadyUids: Set<string>;
  /** Set from the moment that this run stops the pod until its successor is Ready. */
  stopped: { readonly uid: string | undefined; readonly at: number; readonly wasUp: boolean } | undefined;
  /** The restarted pod, as it was when this run first saw it Ready. */
  returned?: { readonly uid: string | undefined; readonly crashes: number };
}

const hasNewTemplate = ({ required, restartReason }: NodePod): boolean =>
  required === "changed" && restartReason === undefined;

function createRecord(pod: NodePod): PodRecord {
  const record = {
    initialFault: pod.fault,
    unreadySince: undefined,
    unreadyUids: new Set<string>(),
    stopped: undefined,
  };
  // An interrupted run may have restarted the pod, and could not see this crash.
  const hasMissedCrash = pod.isReady && hasNewTemplate(pod) && pod.lastCrash?.isRecent === true;
  return hasMissedCrash ? { ...record, returned: { uid: pod.uid, crashes: 0 } } : record;
}

/** `waiting` lists what the next round waits for, and `problems` ends the run. */
type Round = { readonly waiting: readonly string[] } | { readonly problems: readonly string[] };

const describePod = ({ name, condition }: NodePod): string => `${name} ${condition}`;

const describeLateCrash = ({ name, lastCrash }: NodePod): string =>
  `${name} crashed after it had become Ready: ${lastCrash?.cause ?? ""}`;

const SHOWN_PODS = 5;

/** A batch may have dozens of pods, which usually all have the same condition. */
function describePods(pods: readonly NodePod[], describe: (pod: NodePod) => string): string[] {
  const rest = pods.length - SHOWN_PODS;
  return [...pods.slice(0, SHOWN_PODS).map(describe), ...(rest > 0 ? [`${rest} more are not Ready`] : [])];
}

export async function runRestartLoop(target: RestartTarget, options: RestartLoopOptions): Promise<RestartResult> {
  const { clock = SYSTEM_CLOCK, deadline, say } = options;
  const run = new RestartRun(target, options, clock);
  let reported = { text: "", at: 0 };
  for (;;) {
    const round = await run.nextRound().catch((error: unknown): Round => {
      if (!isTransientError(error)) throw error;
      // The other Job has its own time limit.
      if (error instanceof LeaseHeldError) run.progress.noteProgress();
      return { waiting: [describeError(error)] };
    });
    if ("problems" in round) return run.result(round.problems);
    if (clock.now() > deadline) return run.result(["the time limit has passed", ...round.waiting]);
    if (target.isCatchingUp && (await run.progress.hasStalled())) return run.result([NO_PROGRESS, ...round.waiting]);
    // The names and numbers of partitions change in every round.
    const text = round.waiting.join("; ").replace(/\d+ partitions? ([^:]*).*/, "$1");
    if (text !== "" && (text !== reported.text || clock.now() - reported.at >= REPEAT_PROGRESS_MS)) {
      say(`waiting: ${round.waiting.join("; ")}`);
      reported = { text, at: clock.now() };
    }
    await clock.sleep(options.period ?? pollingPeriod(run.podCount));
  }
}

class RestartRun {
  readonly progress: ProgressWatch;
  readonly #target: RestartTarget;
  readonly #options: RestartLoopOptions;
  readonly #clock: Clock;
  readonly #records = new Map<string, PodRecord>();
  readonly #restarted: string[] = [];
  #pods: readonly NodePod[] = [];
  /** Whether a pod has come back since `afterReturn` last ran, even if an earlier run has stopped it. */
  #hasReturns = false;

  constructor(target: RestartTarget, options: RestartLoopOptions, clock: Clock) {
    this.#target = target;
    this.#options = options;
    this.#clock = clock;
    const isCatchingUp: CatchUpCheck = async () => (await target.isCatchingUp?.()) === true;
    this.progress = new ProgressWatch(() => clock.now(), isCatchingUp);
  }

  get podCount(): number {
    return this.#pods.length;
  }

  result(problems: readonly string[]): RestartResult {
    const pending = this.#pods.filter(({ restartReason }) => restartReason !== undefined).map(({ name }) => name);
    const ignored = problems.length > 0 ? [] : this.#pods.filter(({ isReady }) => !isReady).map(describePod);
    const crashedLate = this.#pods.filter((pod) => this.#hasCrashedLate(pod)).map(({ name }) => name);
    return { restarted: this.#restarted, pending, problems, ignored, ...(crashedLate.length > 0 && { crashedLate }) };
  }

  async nextRound(): Promise<Round> {
    const pods = (await this.#target.readPods()).map((pod) => this.#observe(pod));
    this.#pods = pods;
    this.progress.observe(pods);
    // A server may fail only under load. The restart must not carry such a fault to the other pods.
    const crashed = pods.filter((pod) => this.#hasCrashedLate(pod));
    if (crashed.length > 0) return { problems: describePods(crashed, describeLateCrash) };
    const pending = pods.filter(({ restartReason, uid }) => restartReason !== undefined && uid !== undefined);
    const isTooLate = pending.length > 0 && (await this.#target.hasMissedWindow?.()) === true;
    const down = pending.filter(({ isDown }) => isDown === true);
    if (down.length > 0) return this.#stop(down);
    for (const pod of pods) this.#noteReturn(pod);

    const { checks = true } = this.#options;
    const candidates = pending.filter(({ isReady, mayStopUnready = false }) => isReady || mayStopUnready || !checks);
    const awaited = pods.filter((pod) => !pod.isReady && !candidates.includes(pod) && this.#isAwaited(pod, pending));
    const stuck = awaited.filter((pod) => this.#isStuck(pod));
    if (stuck.length > 0) return { problems: describePods(stuck, describePod) };
    if (isTooLate && !awaited.some(({ required }) => required === "added")) return { problems: [WINDOW_CLOSED] };
    if (awaited.length > 0) return { waiting: describePods(awaited, describeWait) };
    if (this.#hasReturns && this.#target.afterReturn && pending.every(({ isReady }) => isReady))
      return this.#afterReturn();
    if (pending.length === 0) return { problems: [] };

    // A pod that is not Ready comes first, because every other pod would have to wait for it.
    const unready = candidates.filter(({ isReady }) => !isReady);
    const refusals = checks && unready.length === 0 ? await this.#target.findRefusals?.() : undefined;
    const allowed = candidates.filter(({ name, isUrgent }) => isUrgent === true || refusals?.has(name) !== true);
    const [refusal] = candidates.flatMap(({ name }) => refusals?.get(name) ?? []);
    if (allowed.length === 0 && refusal !== undefined) return { problems: [refusal] };
    const choice = await this.#target.choose(unready.length > 0 ? unready : allowed, pods);
    if ("waiting" in choice) return choice;
    const [first, ...others] = choice.batch;
    const { waiting } = await this.#stop(first ? [first] : []);
    return waiting.length > 0 ? { waiting } : this.#stop(others, true);
  }

  /** The next round checks the pods again, because a server may crash once it gets its full load. */
  async #afterReturn(): Promise<Round> {
    await this.#target.afterReturn?.();
    this.#hasReturns = false;
    return { waiting: [] };
  }

  #hasCrashedLate(pod: NodePod): boolean {
    const { returned } = this.#record(pod);
    return returned !== undefined && returned.uid === pod.uid && (pod.lastCrash?.number ?? 0) > returned.crashes;
  }

  #record({ name }: NodePod): PodRecord {
    const record = this.#records.get(name);
    if (record === undefined) throw new Error(`${name}: expected a pod that has been observed`);
    return record;
  }

  /** A pod that this run has stopped counts as stopping, even if the API server does not show that yet. */
  #observe(found: NodePod): NodePod {
    const record = this.#records.get(found.name) ?? createRecord(found);
    this.#records.set(found.name, record);
    const isStale = found.uid !== undefined && found.uid === record.stopped?.uid;
    const stopping = { uid: undefined, isReady: false, isServing: false, fault: undefined, condition: "is stopping" };
    const pod = isStale ? { ...found, ...stopping, unreadySince: undefined } : found;
    const isBack = pod.isReady && record.unreadySince !== undefined;
    this.#hasReturns ||= isBack && (record.stopped !== undefined || pod.required === "changed");
    record.unreadySince = pod.isReady ? undefined : (record.unreadySince ?? this.#clock.now());
    if (pod.isReady) record.unreadyUids.clear();
    else if (pod.uid !== undefined) record.unreadyUids.add(pod.uid);
    const isChurning = record.unreadyUids.size > MAX_REPLACEMENTS;
    return isChurning ? { ...pod, condition: "keeps being replaced before it is Ready" } : pod;
  }

  #history(pod: NodePod): PodHistory {
    const { initialFault, unreadySince } = this.#record(pod);
    const now = this.#clock.now();
    const isLastHope = this.#pods.every(({ isReady }) => !isReady);
    // The deployment may be fixing the outage without a restart, for example by expanding full volumes.
    const startsAfresh = isLastHope && pod.required === undefined;
    const since = startsAfresh ? unreadySince : (pod.unreadySince ?? unreadySince);
    return { initialFault, isLastHope, unreadyFor: now - (since ?? now) };
  }

  #isStuck(pod: NodePod): boolean {
    const isChurning = this.#record(pod).unreadyUids.size > MAX_REPLACEMENTS;
    return isChurning || isStuck(pod, this.#history(pod), this.#options.startTimeout);
  }

  /** Returns whether the run can neither continue nor succeed until this pod is Ready. */
  #isAwaited(pod: NodePod, pending: readonly NodePod[]): boolean {
    const { checks = true } = this.#options;
    const { stopped } = this.#record(pod);
    const history = this.#history(pod);
    if (stopped?.wasUp === true || pod.required === "added") return true;
    if (checks && (pending.length > 0 || pod.required !== undefined || history.isLastHope === true)) return true;
    return !this.#isStuck(pod) && (stopped !== undefined || !hasWaitedForUnrelatedPod(history));
  }

  async #stop(pods: readonly NodePod[], joinsBatch = false): Promise<{ readonly waiting: readonly string[] }> {
    const waiting: string[] = [];
    for (const pod of pods) {
      const refusal = await this.#target.stop(pod, joinsBatch);
      if (refusal !== undefined) {
        waiting.push(refusal);
        continue;
      }
      const at = this.#clock.now();
      Object.assign(this.#record(pod), { stopped: { uid: pod.uid, at, wasUp: pod.isDown !== true }, unreadySince: at });
      this.#restarted.push(pod.name);
      const action = pod.isDown === true ? `Replacing ${pod.name}, which is down,` : `Restarting ${pod.name},`;
      this.#options.say(`${action} because ${pod.restartReason ?? ""}.`);
    }
    return { waiting };
  }

  #noteReturn(pod: NodePod): void {
    const record = this.#record(pod);
    if (!pod.isReady) return;
    const isRestarted = record.stopped !== undefined || hasNewTemplate(pod);
    if (isRestarted && record.returned?.uid !== pod.uid)
      record.returned = { uid: pod.uid, crashes: pod.lastCrash?.number ?? 0 };
    if (record.stopped === undefined) return;
    const seconds = Math.round((this.#clock.now() - record.stopped.at) / 1000);
    record.stopped = undefined;
    this.#options.say(`${pod.name} is Ready again after ${seconds} s.`);
  }
}

/** An outdated broker that is catching up keeps running, but the new template may be what it needs to catch up. */
const describeWait = (pod: NodePod): string =>
  pod.restartReason !== undefined && pod.isServing
    ? `${describePod(pod)}; if it cannot catch up without the restart, delete the pod`
    : describePod(pod);
