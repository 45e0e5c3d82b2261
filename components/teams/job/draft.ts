/**
 * Merges all requests in a team's namespaces with the team's earlier requests. It is a pure function of these two
 * inputs.
 */
import type { Team } from "../request/owner.ts";
import { type RequestProblem, requestProblem } from "../request/problem.ts";
import type { ParsedTeamRequest, RequestedTopic, RequestedUser, TeamRequest } from "../request/request.ts";
import type { AppliedTeamState } from "./state.ts";

/** A request that a team submitted as a ConfigMap. */
export interface SubmittedRequest extends ParsedTeamRequest {
  /** The ConfigMap's `namespace/name`. */
  readonly id: string;
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  /** A digest of the request's text. */
  readonly digest: string;
  /** The creation timestamp, in Kubernetes' format. */
  readonly created: string;
}

/** The requests that were read from a team's namespaces. */
export interface SubmittedTeamRequests {
  readonly requests: readonly SubmittedRequest[];
  /** This is false if a namespace could not be read completely. A missing item then does not count as removed. */
  readonly isWhole: boolean;
}

/** A topic or user that a current request contains. */
export interface RequestedTopicOrUser<T> {
  readonly item: T;
  readonly by: SubmittedRequest;
  /** Whether the item's entry has an error, in which case the item stays unchanged. */
  readonly isBroken: boolean;
}

export interface MergedTeamRequest {
  readonly team: Team;
  readonly heard: SubmittedTeamRequests;
  readonly topics: ReadonlyMap<string, RequestedTopicOrUser<RequestedTopic>>;
  readonly users: ReadonlyMap<string, RequestedTopicOrUser<RequestedUser>>;
  /** Whether an item that is in no request may merely be invisible, because its request could not be read. */
  readonly isHidden: (by: string) => boolean;
  /** The request to validate. It includes earlier items, which continue unchanged. */
  readonly request: TeamRequest;
  /** The problems, keyed by request id. */
  readonly problems: ReadonlyMap<string, readonly RequestProblem[]>;
}

type ItemOf<M extends keyof TeamRequest> = TeamRequest[M][string];

const isError = ({ severity }: RequestProblem): boolean => severity === "error";
/** An error above the item level makes it impossible to tell which items a request contains. */
const isUnreadable = ({ problems }: SubmittedRequest): boolean =>
  problems.some((problem) => isError(problem) && problem.at.length < 2);

export function mergeSubmittedRequests(
  team: Team,
  heard: SubmittedTeamRequests,
  memory: AppliedTeamState,
): MergedTeamRequest {
  const problems = new Map(heard.requests.map(({ id, problems: parseProblems }) => [id, [...parseProblems]]));
  const readable = heard.requests.filter((request) => !isUnreadable(request)).sort(byAge);
  const unreadable = new Set(heard.requests.filter(isUnreadable).map(({ id }) => id));

  const present = <M extends keyof TeamRequest>(map: M): Map<string, RequestedTopicOrUser<ItemOf<M>>> => {
    const found = new Map<string, RequestedTopicOrUser<ItemOf<M>>>();
    const holders = new Map<string, SubmittedRequest[]>();
    for (const request of readable)
      for (const name of Object.keys(request.request[map])) holders.set(name, [...(holders.get(name) ?? []), request]);
    for (const [name, all] of holders) {
      const known = Object.hasOwn(memory[map], name) ? memory[map][name]?.by : undefined;
      const first = all.find(({ id }) => id === known) ?? all[0];
      if (first === undefined) continue;
      const isBroken = first.problems.some(
        (problem) => isError(problem) && problem.at[0] === map && problem.at[1] === name,
      );
      // An unreadable request keeps its items, because a syntax error must not put a refused duplicate into effect.
      const holder = known !== undefined && unreadable.has(known) ? known : first.id;
      if (holder === first.id) found.set(name, { item: first.request[map][name] as ItemOf<M>, by: first, isBroken });
      for (const { id } of all.filter((request) => request.id !== holder)) {
        const details = {
          found: `${name}, which is also in request ${holder}`,
          expected: "one request",
          remedy: "keep it in only one request",
        };
        problems.get(id)?.push(requestProblem("team-item-twice", [map, name], details));
      }
    }
    return found;
  };
  const [topics, users] = [present("topics"), present("users")];

  /** An item that has an error or is in no request is validated in its previous form. */
  const judged = <T>(
    now: ReadonlyMap<string, RequestedTopicOrUser<T>>,
    before: Readonly<Record<string, { readonly item: T }>>,
  ) => {
    const valid = [...now].flatMap(([name, { item, isBroken }]) =>
      isBroken && Object.hasOwn(before, name) ? [] : [[name, item] as const],
    );
    return Object.fromEntries([...Object.entries(before).map(([name, { item }]) => [name, item] as const), ...valid]);
  };
  const isHidden = (by: string) => !heard.isWhole || unreadable.has(by);
  const accounts = new Set([...users.values()].map(({ item }) => item.account));
  /**
   * A ServiceAccount maps to only one user, so a user that is no longer requested gives it up to the user that requests
   * it now.
   */
  const usersBefore = Object.fromEntries(
    Object.entries(memory.users).map(([name, { item, by }]) => {
      const keeps = users.has(name) || isHidden(by) || !accounts.has(item.account);
      return [name, { item: keeps ? item : { ...item, account: undefined } }];
    }),
  );
  return {
    team,
    heard,
    topics,
    users,
    isHidden,
    request: { topics: judged(topics, memory.topics), users: judged(users, usersBefore) },
    problems,
  };
}

const byAge = (one: SubmittedRequest, other: SubmittedRequest): number =>
  one.created === other.created ? (one.id < other.id ? -1 : 1) : one.created < other.created ? -1 : 1;
