/** Describes what a first deployment sets up, because it has no previous settings to compare with. */

import { DEFAULT_SETTINGS } from "../../components/defaults.ts";
import { getAtPath } from "../../components/shared/settings/path.ts";
import { listAnonymousListeners } from "../../kafka/additionalListeners.ts";
import { countBrokers, hasPools } from "../../kafka/brokers/ids.ts";
import { type BrokerSet, listBrokerSets } from "../../kafka/brokers/pools.ts";
import { pluralize, summarizeList } from "../../kafka/values/messageText.ts";
import {
  type AppliedSettings,
  type AppliedSettingsByPath,
  toAppliedSettings,
} from "../../stacks/state/appliedSettings.ts";

const MAX_NAMES = 8;

/** Returns the sections of the settings whose flag `enabled` has this value. */
export const sectionsWithEnabledFlag = (values: AppliedSettingsByPath, isEnabled: boolean): string[] =>
  Object.keys(values)
    .flatMap((path) => (values[path] === String(isEnabled) ? (/^(\w+)\.enabled$/.exec(path)?.[1] ?? []) : []))
    .sort();

const formatNames = (noun: string, names: readonly string[]): string[] =>
  names.length === 0 ? [] : [`${pluralize(names.length, noun)}: ${summarizeList(names.toSorted(), MAX_NAMES)}`];

const describeSize = ({ replicas, storage }: BrokerSet): string =>
  `${pluralize(replicas, "broker")} with a volume of ${storage.data}${replicas === 1 ? "" : " each"}`;

function describeBrokers(settings: AppliedSettings): string[] {
  const replication = `replication factor ${settings.kafka.replicationFactor}`;
  const pools = listBrokerSets(settings).filter(({ replicas }) => replicas > 0);
  if (!hasPools(settings)) return pools.map((pool) => `${describeSize(pool)}, ${replication}`);
  return [
    `${pluralize(countBrokers(settings), "broker")}, ${replication}`,
    ...pools.map((pool) => {
      const label = pool.name === undefined ? "default pool" : `pool ${pool.name}`;
      return `  ${label}: ${describeSize(pool)}${pool.zone === undefined ? "" : `, in zone ${pool.zone}`}`;
    }),
  ];
}

export function describeNewStack(values: AppliedSettingsByPath): string[] {
  const settings = toAppliedSettings(values);
  const { kafka, namespace, security, topics, users, clients } = settings;
  const features = sectionsWithEnabledFlag(values, true).filter(
    (key) => getAtPath(DEFAULT_SETTINGS, [key, "enabled"]) !== true,
  );
  return [
    `Kafka ${kafka.version} in namespace ${namespace.name}, security mode ${security.mode}`,
    ...describeBrokers(settings),
    ...formatNames(
      "topic",
      topics.items.filter(({ state }) => state === "present").map(({ name }) => name),
    ),
    ...formatNames(
      "user",
      Object.entries(users.items).flatMap(([name, { state }]) => (state === "absent" ? [] : [name])),
    ),
    ...listAnonymousListeners(settings.listeners).map(
      ({ name, namespaces = [] }) => `listener ${name} without authentication, for ${namespaces.join(", ")}`,
    ),
    ...formatNames("client namespace", Object.keys(clients.namespaces)),
    ...(features.length > 0 ? [`also enabled: ${features.join(", ")}`] : []),
  ];
}
