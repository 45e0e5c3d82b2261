/** What teams and the stack file say of their topics, in ConfigMaps: for those who look for one. */
import type * as pulumi from "@pulumi/pulumi";
import type { TopicNotes } from "../../kafka/topicSettings.ts";
import { TAKEN_BACK } from "../clients/teamLogins.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { shardTopics } from "../shared/shards.ts";
import { type Catalogue, catalogueFile, catalogueName, type StackCatalogue } from "./request/catalogue.ts";

export interface KafkaCataloguesArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Labels;
  /** Their names begin with it. */
  readonly prefix: string;
  readonly catalogues: readonly Catalogue[];
  /** Teams whose catalogue the program writes that answers their requests. */
  readonly asking: readonly string[];
  /** Topics of the stack file, of which those with a purpose or a contact count. Default none. */
  readonly topics?: Topics;
}

type Topics = readonly (TopicNotes & { readonly name: string })[];

/** As many as their size asks for; none where no topic is described. */
function stackCatalogues(prefix: string, topics: Topics) {
  const texts = topics.flatMap(({ name, purpose, contact }) =>
    purpose === undefined && contact === undefined ? [] : [[name, JSON.stringify({ purpose, contact })] as const],
  );
  return (texts.length === 0 ? [] : shardTopics(texts)).map((shard, index) => {
    const notes = Object.entries(shard).map(([name, text]) => [name, JSON.parse(text) as TopicNotes] as const);
    const catalogue: StackCatalogue = { team: null, topics: Object.fromEntries(notes) };
    // No team has a dot in its name.
    const id = `stack.${index + 1}`;
    return { id, name: catalogueName(prefix, id), data: { [catalogueFile(id)]: JSON.stringify(catalogue) } };
  });
}

/** Names of all ConfigMaps that the exporter mounts. */
export const catalogueNames = (prefix: string, teams: readonly string[], topics: Topics): string[] => [
  ...teams.map((team) => catalogueName(prefix, team)),
  ...stackCatalogues(prefix, topics).map(({ name }) => name),
];

export const cataloguesObjects = ({
  labels,
  prefix,
  catalogues,
  asking,
  topics = [],
}: Omit<KafkaCataloguesArgs, "namespace">): PlatformObject[] => [
  ...catalogues.map((catalogue): PlatformObject => {
    const team = catalogue.team.name;
    const named = { kind: "ConfigMap", id: team, name: catalogueName(prefix, team), labels } as const;
    return asking.includes(team)
      ? { ...named, body: {}, options: { ignoreChanges: ["data"] } }
      : { ...named, ...TAKEN_BACK, body: { data: { [catalogueFile(team)]: JSON.stringify(catalogue) } } };
  }),
  ...stackCatalogues(prefix, topics).map(
    ({ id, name, data }): PlatformObject => ({ kind: "ConfigMap", id, name, labels, body: { data } }),
  ),
];
