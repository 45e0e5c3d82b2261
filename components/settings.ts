/**
 * What the rest of the program sees: the parsed tree with everything that follows from other settings filled in. Plain,
 * frozen data. Durations are milliseconds, retention -1 is unlimited, sizes are text as written.
 */

import type { Tokens } from "../kafka/security/tokens.ts";
import type { TopicSettings } from "../kafka/topicSettings.ts";
import type { ParsedSettings, ResolvedSections } from "./schema.ts";
import type { Tree } from "./shared/settings/path.ts";
import type { DeepReadonly } from "./shared/settings/section.ts";
import type { TeamsSettings } from "./teams/resolve.ts";
import type { UserSettings } from "./users/resolve.ts";

export type { TopicSettings } from "../kafka/topicSettings.ts";
export type { UserSettings } from "./users/resolve.ts";

type Filled<T, K extends keyof T> = Omit<T, K> & { readonly [P in K]-?: Exclude<T[P], undefined> };

export type Settings = Omit<ResolvedSections, keyof AcrossSections> & DeepReadonly<AcrossSections>;

/** Sections whose values follow from other sections too (stacks/settings/resolve.ts). */
interface AcrossSections {
  kafka: Filled<
    ParsedSettings["kafka"],
    "version" | "metadataVersion" | "image" | "heap" | "replicationFactor" | "minInSyncReplicas"
  >;
  security: Omit<ParsedSettings["security"], "tokens"> & { tokens?: Tokens };
  topics: Omit<ParsedSettings["topics"], "items"> & { items: readonly TopicSettings[] };
  users: { items: Readonly<Record<string, UserSettings>> };
  /** Left out where there are none. */
  teams?: TeamsSettings;
}

/** Settings as one tree, topics by name. */
export function resolvedTree(settings: Omit<Settings, "kubernetes">): Tree {
  const items = settings.topics.items.map(({ name, ...topic }) => [name, topic] as const);
  return { ...settings, topics: { ...settings.topics, items: Object.fromEntries(items) } };
}
