/** Fills in what follows from other settings. Never throws: what makes no sense is left for the rules to name. */

import { resolveClients } from "../../components/clients/resolve.ts";
import { type ParsedSettings, resolveSections } from "../../components/schema.ts";
import type { Settings, TopicSettings } from "../../components/settings.ts";
import { ownersOf } from "../../components/teams/request/owner.ts";
import { type Declared, NOTHING_DECLARED, resolveTeams } from "../../components/teams/resolve.ts";
import { withTieredStorage } from "../../components/tieredStorage/properties.ts";
import { resolveUsers } from "../../components/users/resolve.ts";
import { defaultMetadataVersion } from "../../kafka/features.ts";
import { defaultHeap } from "../../kafka/sizing.ts";
import { defaultMinInSync, resolveTopic } from "../../kafka/topicSettings.ts";
import { quantityBytes } from "../../kafka/values/units.ts";
import { defaultImage, defaultVersion, versionFacts } from "../../kafka/versions.ts";
import { schemaText } from "./files/schemaFiles.ts";

/** The settings as the program uses them. @param declared what of them teams have declared */
export function resolve(parsed: ParsedSettings, declared: Declared = NOTHING_DECLARED): Settings {
  const kafka = resolveKafka(parsed);
  const { teams: stated, ...others } = resolveSections(parsed);
  const { clients, security, topics } = parsed;
  const teams = resolveTeams(stated, declared);
  const owners = ownersOf(Object.values(teams?.items ?? {}));
  const ownerOf = (topic: string) => teams?.items[owners(topic)?.name ?? ""];
  const theirs = Object.values(teams?.items ?? {}).flatMap(({ namespaces }) => namespaces);
  return {
    ...others,
    ...(teams ? { teams } : {}),
    clients: {
      ...resolveClients(clients),
      namespaces: { ...Object.fromEntries(theirs.map((name) => [name, {}])), ...clients.namespaces },
    },
    kafka,
    schemaRegistry: { ...others.schemaRegistry, schemas: resolveSchemas(parsed.schemaRegistry.schemas) },
    security: resolveSecurity(parsed, security),
    topics: { ...topics, items: resolveTopics(parsed, kafka) },
    users: { items: resolveUsers(parsed, declared.users, (topic) => ownerOf(topic)?.requests === true) },
  };
}

/** No other stack of the cluster takes tokens with that audience. */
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

const resolveSchemas = (schemas: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(schemas).map(([subject, said]) => [subject, schemaText(said)]));

/** Since 4.0 brokers refuse records that are dated over an hour ahead: a copy would stand still at the first one that its source took. */
const AHEAD = "log.message.timestamp.after.max.ms";
const ANY_TIME = String(2n ** 63n - 1n);

function withCopies(config: Settings["kafka"]["config"], { mirrorMaker }: ParsedSettings): Settings["kafka"]["config"] {
  const isTarget = Object.values(mirrorMaker.clusters).some(({ direction = "to" }) => direction !== "to");
  return mirrorMaker.enabled && isTarget ? { [AHEAD]: ANY_TIME, ...config } : config;
}

function resolveKafka(parsed: ParsedSettings): Settings["kafka"] {
  const { kafka, coordination } = parsed;
  const version = kafka.version ?? defaultVersion(coordination.mode);
  const known = versionFacts(version) ? version : defaultVersion(coordination.mode);
  const replicationFactor = kafka.replicationFactor ?? Math.min(3, kafka.replicas);
  return {
    ...kafka,
    version,
    config: withTieredStorage(withCopies(kafka.config, parsed), parsed),
    metadataVersion: kafka.metadataVersion ?? defaultMetadataVersion(known),
    image: kafka.image ?? defaultImage(kafka.distribution, known),
    // Follows the request, the memory that the pod is sure of.
    heap: kafka.heap ?? defaultHeap(quantityBytes(kafka.resources.requests.memory) ?? 0),
    replicationFactor,
    minInSyncReplicas: kafka.minInSyncReplicas ?? defaultMinInSync(replicationFactor),
  };
}

function resolveTopics({ topics, tieredStorage }: ParsedSettings, kafka: Settings["kafka"]): TopicSettings[] {
  const declared = Object.entries(topics.items).map(([name, topic]) => ({ name, topic }));
  const { deadLetter } = topics;
  const missing = deadLetter !== null && !declared.some(({ name }) => name === deadLetter);
  const all = missing ? [...declared, { name: deadLetter, topic: {} }] : declared;
  const { localRetention } = tieredStorage;
  return all.map(({ name, topic }) => resolveTopic(name, { localRetention, ...topic }, kafka));
}
