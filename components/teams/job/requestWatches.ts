/**
 * Keeps one watch open in each of the teams' namespaces, because a single watch would need access to the ConfigMaps of
 * the whole cluster. A watch only saves time. The periodic round finds every change that a watch has missed.
 */
import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { backoffDelayMs, describeError } from "../../../kafka/client/retry.ts";
import { type RequestServerConfig, teamReplyConfigMapName } from "../request/serving.ts";
import type { TeamObjectsClient } from "./objects.ts";

/** Each watch lasts one to two times this long, so that the namespaces do not all reconnect together. */
const MIN_WATCH_SECONDS = 120;

export interface RequestWatchTimes {
  /** The delays between attempts, in milliseconds. */
  readonly first: number;
  readonly longest: number;
  /** A watch that ends sooner than this counts as a failure. */
  readonly healthy: number;
}

const DEFAULT_TIMES: RequestWatchTimes = { first: 250, longest: 30_000, healthy: 20_000 };

export interface RequestWatchesOptions {
  readonly objects: Pick<TeamObjectsClient, "watch">;
  readonly onChange: (namespace: string) => void;
  readonly say: (line: string) => void;
  readonly times?: RequestWatchTimes;
}

export class RequestWatches {
  readonly #options: RequestWatchesOptions;
  readonly #running = new Map<string, AbortController>();

  constructor(options: RequestWatchesOptions) {
    this.#options = options;
  }

  /** Watches the namespaces of the self-service teams, and ends all other watches. */
  follow({ teams, asking, prefix }: RequestServerConfig): void {
    const names = new Set(asking);
    const wanted = new Set(teams.flatMap(({ name, namespaces }) => (names.has(name) ? namespaces : [])));
    for (const [namespace, watch] of this.#running) {
      if (wanted.has(namespace)) continue;
      watch.abort();
      this.#running.delete(namespace);
    }
    for (const namespace of wanted) {
      if (this.#running.has(namespace)) continue;
      const watch = new AbortController();
      this.#running.set(namespace, watch);
      void this.#keepWatching(namespace, teamReplyConfigMapName(prefix), watch.signal);
    }
  }

  stop(): void {
    for (const watch of this.#running.values()) watch.abort();
    this.#running.clear();
  }

  async #keepWatching(namespace: string, answerConfigMap: string, signal: AbortSignal): Promise<void> {
    const { objects, say, times = DEFAULT_TIMES } = this.#options;
    if (objects.watch === undefined) return;
    const onChange = (): void => {
      this.#options.onChange(namespace);
    };
    let failures = 0;
    let logged: string | undefined;
    while (!signal.aborted) {
      const start = performance.now();
      const seconds = randomInt(MIN_WATCH_SECONDS, 2 * MIN_WATCH_SECONDS);
      const reason = await objects
        .watch(namespace, answerConfigMap, { onChange, seconds, signal })
        .then(() => "the API server has ended the watch early", describeError);
      failures = performance.now() - start < times.healthy ? failures + 1 : 0;
      if (failures === 0) logged = undefined;
      // A single failure is normal while an API server restarts.
      if (failures > 1 && reason !== logged && this.#running.get(namespace)?.signal === signal) {
        say(`namespace ${namespace}: requests are only read periodically, because the watch fails: ${reason}`);
        logged = reason;
      }
      await sleep(backoffDelayMs(failures, times), undefined, { signal }).catch(() => undefined);
    }
  }
}
