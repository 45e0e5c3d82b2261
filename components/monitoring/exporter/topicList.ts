/** Topics for people who look for one: what brokers know of them, and what their teams say. */

import { ROUND_TRIP_TOPIC } from "../../../kafka/access/platformUsers.ts";
import { OWN_TOPICS } from "../../../kafka/ownTopics.ts";
import { quantityBytes } from "../../../kafka/values/units.ts";
import type { AnyCatalogue, CatalogueTopic } from "../../teams/request/catalogue.ts";
import { ownersOf } from "../../teams/request/owner.ts";
import type { Observation } from "./observe.ts";
import type { Family, Sample } from "./text.ts";

export interface ListedTopic extends Partial<CatalogueTopic> {
  readonly name: string;
  /** Whose it is; null for the platform's. */
  readonly team: string | null;
  readonly contact: string;
  readonly partitions: number;
  /** On disk, all replicas together. */
  readonly bytes: number;
}

type Seen = Pick<Observation, "topics" | "sizes">;

const ofTeams = (all: readonly AnyCatalogue[]) => all.filter((one) => one.team !== null);

/** In the order of their names. */
export function topicList({ topics, sizes }: Seen, all: readonly AnyCatalogue[]): ListedTopic[] {
  const catalogues = ofTeams(all);
  const ofStack = new Map(all.flatMap(({ team, topics: notes }) => (team === null ? Object.entries(notes) : [])));
  const owners = ownersOf(catalogues.map(({ team }) => team));
  const known = new Map(catalogues.map((one) => [one.team.name, one]));
  return [...topics]
    .filter(([name]) => !OWN_TOPICS.includes(name) && name !== ROUND_TRIP_TOPIC)
    .map(([name, partitions]) => {
      const team = owners(name);
      const said = team && known.get(team.name)?.topics;
      const about = said && Object.hasOwn(said, name) ? said[name] : ofStack.get(name);
      const contact = about?.contact ?? (team ? team.contact : catalogues[0]?.platform) ?? "";
      return { ...about, name, team: team?.name ?? null, contact, partitions, bytes: sizes.get(name) ?? 0 };
    })
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** What teams have, and what they may: topics that nobody asks for any more count as well. */
export function teamFamilies(seen: Seen, all: readonly AnyCatalogue[]): Family[] {
  const catalogues = ofTeams(all);
  const list = topicList(seen, catalogues);
  const sums = (value: (topic: ListedTopic) => number) =>
    catalogues.map(({ team: { name } }): Sample => {
      const own = list.filter(({ team }) => team === name);
      return [{ team: name }, own.reduce((sum, topic) => sum + value(topic), 0)];
    });
  const limits = catalogues.flatMap(({ team: { name, limits: most } }) => {
    const stated = { partitions: most.partitions, storage: quantityBytes(most.storage ?? "") };
    return Object.entries(stated).flatMap(([of, value]): Sample[] =>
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
      help: "Most that a team may have: partitions, or bytes of storage without replicas.",
      samples: limits,
    },
  ];
}
