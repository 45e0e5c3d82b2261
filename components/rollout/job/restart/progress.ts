/** Decides whether a restart still makes progress, so that it neither waits for hours nor gives up on a slow broker. */
import type { NodePod } from "./nodePod.ts";

/** How long a restart may make no progress. */
export const STALL_MS = 600_000;
/** Measuring the lag asks every broker, so an ordinary restart should be over before the first measurement. */
const MEASURE_EVERY_MS = 30_000;

/** Returns whether a replica has come closer to its leader since the previous call, and never fails. */
export type CatchUpCheck = () => Promise<boolean>;

export class ProgressWatch {
  readonly #now: () => number;
  readonly #isCatchingUp: CatchUpCheck;
  /** Each step of a pod counts only once, so that a pod whose readiness flaps cannot keep the restart going. */
  readonly #seenSteps = new Set<string>();
  #progressAt: number;
  #measuredAt = 0;

  constructor(now: () => number, isCatchingUp: CatchUpCheck) {
    this.#now = now;
    this.#isCatchingUp = isCatchingUp;
    this.#progressAt = now();
  }

  noteProgress(): void {
    this.#progressAt = this.#now();
  }

  observe(pods: readonly NodePod[]): void {
    const known = this.#seenSteps.size;
    for (const { name, uid, completedSteps } of pods) this.#seenSteps.add([name, uid, completedSteps].join());
    if (this.#seenSteps.size > known || pods.some(({ isBusy }) => isBusy === true)) this.noteProgress();
  }

  async hasStalled(): Promise<boolean> {
    if (this.#now() - Math.max(this.#progressAt, this.#measuredAt) >= MEASURE_EVERY_MS) {
      this.#measuredAt = this.#now();
      if (await this.#isCatchingUp()) this.noteProgress();
    }
    return this.#now() - this.#progressAt >= STALL_MS;
  }
}
