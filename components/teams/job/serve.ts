/** Answers requests of teams until it is stopped: looks at all, decides, and carries out what has changed, for many teams at a time. */
import { setTimeout as sleep } from "node:timers/promises";
import { weighed } from "../../../kafka/client/chunks.ts";
import type { Cluster, ClusterOptions } from "../../../kafka/client/connection.ts";
import { inParallel } from "../../../kafka/client/parallel.ts";
import { explain, TransientError } from "../../../kafka/client/retry.ts";
import type { ServedPlatform } from "../request/serving.ts";
import type { Outcome } from "./answer.ts";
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

/** What somebody changed by hand is put right after so long. */
const AGAIN = 300_000;
/** Topics and users of the teams that are answered together. A new topic counts once a partition: brokers make so many in seconds. */
const BATCH = 2_000;
/** Teams whose objects are read and written at a time. */
const AT_A_TIME = 10;
/** So long at a time for teams that wait; then requests are looked at again. */
const TURN = 20_000;

export class TeamServer {
  readonly #options: ServeOptions;
  readonly #ear: Ear;
  readonly #memories: Memories;
  /** When each team was served last. */
  readonly #served = new Map<string, number>();
  /** Teams whose last turn failed. Each is served alone, so that it fails no other. */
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
    const isNew = ({ team, memory, digest }: Decision) => memory.applied !== digest || this.#failed.has(team.name);
    const due = decisions.filter((decision) => isNew(decision) || start - this.#lastOf(decision) > AGAIN);
    const batches = this.#batches(due);
    for (const batch of batches) {
      if (Date.now() - start > TURN) return false;
      const failures = await this.#serve(platform, batch, cluster, brokerEndpoint);
      for (const { team } of batch) {
        this.#served.set(team.name, Date.now());
        // The next look tries again, after the other teams.
        if (failures.has(team.name)) this.#failed.add(team.name);
        else this.#failed.delete(team.name);
      }
      for (const [name, failure] of failures) if (failure !== UNTOLD) this.#options.say(`${name}: ${failure}`);
      batches.push(...batch.filter(({ team }) => failures.get(team.name) === UNTOLD).map((decision) => [decision]));
    }
    if (due.length === 0) return true;
    // What brokers have taken may let others go on: readers of a topic, or whatever a limit had no room for.
    const next = decide(platform, heard, this.#memories.known, start);
    return next.every((decision) => !isNew(decision) || this.#failed.has(decision.team.name));
  }

  #lastOf(decision: Decision | undefined): number {
    return this.#served.get(decision?.team.name ?? "") ?? 0;
  }

  /** Who has waited longest comes first, so that a team that changes all the time holds up nobody. Mere checks come last. */
  #batches(due: readonly Decision[]): Decision[][] {
    const weight = ({ team, topics, users }: Decision) => {
      const known = this.#memories.known.get(team.name)?.topics ?? {};
      return topics.reduce((sum, { name, partitions }) => sum + (name in known ? 1 : partitions), users.length);
    };
    const inOrder = due.toSorted((one, other) => this.#lastOf(one) - this.#lastOf(other));
    const failed = inOrder.filter(({ team }) => this.#failed.has(team.name)).map((one) => [one]);
    const others = inOrder.filter(({ team }) => !this.#failed.has(team.name));
    const [changed, checked] = [others.filter((one) => !isUnattended(one)), others.filter(isUnattended)];
    const waiting = [...weighed(changed, weight, BATCH), ...failed];
    return [
      ...waiting.sort(([one], [other]) => this.#lastOf(one) - this.#lastOf(other)),
      ...weighed(checked, weight, BATCH),
    ];
  }

  /** @returns why Kafka could not be brought to what a team asks for, by its name */
  async #serve(
    platform: ServedPlatform,
    batch: readonly Decision[],
    cluster: Cluster,
    brokerEndpoint: ClusterOptions,
  ): Promise<Map<string, string | typeof UNTOLD>> {
    const { say, clusterId, key, objects } = this.#options;
    const failures = new Map<string, string | typeof UNTOLD>();
    const forEach = <T extends Decision>(decisions: readonly T[], body: (decision: T) => Promise<unknown>) =>
      inParallel(decisions, AT_A_TIME, async (decision) => {
        await body(decision).catch((error: unknown) => failures.set(decision.team.name, explain(error)));
      });
    const giving = { objects, say, platform };
    const before = new Map(this.#memories.known);
    // Before anything is made: else nobody would know of it after a restart in between.
    await forEach(batch, async (decision) => {
      try {
        await this.#memories.keep(platform, decision.team, decision.memory);
      } catch (error) {
        const outcome = { problems: [], failure: explain(error) };
        if (!(error instanceof TransientError)) await give({ ...giving, decision, outcome, logins: undefined });
        throw error;
      }
    });
    const secret = key();
    const wanted = batch
      .filter(({ team }) => !failures.has(team.name))
      .map((decision) => ({ ...decision, passwords: passwordsOf(secret, decision.logins) }));
    if (wanted.length === 0) return failures;
    const unattended = wanted.every(isUnattended);
    const options = { brokerEndpoint, clusterId, unattended, contact: platform.contact, say };
    const { problems, others, failure } = await this.#apply(cluster, wanted, options);
    if (failure !== undefined && wanted.length > 1) {
      say(`${wanted.length} teams are served one by one, as together they failed: ${failure}`);
      for (const { team } of wanted) failures.set(team.name, UNTOLD);
      return failures;
    }
    await forEach(wanted, async (decision) => {
      const { team, digest, passwords } = decision;
      const outcome = { problems: problems.get(team.name) ?? [], others, failure };
      const logins = failure === undefined ? loginKeys(decision.logins, passwords, brokerEndpoint) : undefined;
      await give({ ...giving, decision, outcome, logins });
      if (failure !== undefined) throw new Error(failure);
      const memory = settled(decision, outcome, before.get(team.name));
      await this.#memories.keep(platform, team, { ...memory, applied: digest });
    });
    return failures;
  }
}

/** A failure of several teams together: it may be of one of them, and name what the others must not know. */
const UNTOLD = Symbol("untold");

const isUnattended = ({ memory, digest }: Decision): boolean => memory.applied === digest;

/**
 * Without users that are locked now, and without topics that somebody has deleted. Topics whose change brokers refused count as before,
 * and are shared as before.
 */
export function settled(
  { memory, changes, expired, left }: Decision,
  { others, problems }: Pick<Applied, "others"> & Pick<Outcome, "problems">,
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
