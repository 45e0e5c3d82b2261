/**
 * Builds the catalogue ConfigMaps, which publish the topic descriptions from teams and from the stack file so that
 * people can find topics.
 */
import type * as pulumi from "@pulumi/pulumi";
import type { TopicDocumentationFields } from "../../kafka/topicSettings.ts";
import { FORCE_PATCH_METADATA } from "../clients/teamLogins.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { shardConfigMapFiles } from "../shared/shards.ts";
import {
  catalogueConfigMapName,
  catalogueFileName,
  type StackCatalogue,
  type TeamCatalogue,
} from "./request/catalogue.ts";

export interface KafkaCataloguesArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Labels;
  /** The prefix of the ConfigMap names. */
  readonly prefix: string;
  readonly catalogues: readonly TeamCatalogue[];
  /** The self-service teams. The request server writes their catalogues at run time. */
  readonly asking: readonly string[];
  /** The topics of the stack file. Only topics with a purpose or a contact are listed. Defaults to none. */
  readonly topics?: DescribedTopics;
}

type DescribedTopics = readonly (TopicDocumentationFields & { readonly name: string })[];

/**
 * Splits the stack file's topic descriptions into as many ConfigMaps as their size requires. Returns none if no topic
 * is described.
 */
function stackCatalogueShards(prefix: string, topics: DescribedTopics) {
  const texts = topics.flatMap(({ name, purpose, contact }) =>
    purpose === undefined && contact === undefined ? [] : [[name, JSON.stringify({ purpose, contact })] as const],
  );
  return (texts.length === 0 ? [] : shardConfigMapFiles(texts)).map((shard, index) => {
    const notes = Object.entries(shard).map(
      ([name, text]) => [name, JSON.parse(text) as TopicDocumentationFields] as const,
    );
    const catalogue: StackCatalogue = { team: null, topics: Object.fromEntries(notes) };
    // The dot prevents a clash with a team's catalogue, because team names cannot contain dots.
    const id = `stack.${index + 1}`;
    return {
      id,
      name: catalogueConfigMapName(prefix, id),
      data: { [catalogueFileName(id)]: JSON.stringify(catalogue) },
    };
  });
}

/** Returns the names of all catalogue ConfigMaps that the exporter mounts. */
export const catalogueConfigMapNames = (
  prefix: string,
  teams: readonly string[],
  topics: DescribedTopics,
): string[] => [
  ...teams.map((team) => catalogueConfigMapName(prefix, team)),
  ...stackCatalogueShards(prefix, topics).map(({ name }) => name),
];

export const topicCatalogueObjects = ({
  labels,
  prefix,
  catalogues,
  asking,
  topics = [],
}: Omit<KafkaCataloguesArgs, "namespace">): PlatformObject[] => [
  ...catalogues.map((catalogue): PlatformObject => {
    const team = catalogue.team.name;
    const configMap = { kind: "ConfigMap", id: team, name: catalogueConfigMapName(prefix, team), labels } as const;
    return asking.includes(team)
      ? { ...configMap, body: {}, options: { ignoreChanges: ["data"] } }
      : {
          ...configMap,
          ...FORCE_PATCH_METADATA,
          body: { data: { [catalogueFileName(team)]: JSON.stringify(catalogue) } },
        };
  }),
  ...stackCatalogueShards(prefix, topics).map(
    ({ id, name, data }): PlatformObject => ({ kind: "ConfigMap", id, name, labels, body: { data } }),
  ),
];
