/** What a rule on requests is: data with one pure check of one topic or user. */
import type { Owners, Team } from "./owner.ts";
import type { RequestProblem } from "./problem.ts";
import type { TeamRequest } from "./request.ts";

/** A topic that some team has, as far as others may know of it. */
export interface SharedTopic {
  readonly team: string;
  readonly readers: readonly string[];
  readonly writers: readonly string[];
  /** Users of other teams that name it, such as `billing.invoices`. */
  readonly usedBy: readonly string[];
}

/** What a request is judged by beside itself. */
export interface Surroundings {
  readonly teams: readonly Team[];
  /** Topics of all teams that are there or asked for, by name. */
  readonly topics: ReadonlyMap<string, SharedTopic>;
  /** Teams whose topics are not known here, as they ask for them in their namespaces. Default none. */
  readonly elsewhere?: ReadonlySet<string>;
  /** What the platform's owner declares: nobody else does. */
  readonly platform: {
    readonly contact: string | null;
    readonly topics: ReadonlySet<string>;
    readonly users: ReadonlySet<string>;
    /** Whether brokers accept tokens of ServiceAccounts. Default false. */
    readonly acceptsTokens?: boolean;
  };
}

/** For every team. */
export const ALL = "all";
export const allows = (list: readonly string[], team: string): boolean => list.includes(ALL) || list.includes(team);

export interface Case<T> {
  readonly name: string;
  readonly item: T;
  readonly team: Team;
  /** All that the team asks for. */
  readonly request: TeamRequest;
  readonly around: Surroundings;
  readonly owners: Owners;
}
export type Said = Pick<RequestProblem, "found" | "expected" | "remedy">;
/** A finding, and below which key of the item. */
export type Finding = Said & { readonly key?: readonly string[]; readonly isWarning?: true };
export interface Row<T> {
  readonly id: string;
  readonly summary: string;
  readonly check: (one: Case<T>) => readonly Finding[];
}

const ask = (contact: string | null, who: string): string => `ask ${contact ?? who}`;
export const askOwner = ({ platform }: Surroundings): string => ask(platform.contact, "the platform's owner");
export const askTeam = ({ teams }: Surroundings, name: string): string =>
  ask(teams.find((team) => team.name === name)?.contact ?? null, `team ${name}`);
export const beginnings = ({ prefixes }: Team): string =>
  prefixes.length === 0 ? "one of the team's names" : `a name that begins with ${prefixes.join(" or ")}`;

/** Says so of topics and of application ids alike. */
export const NAME_OUTSIDE = {
  id: "team-name-outside",
  summary:
    "A team's topics and application ids have names of its own: what begins with its prefixes, or is one of its names.",
} as const;
