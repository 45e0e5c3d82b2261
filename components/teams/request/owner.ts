/**
 * Whose a name is. A team has the beginnings in `prefixes` to itself, and single older names beside them. A single name wins over a
 * beginning, so that a topic, which Kafka can't rename, may go from one team to another.
 */

/** Most that a team may have; what is left out has no limit. */
export interface TeamLimits {
  /** Of all its topics. */
  readonly partitions?: number | undefined;
  /** Sum of partitions times `retentionBytes`, each record counted once, such as `100Gi`. */
  readonly storage?: string | undefined;
  /** Of a topic, in milliseconds; -1 for no limit. */
  readonly retention?: number | undefined;
  /** Bytes a second for each login and broker, such as `10Mi`. */
  readonly producerRate?: string | undefined;
  readonly consumerRate?: string | undefined;
}

/** A team as the platform's owner declares it, with every default filled in. */
export interface Team {
  readonly name: string;
  /** Whom others ask, such as a chat channel. */
  readonly contact: string | null;
  /** Its client namespaces. */
  readonly namespaces: readonly string[];
  /** Each ends in one of `. - _`. */
  readonly prefixes: readonly string[];
  /** Single names that are the team's as well. */
  readonly names: readonly string[];
  readonly limits: TeamLimits;
  /** Topic configs that it may set beside those that every team may. */
  readonly configs: readonly string[];
}

/** A team without what else stands beside it. */
export const declared = ({ name, contact, namespaces, prefixes, names, limits, configs }: Team): Team => ({
  name,
  contact,
  namespaces,
  prefixes,
  names,
  limits,
  configs,
});

/** What two names have in common that Kafka refuses to have side by side: its metrics write `.` as `_`. */
const inMetrics = (name: string): string => name.replaceAll(".", "_");
const begins = (name: string, prefix: string): boolean => inMetrics(name).startsWith(inMetrics(prefix));

/** Finds the team that a name belongs to; undefined where it is nobody's but the platform's. */
export type Owners = (name: string) => Team | undefined;

export function ownersOf(teams: readonly Team[]): Owners {
  const index = (key: "names" | "prefixes") =>
    new Map(teams.toReversed().flatMap((team) => team[key].map((value) => [inMetrics(value), team] as const)));
  const [names, prefixes] = [index("names"), index("prefixes")];
  return (name) => {
    const same = inMetrics(name);
    // Every prefix ends in a separator, so that there are few to look up.
    const starts = [...same.matchAll(/[_-]/g)].map((found) => same.slice(0, found.index + 1));
    return names.get(same) ?? starts.map((start) => prefixes.get(start)).find((team) => team !== undefined);
  };
}

/** Whether everything that begins so is the team's, whatever names come. */
export const ownsPrefix = (teams: readonly Team[], team: Team, prefix: string): boolean =>
  teams.every(
    (other) =>
      other.name === team.name ||
      (!other.names.some((name) => begins(name, prefix)) &&
        !other.prefixes.some((one) => begins(one, prefix) || begins(prefix, one))),
  );

/** Single names by which the team's applications may join groups: none that another team's beginnings cover. */
export const groupNames = (teams: readonly Team[], team: Team): string[] =>
  team.names.filter((name) =>
    teams.every((other) => other.name === team.name || !other.prefixes.some((prefix) => name.startsWith(prefix))),
  );

/** Two teams with something that only one can have. */
export interface Clash {
  readonly kind: "prefixes" | "names" | "namespaces";
  readonly team: string;
  readonly value: string;
  readonly other: string;
  readonly otherValue: string;
}

const SAME: Readonly<Record<Clash["kind"], (one: string, other: string) => boolean>> = {
  prefixes: (one, other) => begins(one, other) || begins(other, one),
  names: (one, other) => inMetrics(one) === inMetrics(other),
  namespaces: (one, other) => one === other,
};

/** Every clash once, at the team that comes later. */
export function clashes(teams: readonly Team[]): Clash[] {
  return (["prefixes", "names", "namespaces"] as const).flatMap((kind) =>
    teams.flatMap((team, index) =>
      team[kind].flatMap((value) =>
        teams
          .slice(0, index)
          .flatMap((other) =>
            other[kind]
              .filter((otherValue) => SAME[kind](value, otherValue))
              .map((otherValue) => ({ kind, team: team.name, value, other: other.name, otherValue })),
          ),
      ),
    ),
  );
}
