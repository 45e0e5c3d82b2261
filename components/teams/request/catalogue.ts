/** What is known of a team and its topics, for those who look for one: a ConfigMap a team, which the exporter reads. */
import type { TopicNotes } from "../../../kafka/topicSettings.ts";
import type { TopicDescription } from "./items.ts";
import type { Team } from "./owner.ts";

export interface CatalogueTopic extends TopicDescription {
  /** Subjects of the schema registry. */
  readonly schemas: readonly string[];
}

export interface Catalogue {
  readonly team: Team;
  /** Whom to ask about topics of no team. */
  readonly platform: string | null;
  readonly topics: Readonly<Record<string, CatalogueTopic>>;
  /** Its users, by their names within the team. */
  readonly users: readonly string[];
}

/** What the stack file says of its own topics, or of some of them. */
export interface StackCatalogue {
  readonly team: null;
  readonly topics: Readonly<Record<string, TopicNotes>>;
}
export type AnyCatalogue = Catalogue | StackCatalogue;

/** Name of its ConfigMap, e.g. `kafka-catalogue-shop`. @param prefix name of the brokers' StatefulSet */
export const catalogueName = (prefix: string, team: string): string => `${prefix}-catalogue-${team}`;
/** Its key there, and so the name of its file. */
export const catalogueFile = (team: string): string => `${team}.json`;
/** Where the exporter has them. */
export const CATALOGUES = "/etc/kafka-platform/catalogues";
