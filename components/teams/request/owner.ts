/**
 * Determines which team owns a name. A team owns all names that start with its `prefixes`, plus the individual older
 * names in `names`. An individual name wins over a prefix, so that a topic can move between teams although Kafka cannot
 * rename it.
 */
import { memoize } from "../../shared/memoize.ts";

/** The most that a team may use. A field that is omitted has no limit. */
export interface TeamLimits {
  /** The total number of partitions across the team's topics. */
  readonly partitions?: number | undefined;
  /** The most that the team's topics can hold on the brokers, not counting replicas, such as `100Gi`. */
  readonly storage?: string | undefined;
  /** Whether the team may have tiered topics. */
  readonly tiered?: boolean | undefined;
  /** The sum of partitions times `retentionBytes` across the team's tiered topics. Defaults to `storage`. */
  readonly remoteStorage?: string | undefined;
  /** The longest retention of a topic in milliseconds, or -1 for no limit. */
  readonly retention?: number | undefined;
  /** The highest `max.message.bytes` of a topic, such as `10Mi`. */
  readonly recordSize?: string | undefined;
  /** The rate in bytes per second for each login and broker, such as `10Mi`. */
  readonly producerRate?: string | undefined;
  readonly consumerRate?: string | undefined;
}

/** A team as the platform's owner declares it, with every default filled in. */
export interface Team {
  readonly name: string;
  /** The contact for other teams, such as a chat channel. */
  readonly contact: string | null;
  /** The team's client namespaces. */
  readonly namespaces: readonly string[];
  /** The name prefixes that the team owns. Each ends in `.`, `-` or `_`. */
  readonly prefixes: readonly string[];
  /** The individual names that the team owns in addition to its prefixes. */
  readonly names: readonly string[];
  readonly limits: TeamLimits;
  /** The topic configs that the team may set in addition to those that every team may set. */
  readonly configs: readonly string[];
}

/** Returns only the fields of `Team`, dropping any extra properties. */
export const pickTeamFields = ({ name, contact, namespaces, prefixes, names, limits, configs }: Team): Team => ({
  name,
  contact,
  namespaces,
  prefixes,
  names,
  limits,
  configs,
});

/**
 * Normalizes a name as Kafka's metrics do, by replacing `.` with `_`. Kafka rejects two topics whose normalized names
 * are equal.
 */
const toMetricName = (name: string): string => name.replaceAll(".", "_");
const listBeginnings = (text: string): string[] =>
  Array.from({ length: text.length + 1 }, (_, end) => text.slice(0, end));

/** Returns the team that owns a name, or undefined if the name belongs to the platform. */
export type TeamOwnerLookup = (name: string) => Team | undefined;

export const createTeamOwnerLookup = memoize((teams: readonly Team[]): TeamOwnerLookup => {
  const index = (key: "names" | "prefixes") =>
    new Map(teams.toReversed().flatMap((team) => team[key].map((value) => [toMetricName(value), team] as const)));
  const [names, prefixes] = [index("names"), index("prefixes")];
  return (name) => {
    const normalized = toMetricName(name);
    // Every prefix ends in a separator, so only a few candidates have to be looked up.
    const starts = [...normalized.matchAll(/[_-]/g)].map((found) => normalized.slice(0, found.index + 1));
    return names.get(normalized) ?? starts.map((start) => prefixes.get(start)).find((team) => team !== undefined);
  };
});

/** Returns a function that tells whether a team other than the given one has a key. */
function indexTeamsBy(
  teams: readonly Team[],
  keysOf: (team: Team) => readonly string[],
): (key: string, team: Team) => boolean {
  const claims = Map.groupBy(
    teams.flatMap((team) => [...new Set(keysOf(team))].map((key) => ({ key, owner: team.name }))),
    ({ key }) => key,
  );
  return (key, { name }) => claims.get(key)?.some(({ owner }) => owner !== name) ?? false;
}

const indexOtherTeams = memoize((teams: readonly Team[]) => ({
  hasPrefix: indexTeamsBy(teams, ({ prefixes }) => prefixes),
  hasMetricPrefix: indexTeamsBy(teams, ({ prefixes }) => prefixes.map(toMetricName)),
  hasMetricBeginning: indexTeamsBy(teams, ({ names, prefixes }) =>
    [...names, ...prefixes].map(toMetricName).flatMap(listBeginnings),
  ),
}));

/** Whether no other team can own a name that starts with this prefix. */
export function teamOwnsPrefix(teams: readonly Team[], team: Team, prefix: string): boolean {
  const { hasMetricPrefix, hasMetricBeginning } = indexOtherTeams(teams);
  const normalized = toMetricName(prefix);
  return (
    !hasMetricBeginning(normalized, team) && !listBeginnings(normalized).some((start) => hasMetricPrefix(start, team))
  );
}

/**
 * Returns the team's individual names that its applications may use as group ids. Names under another team's prefix are
 * excluded.
 */
export const teamConsumerGroupIds = (teams: readonly Team[], team: Team): string[] =>
  team.names.filter((name) => !listBeginnings(name).some((start) => indexOtherTeams(teams).hasPrefix(start, team)));

/** A prefix, name or namespace that two teams claim, although only one of them can own it. */
export interface TeamOwnershipConflict {
  readonly kind: "prefixes" | "names" | "namespaces";
  readonly team: string;
  readonly value: string;
  readonly other: string;
  readonly otherValue: string;
}

/** If a thousand teams list the same value, a conflict for each pair of them would fill the memory. */
const MAX_CONFLICTS_PER_VALUE = 3;

interface Claim {
  readonly order: number;
  readonly other: string;
  readonly otherValue: string;
}

/** Returns each conflict once, attributed to the team that is declared later. */
export function findTeamConflicts(teams: readonly Team[]): TeamOwnershipConflict[] {
  return (["prefixes", "names", "namespaces"] as const).flatMap((kind) => {
    const normalize = (value: string) => (kind === "namespaces" ? value : toMetricName(value));
    const overlapping = (value: string) =>
      kind === "prefixes" ? listBeginnings(normalize(value)) : [normalize(value)];
    const [byValue, byBeginning] = [new Map<string, Claim[]>(), new Map<string, Claim[]>()];
    const add = (claims: Map<string, Claim[]>, key: string, claim: Claim): void => {
      const earlier = claims.get(key) ?? [];
      if (earlier.length < MAX_CONFLICTS_PER_VALUE) claims.set(key, [...earlier, claim]);
    };
    let order = 0;
    return teams.flatMap((team) => {
      const conflicts = team[kind].flatMap((value) => {
        const shorter = overlapping(value).flatMap((key) => byValue.get(key) ?? []);
        return [...new Set([...shorter, ...(byBeginning.get(normalize(value)) ?? [])])]
          .sort((a, b) => a.order - b.order)
          .slice(0, MAX_CONFLICTS_PER_VALUE)
          .map(({ other, otherValue }) => ({ kind, team: team.name, value, other, otherValue }));
      });
      for (const otherValue of team[kind]) {
        const claim = { order: order++, other: team.name, otherValue };
        add(byValue, normalize(otherValue), claim);
        for (const key of overlapping(otherValue)) add(byBeginning, key, claim);
      }
      return conflicts;
    });
  });
}
