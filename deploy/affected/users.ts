/**
 * Connects users with topics and groups through Kafka's ACLs. Brokers report neither a topic's producers nor the user
 * of a group's member, so a permission is the best available evidence.
 */
import type { KafkaClusterClient } from "../../kafka/client/connection.ts";
import { summarizeList } from "../../kafka/values/messageText.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import { appliedUsers } from "../../stacks/state/rules/rule.ts";
import { withBrokerClient } from "../cluster/direct/brokerClient.ts";
import { type PodAddressLookup, readPodAddresses } from "../cluster/podAddresses.ts";
import { readGroupAcls, readTopicAcls } from "../cluster/topics/acls.ts";
import { createUserLookup, listUserAccess } from "../cluster/topics/usage.ts";
import type { RiskyChange } from "./changes.ts";
import { type ActiveGroup, fetchTopicReaders } from "./groupReaders.ts";
import {
  asSentence,
  brokerClientOptions,
  brokerTimeoutMs,
  formatCount,
  type LookupContext,
  type LookupResult,
} from "./lookup.ts";
import type { AffectedClient } from "./result.ts";

type Settings = Pick<LookupContext, "running" | "ownerOf">;

const UNCERTAIN_USER_NOTE = "A user may join the groups listed below it, but their members may log in as another user.";

export async function findPermittedWriters(
  client: KafkaClusterClient,
  topic: string,
  { running, ownerOf }: Settings,
): Promise<AffectedClient[]> {
  return listUserAccess((await readTopicAcls(client, topic)) ?? [], createUserLookup(appliedUsers(running)))
    .filter(({ write }) => write === "allowed")
    .map(({ user }) => ({ kind: "user", name: user, effect: "may write to the topic", ...ownerOf({ user }) }));
}

export function lookUpUserGroups(changes: readonly RiskyChange[], context: LookupContext): Promise<LookupResult> {
  const { stack, timeoutMs } = context;
  const { core } = createKubernetesClient(stack.access, { timeoutMs: brokerTimeoutMs(timeoutMs), retryMs: 0 });
  const podOf = readPodAddresses(core, []);
  return withBrokerClient(
    stack,
    (client) => findUserGroups(client, changes, context, podOf),
    brokerClientOptions(context),
  );
}

/** Finds the active groups that the user of each change may join. */
export async function findUserGroups(
  client: KafkaClusterClient,
  changes: readonly RiskyChange[],
  { running, ownerOf }: Settings,
  pods: Promise<PodAddressLookup>,
): Promise<LookupResult> {
  const metadata = await client.call("any", "Metadata", ["__consumer_offsets"], false, false);
  const [{ active, missingGroups }, aclsOf, podOf] = await Promise.all([
    fetchTopicReaders(client, metadata),
    readGroupAcls(client),
    pods,
  ]);
  const userOf = createUserLookup(appliedUsers(running));
  const describe = ({ group, members, hosts }: ActiveGroup): AffectedClient => {
    const places = [...new Set(hosts.map((host) => podOf(host) ?? host))].sort();
    const effect = formatCount(members, "active member") + (places.length > 0 ? ` at ${summarizeList(places)}` : "");
    return { kind: "group", name: group, effect, members, ...ownerOf({ group }) };
  };
  const groups = active
    .toSorted((a, b) => a.group.localeCompare(b.group))
    .map((group) => ({
      group,
      access: new Map(listUserAccess(aclsOf(group.group), userOf).map(({ user, read }) => [user, read])),
    }));
  const clientsOf = ({ subject: user }: RiskyChange): AffectedClient[] =>
    groups
      .filter(({ access }) => (access.get(user) ?? access.get("*")) === "allowed")
      .map(({ group }) => describe(group));
  const found = new Map(
    changes.map((change) => [change, { clients: clientsOf(change), isComplete: missingGroups.length === 0 }]),
  );
  const hasGroups = [...found.values()].some(({ clients }) => clients.length > 0);
  return { found, notes: [...missingGroups.map(asSentence), ...(hasGroups ? [UNCERTAIN_USER_NOTE] : [])] };
}
