/** Describes what a first deployment sets up, because it has no previous settings to compare with. */
import { DEFAULT_SETTINGS } from "../../components/defaults.ts";
import { getAtPath } from "../../components/shared/settings/path.ts";
import { pluralize, summarizeList } from "../../kafka/values/messageText.ts";
import { type AppliedSettingsByPath, toAppliedSettings } from "../../stacks/state/appliedSettings.ts";

const MAX_NAMES = 8;

/** Returns the sections of the settings whose flag `enabled` has this value. */
export const sectionsWithEnabledFlag = (values: AppliedSettingsByPath, isEnabled: boolean): string[] =>
  Object.keys(values)
    .flatMap((path) => (values[path] === String(isEnabled) ? (/^(\w+)\.enabled$/.exec(path)?.[1] ?? []) : []))
    .sort();

const formatNames = (noun: string, names: readonly string[]): string[] =>
  names.length === 0 ? [] : [`${pluralize(names.length, noun)}: ${summarizeList(names.toSorted(), MAX_NAMES)}`];

export function describeNewStack(values: AppliedSettingsByPath): string[] {
  const { kafka, namespace, security, topics, users, clients } = toAppliedSettings(values);
  const features = sectionsWithEnabledFlag(values, true).filter(
    (key) => getAtPath(DEFAULT_SETTINGS, [key, "enabled"]) !== true,
  );
  return [
    `Kafka ${kafka.version} in namespace ${namespace.name}, security mode ${security.mode}`,
    `${pluralize(kafka.replicas, "broker")} with a volume of ${kafka.storage.data}${kafka.replicas === 1 ? "" : " each"}, replication factor ${kafka.replicationFactor}`,
    ...formatNames(
      "topic",
      topics.items.filter(({ state }) => state === "present").map(({ name }) => name),
    ),
    ...formatNames(
      "user",
      Object.entries(users.items).flatMap(([name, { state }]) => (state === "absent" ? [] : [name])),
    ),
    ...formatNames("client namespace", Object.keys(clients.namespaces)),
    ...(features.length > 0 ? [`optional components: ${features.join(", ")}`] : []),
  ];
}
