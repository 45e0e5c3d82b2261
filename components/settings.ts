/**
 * Defines `Settings`, the parsed settings with all derived values filled in, as plain frozen data. Durations are in
 * milliseconds, a retention of -1 means unlimited, and sizes stay as they were written.
 */

import type { TokenAuthSettings } from "../kafka/security/tokens.ts";
import type { TopicSettings } from "../kafka/topicSettings.ts";
import type { ParsedSettings, ResolvedSections } from "./schema.ts";
import type { SchemaRegistrySettings } from "./schemaRegistry/settings.ts";
import type { JsonObject } from "./shared/settings/path.ts";
import type { DeepReadonly } from "./shared/settings/section.ts";
import type { ResolvedTeamsSettings } from "./teams/resolve.ts";
import type { UserSettings } from "./users/resolve.ts";

export type { TopicSettings } from "../kafka/topicSettings.ts";
export type { UserSettings } from "./users/resolve.ts";

type WithRequired<T, K extends keyof T> = Omit<T, K> & { readonly [P in K]-?: Exclude<T[P], undefined> };

export type Settings = Omit<ResolvedSections, keyof CrossSectionSettings> & DeepReadonly<CrossSectionSettings>;

/** The sections with values that also depend on other sections (see stacks/settings/resolve.ts). */
interface CrossSectionSettings {
  kafka: WithRequired<
    ParsedSettings["kafka"],
    "version" | "metadataVersion" | "image" | "heap" | "replicationFactor" | "minInSyncReplicas"
  >;
  schemaRegistry: SchemaRegistrySettings;
  security: Omit<ParsedSettings["security"], "tokens"> & { tokens?: TokenAuthSettings };
  topics: Omit<ParsedSettings["topics"], "items"> & { items: readonly TopicSettings[] };
  /** `anonymous` exists exactly if the stack has a listener without authentication. */
  users: { items: Readonly<Record<string, UserSettings>>; anonymous?: UserSettings };
  /** This section is absent if the stack has no teams. */
  teams?: ResolvedTeamsSettings;
  /** The entries that were removed from `allowUnsafe` because they have expired, if any. Only error messages use them. */
  expiredOverrides?: ParsedSettings["allowUnsafe"];
}

/** Converts the settings to a plain object in which topics are keyed by name. */
export function settingsToJsonObject({
  expiredOverrides: _notASetting,
  ...settings
}: Omit<Settings, "kubernetes">): JsonObject {
  const items = settings.topics.items.map(({ name, ...topic }) => [name, topic] as const);
  return { ...settings, topics: { ...settings.topics, items: Object.fromEntries(items) } };
}

/** The inverse of {@link settingsToJsonObject}. It validates nothing. */
export function settingsFromJsonObject(tree: JsonObject): Omit<Settings, "kubernetes"> {
  const topics = tree["topics"] as JsonObject;
  const items = Object.entries(topics["items"] as JsonObject).map(([name, topic]) => ({
    name,
    ...(topic as Omit<TopicSettings, "name">),
  }));
  return { ...tree, topics: { ...topics, items } } as unknown as Omit<Settings, "kubernetes">;
}
