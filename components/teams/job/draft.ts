/** All that a team asks for, from every request of its namespaces and from what it asked before: a pure function of both. */
import type { Team } from "../request/owner.ts";
import { type RequestProblem, refusal } from "../request/problem.ts";
import type { ParsedRequest, RequestTopic, RequestUser, TeamRequest } from "../request/request.ts";
import type { Memory } from "./memory.ts";

/** A ConfigMap that asks. */
export interface Asked extends ParsedRequest {
  /** `namespace/name`. */
  readonly id: string;
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  /** Of its text. */
  readonly digest: string;
  /** When it was made, as Kubernetes writes it. */
  readonly created: string;
}

/** What was seen of a team. */
export interface Heard {
  readonly requests: readonly Asked[];
  /** False where a namespace could not be read: what is missing then is not gone. */
  readonly isWhole: boolean;
}

/** An item that stands in a request now. */
export interface Present<T> {
  readonly item: T;
  readonly by: Asked;
  /** Its text has a mistake, so that it stays as it was. */
  readonly isBroken: boolean;
}

export interface Draft {
  readonly team: Team;
  readonly heard: Heard;
  readonly topics: ReadonlyMap<string, Present<RequestTopic>>;
  readonly users: ReadonlyMap<string, Present<RequestUser>>;
  /** Whether an item that no request has may only be out of sight. */
  readonly isHidden: (by: string) => boolean;
  /** What is judged: also what was asked for before, which goes on as it was. */
  readonly request: TeamRequest;
  /** Reasons by the id of a request. */
  readonly problems: ReadonlyMap<string, readonly RequestProblem[]>;
}

type ItemOf<M extends keyof TeamRequest> = TeamRequest[M][string];

const isError = ({ severity }: RequestProblem): boolean => severity === "error";
/** With a mistake above all items nobody can tell which of them it has. */
const isUnreadable = ({ problems }: Asked): boolean => problems.some((one) => isError(one) && one.at.length < 2);

export function draft(team: Team, heard: Heard, memory: Memory): Draft {
  const problems = new Map(heard.requests.map(({ id, problems: ofText }) => [id, [...ofText]]));
  const readable = heard.requests.filter((request) => !isUnreadable(request)).sort(byAge);

  const present = <M extends keyof TeamRequest>(map: M): Map<string, Present<ItemOf<M>>> => {
    const found = new Map<string, Present<ItemOf<M>>>();
    const holders = new Map<string, Asked[]>();
    for (const request of readable)
      for (const name of Object.keys(request.request[map])) holders.set(name, [...(holders.get(name) ?? []), request]);
    for (const [name, all] of holders) {
      const known = Object.hasOwn(memory[map], name) ? memory[map][name]?.by : undefined;
      const [first, ...others] = all.toSorted((one, other) => Number(other.id === known) - Number(one.id === known));
      if (first === undefined) continue;
      const isBroken = first.problems.some((one) => isError(one) && one.at[0] === map && one.at[1] === name);
      found.set(name, { item: first.request[map][name] as ItemOf<M>, by: first, isBroken });
      for (const { id } of others) {
        const said = {
          found: `${name}, also in request ${first.id}`,
          expected: "one request",
          remedy: "keep it in one",
        };
        problems.get(id)?.push(refusal("team-item-twice", [map, name], said));
      }
    }
    return found;
  };
  const [topics, users] = [present("topics"), present("users")];
  const unreadable = new Set(heard.requests.filter(isUnreadable).map(({ id }) => id));

  /** What stands in a text with mistakes, or in none, is judged as it was. */
  const judged = <T>(now: ReadonlyMap<string, Present<T>>, before: Readonly<Record<string, { readonly item: T }>>) => {
    const sound = [...now].flatMap(([name, { item, isBroken }]) =>
      isBroken && Object.hasOwn(before, name) ? [] : [[name, item] as const],
    );
    return Object.fromEntries([...Object.entries(before).map(([name, { item }]) => [name, item] as const), ...sound]);
  };
  const isHidden = (by: string) => !heard.isWhole || unreadable.has(by);
  const accounts = new Set([...users.values()].map(({ item }) => item.account));
  /** Brokers know an account by one user: by the one that has it now, not by one that is left out. */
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

const byAge = (one: Asked, other: Asked): number =>
  one.created === other.created ? (one.id < other.id ? -1 : 1) : one.created < other.created ? -1 : 1;
