/** Collects the namespaces whose requests have changed, and limits how often each of them can wake the request server. */

export interface WakeLimit {
  /** How many times in a row a namespace is served without delay. */
  readonly burst: number;
  /** After that, it is served once in this many milliseconds. */
  readonly period: number;
}

const DEFAULT_LIMIT: WakeLimit = { burst: 10, period: 5_000 };

export class ChangedNamespaces {
  readonly #limit: WakeLimit;
  readonly #changed = new Set<string>();
  /** The time at which each namespace has its whole burst again. Each turn postpones it by one period. */
  readonly #restedAt = new Map<string, number>();
  #wake: (() => void) | undefined;

  constructor(limit = DEFAULT_LIMIT) {
    this.#limit = limit;
  }

  add(namespace: string): void {
    if (this.#changed.has(namespace)) return;
    this.#changed.add(namespace);
    this.#wake?.();
  }

  /**
   * Waits until it is the turn of at least one changed namespace, and removes and returns those namespaces.
   * @param deadline a value of `performance.now()`
   * @returns undefined at the deadline even if namespaces have changed, and when the signal aborts
   */
  async take(deadline: number, stopped: AbortSignal): Promise<ReadonlySet<string> | undefined> {
    for (let now = performance.now(); now < deadline && !stopped.aborted; now = performance.now()) {
      const due = [...this.#changed].filter((namespace) => this.#nextTurn(namespace) <= now);
      for (const namespace of due) {
        this.#changed.delete(namespace);
        this.#restedAt.set(namespace, Math.max(now, this.#restedAt.get(namespace) ?? now) + this.#limit.period);
      }
      if (due.length > 0) return new Set(due);
      const turns = [...this.#changed].map((namespace) => this.#nextTurn(namespace));
      await this.#sleep(Math.min(deadline, ...turns) - now, stopped);
    }
    return undefined;
  }

  #nextTurn(namespace: string): number {
    const { burst, period } = this.#limit;
    return (this.#restedAt.get(namespace) ?? 0) - (burst - 1) * period;
  }

  #sleep(milliseconds: number, stopped: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        clearTimeout(timer);
        stopped.removeEventListener("abort", wake);
        this.#wake = undefined;
        resolve();
      };
      const timer = setTimeout(wake, milliseconds);
      stopped.addEventListener("abort", wake);
      this.#wake = wake;
    });
  }
}
