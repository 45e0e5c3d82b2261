/** Defines the shape of a request rule, which is data with one pure check of a single topic or user. */
import { createNameIndex } from "../../../kafka/values/nameIndex.ts";
import { memoize } from "../../shared/memoize.ts";
import type { Team, TeamOwnerLookup } from "./owner.ts";
import type { RequestProblem } from "./problem.ts";
import type { TeamRequest } from "./request.ts";

/** A team's topic, with the information that other teams may see. */
export interface SharedTopic {
  readonly team: string;
  readonly readers: readonly string[];
  readonly writers: readonly string[];
  /** The users of other teams that reference the topic, such as `billing.invoices`. */
  readonly usedBy: readonly string[];
}

/** Everything outside a request that is needed to validate it. */
export interface RequestValidationContext {
  readonly teams: readonly Team[];
  /** The existing and requested topics of all teams, keyed by name. */
  readonly topics: ReadonlyMap<string, SharedTopic>;
  /** The teams whose topics are unknown here, because they request them in their namespaces. Defaults to none. */
  readonly elsewhere?: ReadonlySet<string>;
  /** The topics and users that the platform's owner declares, which no team may declare again. */
  readonly platform: {
    readonly contact: string | null;
    readonly topics: ReadonlySet<string>;
    readonly users: ReadonlySet<string>;
    /** Whether the brokers accept ServiceAccount tokens. Defaults to false. */
    readonly acceptsTokens?: boolean;
    /** Whether the brokers have tiered storage. Defaults to false. */
    readonly hasTieredStorage?: boolean;
  };
}

/** The entry in `readers` or `writers` that stands for every team. */
export const ALL_TEAMS = "all";
export const includesTeam = (list: readonly string[], team: string): boolean =>
  list.includes(ALL_TEAMS) || list.includes(team);

export interface RequestRuleInput<T> {
  readonly name: string;
  readonly item: T;
  readonly team: Team;
  /** The team's whole request. */
  readonly request: TeamRequest;
  readonly around: RequestValidationContext;
  readonly owners: TeamOwnerLookup;
}
export type RequestProblemDetails = Pick<RequestProblem, "found" | "expected" | "remedy">;
/** A rule's finding. `key` is the path within the item that the finding refers to. */
export type RequestRuleFinding = RequestProblemDetails & {
  readonly key?: readonly string[];
  readonly isWarning?: true;
};
export interface RequestedTopicOrUserRule<T> {
  readonly id: string;
  readonly summary: string;
  readonly check: (input: RequestRuleInput<T>) => readonly RequestRuleFinding[];
}

export const indexTeamNames = memoize((teams: readonly Team[]) => createNameIndex(teams.map(({ name }) => name)));
const contactsByTeam = memoize((teams: readonly Team[]) => new Map(teams.map(({ name, contact }) => [name, contact])));

const contactAdvice = (contact: string | null, who: string): string => `ask ${contact ?? who}`;
export const contactPlatformOwnerHint = ({ platform }: RequestValidationContext): string =>
  contactAdvice(platform.contact, "the platform's owner");
export const contactTeamHint = ({ teams }: RequestValidationContext, name: string): string =>
  contactAdvice(contactsByTeam(teams).get(name) ?? null, `team ${name}`);
export const describeAllowedTeamNames = ({ prefixes }: Team): string =>
  prefixes.length === 0 ? "one of the team's names" : `a name that begins with ${prefixes.join(" or ")}`;

/** The id and summary that the topic rule and the application id rule share. */
export const NAME_OUTSIDE_TEAM_RULE = {
  id: "team-name-outside",
  summary: "A team's topics and application ids must begin with one of its `prefixes`, or be listed in its `names`.",
} as const;
