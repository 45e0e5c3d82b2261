/**
 * Defines the catalogue, which describes a team and its topics so that people can find them. Each team has one
 * ConfigMap, which the exporter reads.
 */
import type { TopicDocumentationFields } from "../../../kafka/topicSettings.ts";
import type { TopicDescription } from "./items.ts";
import type { Team } from "./owner.ts";

export interface CatalogueTopic extends TopicDescription {
  /** The topic's subjects in the schema registry. */
  readonly schemas: readonly string[];
}

export interface TeamCatalogue {
  readonly team: Team;
  /** The contact for topics that belong to no team. */
  readonly platform: string | null;
  readonly topics: Readonly<Record<string, CatalogueTopic>>;
  /** The names of the team's users, without the team prefix. */
  readonly users: readonly string[];
}

/** The descriptions of the stack file's own topics, or one shard of them. */
export interface StackCatalogue {
  readonly team: null;
  readonly topics: Readonly<Record<string, TopicDocumentationFields>>;
}
export type TopicCatalogue = TeamCatalogue | StackCatalogue;

/**
 * Returns the name of a team's catalogue ConfigMap, such as `kafka-catalogue-shop`.
 * @param prefix the name of the brokers' StatefulSet
 */
export const catalogueConfigMapName = (prefix: string, team: string): string => `${prefix}-catalogue-${team}`;
/** Returns the catalogue's key in the ConfigMap, which is also the name of the mounted file. */
export const catalogueFileName = (team: string): string => `${team}.json`;
/** The directory in which the exporter mounts the catalogues. */
export const CATALOGUES_DIR = "/etc/kafka-platform/catalogues";
