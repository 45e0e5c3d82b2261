/** Answers requests of teams until it is stopped: looks at all, decides, and carries out what has changed, a team after the other. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Cluster, ClusterOptions } from "../../../kafka/client/connection.ts";
import { explain, TransientError } from "../../../kafka/client/retry.ts";
import type { ServedPlatform } from "../request/serving.ts";
import { type Applied, applyTo } from "./apply.ts";
import { Memories } from "./catalogue.ts";
import { type Decision, decide } from "./decide.ts";
import { give } from "./give.ts";
import { loginKeys, passwordsOf } from "./logins.ts";
import { Ear } from "./look.ts";
import { type Memory, NO_MEMORY } from "./memory.ts";
import type { TeamObjects } from "./objects.ts";

export interface ServeOptions {
  readonly platform: () => ServedPlatform;
  /** What passwords follow from. */
  readonly key: () => string;
  readonly objects: TeamObjects;
  readonly clusterId: string | undefined;
  /** Milliseconds between two looks. */
  readonly interval: number;
  readonly say: (line: string) => void;
}

/** What somebody changed by hand is put right after so long; with many teams later, as each takes a look at all topics. */
const AGAIN = 300_000;
const AGAIN_PER_TEAM = 15_000;
/** So long at a time for teams that wait; then requests are looked at again. */
const TURN = 20_000;

export class TeamServer {
  readonly #options: ServeOptions;
  readonly #ear: Ear;
  readonly #memories: Memories;
  /** When each team was served last. */
  readonly #served = new Map<string, number>();
  /** Teams whose last turn failed. */
  readonly #failed = new Set<string>();
  readonly #apply: typeof applyTo;

  constructor(options: ServeOptions, apply = applyTo) {
    this.#options = options;
    this.#ear = new Ear(options.objects, options.say);
    this.#memories = new Memories(options.objects);
    this.#apply = apply;
  }

  /** One look at all teams. @returns false where some of them still wait for their turn */
  async round(cluster: Cluster, brokerEndpoint: ClusterOptions): Promise<boolean> {
    const platform = this.#options.platform();
    const start = Date.now();
    await this.#memories.recall(platform);
    const heard = await this.#ear.listen(platform);
    const decisions = decide(platform, heard, this.#memories.known, start);
    const again = Math.max(AGAIN, AGAIN_PER_TEAM * decisions.length);
    const lastOf = ({ team }: Decision) => this.#served.get(team.name) ?? 0;
    const isNew = ({ team, memory, digest }: Decision) => memory.applied !== digest || this.#failed.has(team.name);
    const due = decisions
      .filter((decision) => isNew(decision) || start - lastOf(decision) > again)
      // Who has waited longest comes first, so that a team that changes all the time holds up nobody.
      .sort((one, other) => Number(isNew(other)) - Number(isNew(one)) || lastOf(one) - lastOf(other));
    for (const decision of due) {
      if (Date.now() - start > TURN) return false;
      const { name } = decision.team;
      const failure = await this.#serve(platform, decision, cluster, brokerEndpoint).catch(explain);
      this.#served.set(name, Date.now());
      if (failure === undefined) this.#failed.delete(name);
      else {
        // The next look tries again, after the other teams.
        this.#failed.add(name);
        this.#options.say(`${name}: ${failure}`);
      }
    }
    if (due.length === 0) return true;
    // What brokers have taken may let others go on: readers of a topic, or whatever a limit had no room for.
    const next = decide(platform, heard, this.#memories.known, start);
    return next.every((decision) => !isNew(decision) || this.#failed.has(decision.team.name));
  }

  /** @returns why Kafka could not be brought to it */
  async #serve(
    platform: ServedPlatform,
    decision: Decision,
    cluster: Cluster,
    brokerEndpoint: ClusterOptions,
  ): Promise<string | undefined> {
    const { say, clusterId, key, objects } = this.#options;
    const { team, digest, memory } = decision;
    const giving = { objects, say, platform, decision };
    const before = this.#memories.known.get(team.name);
    // Before anything is made: else nobody would know of it after a restart in between.
    try {
      await this.#memories.keep(platform, team, memory);
    } catch (error) {
      if (error instanceof TransientError) throw error;
      const failure = explain(error);
      await give({ ...giving, outcome: { problems: [], failure }, logins: undefined });
      return failure;
    }
    const passwords = passwordsOf(key(), decision.logins);
    const options = {
      brokerEndpoint,
      clusterId,
      unattended: memory.applied === digest,
      contact: platform.contact,
      say,
    };
    const applied = await this.#apply(cluster, { ...decision, passwords }, options);
    const { failure } = applied;
    const logins = failure === undefined ? loginKeys(decision.logins, passwords, brokerEndpoint) : undefined;
    await give({ ...giving, outcome: applied, logins });
    if (failure === undefined)
      await this.#memories.keep(platform, team, { ...settled(decision, applied, before), applied: digest });
    return failure;
  }
}

/**
 * Without users that are locked now, and without topics that somebody has deleted. Topics whose change brokers refused count as before,
 * and are shared as before.
 */
export function settled(
  { memory, changes, expired, left }: Decision,
  { others, problems }: Pick<Applied, "others" | "problems">,
  before = NO_MEMORY,
): Memory {
  const stays = (name: string) => !left.includes(name) || others.has(name);
  const refused = new Set(problems.flatMap(({ at: [map, name] }) => (map === "topics" ? [name] : [])));
  const topics = Object.entries(memory.topics).map(([name, known]) => {
    const change = refused.has(name) ? { spec: before.topics[name]?.spec ?? known.spec } : changes[name];
    return [name, { ...known, ...change }] as const;
  });
  return {
    topics: Object.fromEntries(topics.filter(([name]) => stays(name))),
    users: Object.fromEntries(Object.entries(memory.users).filter(([name]) => !expired.includes(name))),
  };
}

/**
 * Looks again and again.
 * @param login text by which it logs in: with another one it connects anew
 * @param connected opens the cluster by the login of now, and closes it again
 */
export async function serveTeams(
  options: ServeOptions,
  login: () => string,
  stopped: AbortSignal,
  connected: (body: (cluster: Cluster, endpoint: ClusterOptions) => Promise<void>) => Promise<void>,
): Promise<void> {
  const server = new TeamServer(options);
  while (!stopped.aborted) {
    const used = login();
    await connected(async (cluster, endpoint) => {
      while (!stopped.aborted && login() === used) {
        const isWhole = await server.round(cluster, endpoint).catch((error: unknown) => {
          options.say(explain(error));
          return true;
        });
        // Teams that still wait have waited long enough.
        if (isWhole) await sleep(options.interval, undefined, { signal: stopped }).catch(() => undefined);
      }
    });
  }
}
