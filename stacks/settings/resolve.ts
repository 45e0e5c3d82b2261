/**
 * Fills in the values that follow from other settings. It never throws, because the rules report settings that make no
 * sense.
 */

import { resolveClientSettings } from "../../components/clients/resolve.ts";
import { type ParsedSettings, resolveSettingsSections } from "../../components/schema.ts";
import type { Settings, TopicSettings } from "../../components/settings.ts";
import { inImageRegistry } from "../../components/shared/settings/imageRegistry.ts";
import { createTeamOwnerLookup } from "../../components/teams/request/owner.ts";
import { NO_TEAM_DECLARATIONS, resolveTeams, type TeamDeclarations } from "../../components/teams/resolve.ts";
import { addTieredStorageProperties } from "../../components/tieredStorage/properties.ts";
import { resolveAnonymousUser, resolveUsers } from "../../components/users/resolve.ts";
import { countBrokers } from "../../kafka/brokers/ids.ts";
import { defaultMetadataVersion } from "../../kafka/features.ts";
import { defaultHeapSize } from "../../kafka/sizing.ts";
import { defaultMinInSyncReplicas, resolveTopicSettings } from "../../kafka/topicSettings.ts";
import { parseQuantityBytes } from "../../kafka/values/units.ts";
import { defaultKafkaImage, defaultKafkaVersion, findKafkaVersionInfo } from "../../kafka/versions.ts";
import { loadSchemas } from "./files/schemaFiles.ts";

/**
 * Returns the settings in the form that the program uses.
 * @param declared the topics and users that teams have declared
 */
export function resolveSettings(
  parsed: ParsedSettings,
  declared: TeamDeclarations = NO_TEAM_DECLARATIONS,
  readSchemas: typeof loadSchemas = loadSchemas,
): Settings {
  const kafka = resolveKafka(parsed);
  const { teams: teamSettings, ...others } = resolveSettingsSections(parsed);
  const { clients, security, topics } = parsed;
  const teams = resolveTeams(teamSettings, declared);
  const owners = createTeamOwnerLookup(Object.values(teams?.items ?? {}));
  const ownerOf = (topic: string) => teams?.items[owners(topic)?.name ?? ""];
  const teamNamespaces = Object.values(teams?.items ?? {}).flatMap(({ namespaces }) => namespaces);
  return {
    ...others,
    ...(teams ? { teams } : {}),
    clients: {
      ...resolveClientSettings(clients),
      namespaces: { ...Object.fromEntries(teamNamespaces.map((name) => [name, {}])), ...clients.namespaces },
    },
    kafka,
    schemaRegistry: { ...others.schemaRegistry, schemas: readSchemas(parsed.schemaRegistry.schemas) },
    security: resolveSecurity(parsed, security),
    topics: { ...topics, items: resolveTopics(parsed, kafka) },
    users: {
      items: resolveUsers(parsed, declared.users, (topic) => ownerOf(topic)?.requests === true),
      ...resolveAnonymousUser(parsed),
    },
  };
}

/**
 * Fills in the default token audience, `<bootstrap Service>.<namespace>`. It is unique in the Kubernetes cluster, so no
 * other stack accepts these tokens.
 */
function resolveSecurity(
  { names, namespace }: ParsedSettings,
  { tokens, ...others }: ParsedSettings["security"],
): Settings["security"] {
  if (!tokens) return others;
  const { client, external } = tokens;
  const audience = client?.audience ?? `${names.bootstrap}.${namespace.name}`;
  return {
    ...others,
    tokens: { ...(client ? { client: { ...client, audience } } : {}), ...(external ? { external } : {}) },
  };
}

/**
 * The broker property that limits how far in the future a record's timestamp may be. Since Kafka 4.0 the default is one
 * hour. The limit is lifted on a cluster that MirrorMaker writes to, because mirroring would get stuck at the first
 * record that the source accepted and the target rejects.
 */
const MAX_FUTURE_TIMESTAMP_KEY = "log.message.timestamp.after.max.ms";
const UNLIMITED_MS = String(2n ** 63n - 1n);

function withMirrorConfig(
  config: Settings["kafka"]["config"],
  { mirrorMaker }: ParsedSettings,
): Settings["kafka"]["config"] {
  const isTarget = Object.values(mirrorMaker.clusters).some(({ direction = "to" }) => direction !== "to");
  return mirrorMaker.enabled && isTarget ? { [MAX_FUTURE_TIMESTAMP_KEY]: UNLIMITED_MS, ...config } : config;
}

function resolveKafka(parsed: ParsedSettings): Settings["kafka"] {
  const { kafka, coordination } = parsed;
  const version = kafka.version ?? defaultKafkaVersion(coordination.mode);
  const knownVersion = findKafkaVersionInfo(version) ? version : defaultKafkaVersion(coordination.mode);
  const replicationFactor = kafka.replicationFactor ?? Math.min(3, countBrokers(parsed));
  return {
    ...kafka,
    version,
    config: addTieredStorageProperties(withMirrorConfig(kafka.config, parsed), parsed),
    metadataVersion: kafka.metadataVersion ?? defaultMetadataVersion(knownVersion),
    image: kafka.image ?? inImageRegistry(defaultKafkaImage(kafka.distribution, knownVersion), parsed),
    // The default heap is based on the memory request, because that is the memory that the pod is guaranteed.
    heap: kafka.heap ?? defaultHeapSize(parseQuantityBytes(kafka.resources.requests.memory) ?? 0),
    replicationFactor,
    minInSyncReplicas: kafka.minInSyncReplicas ?? defaultMinInSyncReplicas(replicationFactor),
  };
}

function resolveTopics({ topics, tieredStorage }: ParsedSettings, kafka: Settings["kafka"]): TopicSettings[] {
  const declared = Object.entries(topics.items).map(([name, topic]) => ({ name, topic }));
  const { deadLetter } = topics;
  const missing = deadLetter !== null && !declared.some(({ name }) => name === deadLetter);
  const all = missing ? [...declared, { name: deadLetter, topic: {} }] : declared;
  const { localRetention } = tieredStorage;
  return all.map(({ name, topic }) => resolveTopicSettings(name, { localRetention, ...topic }, kafka));
}
