/** Finds the clients of all topics, including the topics that teams have requested or applications have created. */
import type { KafkaClusterClient } from "../../kafka/client/connection.ts";
import { sum } from "../../kafka/values/lists.ts";
import { summarizeList } from "../../kafka/values/messageText.ts";
import type { TopicChange } from "./changes.ts";
import { byUrgency, describeReader, findAffectedGroups } from "./groups.ts";
import type { FoundClients, LookupContext } from "./lookup.ts";
import type { Affected, AffectedClient } from "./result.ts";

type TopicClient = AffectedClient & { readonly topic: string };

/** Returns each client once, because a list for each of hundreds of topics would bury the rest of the plan. */
export async function findClientsOfAllTopics(
  client: KafkaClusterClient,
  settings: Pick<LookupContext, "running" | "planned" | "ownerOf">,
): Promise<FoundClients & Pick<Affected, "notes">> {
  const { topics } = await client.call("any", "Metadata", null, false, false);
  const changes = topics
    .flatMap(({ name, isInternal }) => (name && !isInternal ? [name] : []))
    .sort()
    .map((name): TopicChange => ({ kind: "topic-deleted", subject: name, title: `Topic ${name} is deleted` }));
  const { found, notes } = await findAffectedGroups(client, changes, settings);
  const all = [...found].flatMap(([{ subject }, { clients }]) => clients.map((one) => ({ ...one, topic: subject })));
  const clients = [...Map.groupBy(all, ({ kind, name }) => `${kind} ${name}`).values()].flatMap(mergeTopics);
  const ofKind = (wanted: AffectedClient["kind"]): AffectedClient[] =>
    clients.filter(({ kind }) => kind === wanted).sort(byUrgency);
  const isComplete = [...found.values()].every((topic) => topic.isComplete);
  return { clients: [...ofKind("group"), ...ofKind("user")], isComplete, notes };
}

function mergeTopics(entries: readonly TopicClient[]): AffectedClient[] {
  const topics = summarizeList(entries.map(({ topic }) => topic));
  const counts = entries.flatMap(({ records }) => records ?? []);
  const records = counts.length === 0 ? undefined : sum(counts);
  // A member usually reads several topics, so a sum would count it several times.
  const members = Math.max(...entries.map((entry) => entry.members ?? 0));
  return entries.slice(0, 1).map(({ kind, name, team, contact }) => ({
    kind,
    name,
    team,
    contact,
    ...(kind === "group"
      ? {
          effect: `${describeReader(members, records)}, reads ${topics}`,
          members,
          ...(records !== undefined && { records }),
        }
      : { effect: `may write to ${topics}` }),
  }));
}
