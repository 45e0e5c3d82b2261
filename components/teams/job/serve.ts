/**
 * Serves the teams' requests until it is stopped. Each round reads requests, plans the changes and applies them in
 * batches of teams. A periodic round reads all requests, and a round that a watch starts reads only the changed teams.
 */

import { chunkByWeight } from "../../../kafka/client/chunks.ts";
import type { KafkaClusterClient, KafkaClusterClientOptions } from "../../../kafka/client/connection.ts";
import { forEachConcurrently } from "../../../kafka/client/parallel.ts";
import { describeError, TransientError } from "../../../kafka/client/retry.ts";
import type { RequestServerConfig } from "../request/serving.ts";
import type { TeamApplyOutcome } from "./answer.ts";
import { applyTeamChanges, type TeamApplyResult } from "./apply.ts";
import { ChangedNamespaces } from "./changedNamespaces.ts";
import { deriveTeamPasswords, teamSecretEntries } from "./credentials.ts";
import type { SubmittedTeamRequests } from "./draft.ts";
import type { TeamObjectsClient } from "./objects.ts";
import { planTeamChanges, type TeamPlan } from "./plan.ts";
import { publishTeamResults } from "./publish.ts";
import { hasRemovals } from "./removals.ts";
import { approveRequestedLosses } from "./requestedLosses.ts";
import { hasAnyNamespace, TeamRequestReader } from "./requestReader.ts";
import { RequestWatches } from "./requestWatches.ts";
import { type AppliedTeamState, EMPTY_TEAM_STATE } from "./state.ts";
import { TeamStateStore } from "./stateStore.ts";

export interface TeamRequestServerOptions {
  readonly platform: () => RequestServerConfig;
  /** Returns the key from which passwords are derived. */
  readonly key: () => string;
  readonly objects: TeamObjectsClient;
  readonly clusterId: string | undefined;
  /** The time between two periodic rounds, in milliseconds. */
  readonly interval: number;
  readonly say: (line: string) => void;
}

/** Unchanged teams are reconciled again after this time, which reverts manual changes unless that would delete records. */
const RECHECK_INTERVAL_MS = 300_000;
/**
 * The maximum number of topics and users in one batch of teams. A new topic counts once per partition, and brokers
 * create this many in seconds.
 */
const MAX_BATCH_WEIGHT = 2_000;
/** The number of teams whose objects are read and written concurrently. */
const TEAM_CONCURRENCY = 10;
/** The longest time that a round spends on waiting teams before the requests are read again. */
const MAX_ROUND_MS = 20_000;

export class TeamRequestServer {
  readonly #options: TeamRequestServerOptions;
  readonly #reader: TeamRequestReader;
  readonly #states: TeamStateStore;
  /** The time at which each team was last served. */
  readonly #lastServedAt = new Map<string, number>();
  /** The teams whose last attempt failed. Each is served alone, so that it cannot make other teams fail. */
  readonly #failed = new Set<string>();
  readonly #apply: typeof applyTeamChanges;
  /** The configuration, as JSON, with which all requests were last read. */
  #readWith: string | undefined;
  /** Identifies the requests of the last round, unless that round has left work for the next. */
  #servedRequests: string | undefined;

  constructor(options: TeamRequestServerOptions, apply = applyTeamChanges) {
    this.#options = options;
    this.#reader = new TeamRequestReader(options.objects, options.say);
    this.#states = new TeamStateStore(options.objects);
    this.#apply = apply;
  }

  /**
   * Runs one round over all teams.
   * @param changedNamespaces if given, the round reads only the teams of these namespaces. It leaves the retries and
   * checks of other teams to the periodic round, so that they do not delay the change. It also leaves all plans with
   * {@link hasRemovals removals} to that round.
   * @returns false if some teams are still waiting for their turn
   */
  async round(
    cluster: KafkaClusterClient,
    brokerEndpoint: KafkaClusterClientOptions,
    changedNamespaces?: ReadonlySet<string>,
  ): Promise<boolean> {
    const platform = this.#options.platform();
    const start = Date.now();
    await this.#states.recall(platform);
    // After a deployment, a team may have a namespace that has not been read recently.
    const config = JSON.stringify(platform);
    const changed = config === this.#readWith ? changedNamespaces : undefined;
    const requestsByTeam = await this.#reader.listen(platform, changed);
    this.#readWith = config;
    // Every new watch connection starts a round, and planning for all teams is the expensive part.
    const requests = identifyRequests(requestsByTeam);
    if (changed !== undefined && requests === this.#servedRequests) return true;
    this.#servedRequests = undefined;
    const plan = (): TeamPlan[] =>
      planTeamChanges(platform, requestsByTeam, this.#states.known, start).filter(
        (decision) =>
          changedNamespaces === undefined || !hasRemovals(decision, this.#states.known.get(decision.team.name)),
      );
    const isNew = ({ team, memory, digest }: TeamPlan) => memory.applied !== digest || this.#failed.has(team.name);
    const due = plan().filter((decision) =>
      changed === undefined
        ? isNew(decision) || start - this.#lastServedTime(decision) > RECHECK_INTERVAL_MS
        : isNew(decision) && (!this.#failed.has(decision.team.name) || hasAnyNamespace(decision.team, changed)),
    );
    const batches = this.#batches(due);
    for (const batch of batches) {
      if (Date.now() - start > MAX_ROUND_MS) return false;
      const failures = await this.#serve(platform, batch, cluster, brokerEndpoint);
      for (const { team } of batch) {
        this.#lastServedAt.set(team.name, Date.now());
        // A failed team is retried in the next periodic round, after the other teams.
        if (failures.has(team.name)) this.#failed.add(team.name);
        else this.#failed.delete(team.name);
      }
      for (const [name, failure] of failures) if (failure !== BATCH_FAILURE) this.#options.say(`${name}: ${failure}`);
      batches.push(
        ...batch
          .filter(({ team }) => failures.get(team.name) === BATCH_FAILURE)
          .map((decision) => [this.#withStoredState(decision)]),
      );
    }
    // Plan again, because an applied change can unblock others, such as the readers of a new topic or an item that was
    // over a limit.
    const next = due.length === 0 ? [] : plan();
    const isDone = next.every((decision) => !isNew(decision) || this.#failed.has(decision.team.name));
    if (isDone) this.#servedRequests = requests;
    return isDone;
  }

  /** Applying a plan stores which approvals are used up, and the plan's older state must not overwrite that. */
  #withStoredState(decision: TeamPlan): TeamPlan {
    return { ...decision, memory: this.#states.known.get(decision.team.name) ?? decision.memory };
  }

  #lastServedTime(decision: TeamPlan | undefined): number {
    return this.#lastServedAt.get(decision?.team.name ?? "") ?? 0;
  }

  /**
   * Splits the plans into batches. The longest-waiting teams come first, so that a team that changes constantly cannot
   * starve the others. Periodic checks come last.
   */
  #batches(due: readonly TeamPlan[]): TeamPlan[][] {
    const weight = ({ team, topics, users }: TeamPlan) => {
      const known = this.#states.known.get(team.name)?.topics ?? {};
      return topics.reduce((sum, { name, partitions }) => sum + (name in known ? 1 : partitions), users.length);
    };
    const inOrder = due.toSorted((one, other) => this.#lastServedTime(one) - this.#lastServedTime(other));
    const failed = inOrder.filter(({ team }) => this.#failed.has(team.name)).map((decision) => [decision]);
    const others = inOrder.filter(({ team }) => !this.#failed.has(team.name));
    const [changed, checked] = [
      others.filter((decision) => !isPeriodicCheck(decision)),
      others.filter(isPeriodicCheck),
    ];
    const waiting = [...chunkByWeight(changed, weight, MAX_BATCH_WEIGHT), ...failed];
    return [
      ...waiting.sort(([one], [other]) => this.#lastServedTime(one) - this.#lastServedTime(other)),
      ...chunkByWeight(checked, weight, MAX_BATCH_WEIGHT),
    ];
  }

  /**
   * Applies the plans of a batch and publishes the results.
   * @returns the error of each team whose plan could not be applied, keyed by team name
   */
  async #serve(
    platform: RequestServerConfig,
    batch: readonly TeamPlan[],
    cluster: KafkaClusterClient,
    brokerEndpoint: KafkaClusterClientOptions,
  ): Promise<Map<string, string | typeof BATCH_FAILURE>> {
    const { say, clusterId, key, objects } = this.#options;
    const failures = new Map<string, string | typeof BATCH_FAILURE>();
    const forEach = <T extends TeamPlan>(decisions: readonly T[], body: (decision: T) => Promise<unknown>) =>
      forEachConcurrently(decisions, TEAM_CONCURRENCY, async (decision) => {
        await body(decision).catch((error: unknown) => failures.set(decision.team.name, describeError(error)));
      });
    const publishContext = { objects, say, platform };
    const before = new Map(this.#states.known);
    // Store the state first, because items that were created just before a restart would otherwise be forgotten.
    await forEach(batch, async (decision) => {
      try {
        await this.#states.keep(platform, decision.team, decision.memory);
      } catch (error) {
        const outcome = { problems: [], failure: describeError(error) };
        if (!(error instanceof TransientError))
          await publishTeamResults({ ...publishContext, decision, outcome, logins: undefined });
        throw error;
      }
    });
    const secret = key();
    const wanted = batch
      .filter(({ team }) => !failures.has(team.name))
      .map((decision) => ({ ...decision, passwords: deriveTeamPasswords(secret, decision.logins) }));
    if (wanted.length === 0) return failures;
    const approveLosses = () => approveRequestedLosses(cluster, platform, wanted, this.#states);
    const options = { brokerEndpoint, clusterId, approveLosses, contact: platform.contact, say };
    const { problems, failure, ...result } = await this.#apply(cluster, wanted, options);
    if (failure !== undefined && wanted.length > 1) {
      say(`processing ${wanted.length} teams one at a time, because processing them together failed: ${failure}`);
      for (const { team } of wanted) failures.set(team.name, BATCH_FAILURE);
      return failures;
    }
    await forEach(wanted, async (decision) => {
      const { team, digest, passwords } = decision;
      const outcome = { ...result, problems: problems.get(team.name) ?? [], failure };
      const logins = failure === undefined ? teamSecretEntries(decision.logins, passwords, brokerEndpoint) : undefined;
      await publishTeamResults({ ...publishContext, decision, outcome, logins });
      if (failure !== undefined) throw new Error(failure);
      const memory = teamStateAfterApply(this.#withStoredState(decision), outcome, before.get(team.name));
      await this.#states.keep(platform, team, { ...memory, applied: digest });
    });
    return failures;
  }
}

/**
 * Marks the failure of a whole batch. Its message is withheld from the teams, because it may reveal details of one team
 * to the others.
 */
const BATCH_FAILURE = Symbol("untold");

const identifyRequests = (requestsByTeam: ReadonlyMap<string, SubmittedTeamRequests>): string =>
  [...requestsByTeam]
    .map(([team, { requests, isWhole }]) =>
      [team, isWhole, ...requests.flatMap(({ uid, digest }) => [uid, digest])].join(),
    )
    .sort()
    .join("\n");

const isPeriodicCheck = ({ memory, digest }: TeamPlan): boolean => memory.applied === digest;

/**
 * Returns the state to store after a plan was applied. It drops locked users and topics that no longer exist. A topic
 * whose change the brokers rejected keeps its previous usage and sharing. If Kafka keeps a higher size limit than
 * requested, that size counts towards the team's limits, because no storage was freed.
 */
export function teamStateAfterApply(
  { memory, changes, expired, left }: TeamPlan,
  {
    others,
    keptSizeLimits,
    problems,
  }: Pick<TeamApplyResult, "others" | "keptSizeLimits"> & Pick<TeamApplyOutcome, "problems">,
  before = EMPTY_TEAM_STATE,
): AppliedTeamState {
  const stays = (name: string) => !left.includes(name) || others.has(name);
  const refused = new Set(
    problems.flatMap(({ at: [map, name], severity }) => (map === "topics" && severity === "error" ? [name] : [])),
  );
  const topics = Object.entries(memory.topics).map(([name, known]) => {
    const change = refused.has(name) ? { spec: before.topics[name]?.spec ?? known.spec } : changes[name];
    const topic = { ...known, ...change };
    if (change && !refused.has(name)) delete topic.usedLosses;
    const keptBytes = keptSizeLimits?.get(name);
    if (keptBytes !== undefined)
      topic.spec = { ...topic.spec, config: { ...topic.spec.config, "retention.bytes": keptBytes } };
    return [name, topic] as const;
  });
  return {
    topics: Object.fromEntries(topics.filter(([name]) => stays(name))),
    users: Object.fromEntries(Object.entries(memory.users).filter(([name]) => !expired.includes(name))),
  };
}

/**
 * Runs rounds until the signal aborts.
 * @param login returns the current credentials. The server reconnects when they change.
 * @param connected connects with the current credentials, runs the callback and closes the connection
 */
export async function serveTeamRequests(
  options: TeamRequestServerOptions,
  login: () => string,
  stopped: AbortSignal,
  connected: (
    body: (cluster: KafkaClusterClient, endpoint: KafkaClusterClientOptions) => Promise<void>,
  ) => Promise<void>,
): Promise<void> {
  const server = new TeamRequestServer(options);
  const changes = new ChangedNamespaces();
  const onChange = (namespace: string): void => {
    changes.add(namespace);
  };
  const watches = new RequestWatches({ objects: options.objects, say: options.say, onChange });
  const runRound = async (...round: Parameters<TeamRequestServer["round"]>): Promise<boolean> => {
    try {
      watches.follow(options.platform());
      return await server.round(...round);
    } catch (error) {
      options.say(describeError(error));
      return true;
    }
  };
  try {
    while (!stopped.aborted) {
      const activeLogin = login();
      await connected(async (cluster, endpoint) => {
        let changed: ReadonlySet<string> | undefined;
        let periodicRoundAt = 0;
        while (!stopped.aborted && login() === activeLogin) {
          const isDone = await runRound(cluster, endpoint, changed);
          if (isDone && changed === undefined) periodicRoundAt = performance.now() + options.interval;
          // If some teams are still waiting, continue at once. Reading no namespace keeps a busy team within its limit.
          if (isDone) changed = await changes.take(periodicRoundAt, stopped);
          else changed = performance.now() < periodicRoundAt ? new Set() : undefined;
        }
      });
    }
  } finally {
    watches.stop();
  }
}
