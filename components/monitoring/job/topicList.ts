/** Builds the browsable topic list, which combines what the brokers report with the teams' descriptions. */

import { VERIFY_TOPIC } from "../../../kafka/access/platformUsers.ts";
import { KAFKA_INTERNAL_TOPICS } from "../../../kafka/internalTopics.ts";
import { parseQuantityBytes } from "../../../kafka/values/units.ts";
import type { CatalogueTopic, TopicCatalogue } from "../../teams/request/catalogue.ts";
import { createTeamOwnerLookup } from "../../teams/request/owner.ts";
import type { ClusterMetricsSnapshot } from "./observe.ts";
import type { PrometheusMetricFamily, PrometheusSample } from "./textFormat.ts";

export interface TopicListEntry extends Partial<CatalogueTopic> {
  readonly name: string;
  /** The team that owns the topic, or null if it belongs to the platform. */
  readonly team: string | null;
  readonly contact: string;
  readonly partitions: number;
  /** The size on disk, including all replicas. */
  readonly bytes: number;
}

type TopicStats = Pick<ClusterMetricsSnapshot, "topics" | "sizes">;

const teamCatalogues = (all: readonly TopicCatalogue[]) => all.filter((catalogue) => catalogue.team !== null);

/** Returns the topics with their descriptions, sorted by name. */
export function buildTopicList({ topics, sizes }: TopicStats, all: readonly TopicCatalogue[]): TopicListEntry[] {
  const catalogues = teamCatalogues(all);
  const stackNotes = new Map(all.flatMap(({ team, topics: notes }) => (team === null ? Object.entries(notes) : [])));
  const owners = createTeamOwnerLookup(catalogues.map(({ team }) => team));
  const known = new Map(catalogues.map((catalogue) => [catalogue.team.name, catalogue]));
  return [...topics]
    .filter(([name]) => !KAFKA_INTERNAL_TOPICS.includes(name) && name !== VERIFY_TOPIC)
    .map(([name, partitions]) => {
      const team = owners(name);
      const teamTopics = team && known.get(team.name)?.topics;
      const description = teamTopics && Object.hasOwn(teamTopics, name) ? teamTopics[name] : stackNotes.get(name);
      const contact = description?.contact ?? (team ? team.contact : catalogues[0]?.platform) ?? "";
      return { ...description, name, team: team?.name ?? null, contact, partitions, bytes: sizes.get(name) ?? 0 };
    })
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** Returns the metrics of each team's usage and limits. Topics that are no longer requested count too. */
export function teamMetricFamilies(stats: TopicStats, all: readonly TopicCatalogue[]): PrometheusMetricFamily[] {
  const catalogues = teamCatalogues(all);
  const list = buildTopicList(stats, catalogues);
  const sums = (value: (topic: TopicListEntry) => number) =>
    catalogues.map(({ team: { name } }): PrometheusSample => {
      const teamTopics = list.filter(({ team }) => team === name);
      return [{ team: name }, teamTopics.reduce((sum, topic) => sum + value(topic), 0)];
    });
  const limits = catalogues.flatMap(({ team: { name, limits: teamLimits } }) => {
    const limitValues = { partitions: teamLimits.partitions, storage: parseQuantityBytes(teamLimits.storage ?? "") };
    return Object.entries(limitValues).flatMap(([of, value]): PrometheusSample[] =>
      value === undefined ? [] : [[{ team: name, of }, value]],
    );
  });
  return [
    {
      name: "kafka_team_partitions",
      help: "Partitions of a team's topics.",
      samples: sums(({ partitions }) => partitions),
    },
    {
      name: "kafka_team_bytes",
      help: "Bytes of a team's topics on disk, all replicas together.",
      samples: sums(({ bytes }) => bytes),
    },
    {
      name: "kafka_team_limit",
      help: "A team's limit: partitions, or bytes of storage without replicas.",
      samples: limits,
    },
  ];
}
