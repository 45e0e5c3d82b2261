/**
 * The loop that restarts the pods of one role, for deployments, certificate renewals, volume moves and the `restart`
 * command. It first replaces the pods that are down. It then stops one pod at a time, only while all other pods are
 * Ready and the cluster can spare it, and it ends at the first pod that does not come back.
 *
 * Each round decides from the current state, so a run can be interrupted at any point and the next run continues.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { describeError, isTransientError } from "../../../../kafka/client/retry.ts";
import type { NodePod, PodFault } from "./nodePod.ts";
import { hasWaitedForUnrelatedPod, isStuck, type PodHistory } from "./patience.ts";

/** The pods of one role, and the operations on them. A transient error of any method makes the loop wait. */
export interface RestartTarget {
  /** Returns all pods of the role, in the order in which they should restart. */
  readPods(): Promise<readonly NodePod[]>;
  /** Returns whether it is too late to begin the restart. Pods that are down are still replaced. */
  hasMissedWindow?(): Promise<boolean>;
  /** Returns why pods must keep running until a person acts, by pod name. It does not protect a pod that is not Ready. */
  findRefusals?(): Promise<ReadonlyMap<string, string>>;
  /**
   * Chooses the pod to stop next.
   * @returns the pod, or the reasons why no candidate may stop now
   */
  choose(candidates: readonly NodePod[], pods: readonly NodePod[]): Promise<NodePod | readonly string[]>;
  /** @returns the reason why the pod cannot be stopped now, or undefined if it is stopping */
  stop(pod: NodePod): Promise<string | undefined>;
  /** Runs once a restarted pod is Ready, and before the next pod stops. */
  afterReturn?(pod: NodePod): Promise<void>;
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
}

/** The problem with which a run ends if {@link RestartTarget.hasMissedWindow} is true. */
export const WINDOW_CLOSED = "the maintenance window has closed";

export const SYSTEM_CLOCK: Clock = { now: () => Date.now(), sleep: (milliseconds) => sleep(milliseconds) };

/** Each round reads every pod, so a large cluster is polled less often. */
const pollingPeriod = (pods: number): number => 200 + 20 * pods;
const REPEAT_PROGRESS_MS = 30_000;

/** What the run remembers about the pods of one name. */
interface PodRecord {
  readonly initialFault: PodFault | undefined;
  /** When this run first saw that the pod is not Ready. */
  unreadySince: number | undefined;
  /** Set from the moment that this run stops the pod until its successor is Ready. */
  stopped: { readonly uid: string | undefined; readonly at: number; readonly wasUp: boolean } | undefined;
}

/** `waiting` lists what the next round waits for, and `problems` ends the run. */
type Round = { readonly waiting: readonly string[] } | { readonly problems: readonly string[] };

const describePod = ({ name, condition }: NodePod): string => `${name} ${condition}`;

export async function runRestartLoop(target: RestartTarget, options: RestartLoopOptions): Promise<RestartResult> {
  const { clock = SYSTEM_CLOCK, deadline, say } = options;
  const run = new RestartRun(target, options, clock);
  let reported = { text: "", at: 0 };
  for (;;) {
    const round = await run.nextRound().catch((error: unknown): Round => {
      if (!isTransientError(error)) throw error;
      return { waiting: [describeError(error)] };
    });
    if ("problems" in round) return run.result(round.problems);
    if (clock.now() > deadline) return run.result(["the time limit has passed", ...round.waiting]);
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
  readonly #target: RestartTarget;
  readonly #options: RestartLoopOptions;
  readonly #clock: Clock;
  readonly #records = new Map<string, PodRecord>();
  readonly #restarted: string[] = [];
  #pods: readonly NodePod[] = [];

  constructor(target: RestartTarget, options: RestartLoopOptions, clock: Clock) {
    this.#target = target;
    this.#options = options;
    this.#clock = clock;
  }

  get podCount(): number {
    return this.#pods.length;
  }

  result(problems: readonly string[]): RestartResult {
    const pending = this.#pods.filter(({ restartReason }) => restartReason !== undefined).map(({ name }) => name);
    const ignored = problems.length > 0 ? [] : this.#pods.filter(({ isReady }) => !isReady).map(describePod);
    return { restarted: this.#restarted, pending, problems, ignored };
  }

  async nextRound(): Promise<Round> {
    const pods = (await this.#target.readPods()).map((pod) => this.#observe(pod));
    this.#pods = pods;
    const pending = pods.filter(({ restartReason, uid }) => restartReason !== undefined && uid !== undefined);
    const isTooLate = pending.length > 0 && (await this.#target.hasMissedWindow?.()) === true;
    const down = pending.filter(({ isDown }) => isDown === true);
    if (down.length > 0) return this.#stop(down);
    for (const pod of pods) await this.#noteReturn(pod);

    const { checks = true } = this.#options;
    const candidates = pending.filter(({ isReady, mayStopUnready = false }) => isReady || mayStopUnready || !checks);
    const awaited = pods.filter((pod) => !pod.isReady && !candidates.includes(pod) && this.#isAwaited(pod, pending));
    const stuck = awaited.filter((pod) => this.#isStuck(pod));
    if (stuck.length > 0) return { problems: stuck.map(describePod) };
    if (isTooLate && !awaited.some(({ required }) => required === "added")) return { problems: [WINDOW_CLOSED] };
    if (awaited.length > 0) return { waiting: awaited.map(describeWait) };
    if (pending.length === 0) return { problems: [] };

    // A pod that is not Ready comes first, because every other pod would have to wait for it.
    const unready = candidates.filter(({ isReady }) => !isReady);
    const refusals = checks && unready.length === 0 ? await this.#target.findRefusals?.() : undefined;
    const allowed = candidates.filter(({ name, isUrgent }) => isUrgent === true || refusals?.has(name) !== true);
    const [refusal] = candidates.flatMap(({ name }) => refusals?.get(name) ?? []);
    if (allowed.length === 0 && refusal !== undefined) return { problems: [refusal] };
    const choice = await this.#target.choose(unready.length > 0 ? unready : allowed, pods);
    return "name" in choice ? this.#stop([choice]) : { waiting: choice };
  }

  #record({ name }: NodePod): PodRecord {
    const record = this.#records.get(name);
    if (record === undefined) throw new Error(`${name}: expected a pod that has been observed`);
    return record;
  }

  /** A pod that this run has stopped counts as stopping, even if the API server does not show that yet. */
  #observe(found: NodePod): NodePod {
    const initial = { initialFault: found.fault, unreadySince: undefined, stopped: undefined };
    const record = this.#records.get(found.name) ?? initial;
    this.#records.set(found.name, record);
    const isStale = found.uid !== undefined && found.uid === record.stopped?.uid;
    const stopping = { uid: undefined, isReady: false, isServing: false, fault: undefined, condition: "is stopping" };
    const pod = isStale ? { ...found, ...stopping, unreadySince: undefined } : found;
    record.unreadySince = pod.isReady ? undefined : (record.unreadySince ?? this.#clock.now());
    return pod;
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
    return isStuck(pod, this.#history(pod), this.#options.startTimeout);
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

  async #stop(pods: readonly NodePod[]): Promise<Round> {
    const waiting: string[] = [];
    for (const pod of pods) {
      const refusal = await this.#target.stop(pod);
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

  async #noteReturn(pod: NodePod): Promise<void> {
    const record = this.#record(pod);
    if (record.stopped === undefined || !pod.isReady) return;
    const seconds = Math.round((this.#clock.now() - record.stopped.at) / 1000);
    record.stopped = undefined;
    this.#options.say(`${pod.name} is Ready again after ${seconds} s.`);
    await this.#target.afterReturn?.(pod);
  }
}

/** An outdated broker that is catching up keeps running, but the new template may be what it needs to catch up. */
const describeWait = (pod: NodePod): string =>
  pod.restartReason !== undefined && pod.isServing
    ? `${describePod(pod)}; if it cannot catch up without the restart, delete the pod`
    : describePod(pod);
