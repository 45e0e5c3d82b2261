/** Converts the parts of a pod's spec, which Strimzi's templates and Helm values both contain, to stack settings. */
import { isDeepStrictEqual } from "node:util";
import { isJsonObject, type JsonObject } from "../../components/shared/settings/path.ts";
import type { FieldReader } from "./fields.ts";
import type { OptionalSetting } from "./source.ts";

/** The keys of `additions` for brokers and for dedicated controllers. */
export const NODE_APPS = { brokers: "kafka", controllers: "kafka-controller" } as const;

const ADDED_CONTAINER_RESOURCES = { cpu: "50m", memory: "128Mi" };

/**
 * Returns one setting for each entry of a list or mapping, so that a refused entry does not take the others with it. A
 * field of another type stays unread, and is therefore reported.
 * @param label how messages refer to the field
 */
export function importEntries(
  field: FieldReader,
  shape: "list" | "mapping",
  path: readonly string[],
  label: string = field.path,
): OptionalSetting[] {
  const { value } = field;
  if (shape === "mapping" ? !isJsonObject(value) : !Array.isArray(value)) return [];
  field.markAsRead();
  if (Array.isArray(value))
    return value.map((item: unknown, index) => {
      const name = isJsonObject(item) && typeof item["name"] === "string" ? item["name"] : index;
      return { source: `${label}[${name}]`, path, value: item, isListItem: true };
    });
  return Object.entries(value as JsonObject)
    .filter(([, entry]) => entry !== null)
    .map(([key, entry]) => ({
      source: `${label}[${key}]`,
      path: [...path, key],
      value:
        typeof entry === "bigint" || typeof entry === "number" || typeof entry === "boolean" ? String(entry) : entry,
    }));
}

/** Returns a setting for the field's value, or none if the field is absent or empty. */
export function importValue(
  field: FieldReader,
  path: readonly string[],
  label: string = field.path,
): OptionalSetting[] {
  if (field.isEmpty) return [];
  field.markAsRead();
  return [{ source: label, path, value: field.value }];
}

/** Returns `kafka.terminationGrace` for a field that holds seconds. */
export const importTerminationGrace = (field: FieldReader, label: string = field.path): OptionalSetting[] =>
  typeof field.value === "bigint"
    ? importValue(field, ["kafka", "terminationGrace"], label).map((grace) => ({
        ...grace,
        value: `${field.value as bigint}s`,
      }))
    : [];

/** Adds the requests that a stack requires of every added container. */
export function withContainerResources(setting: OptionalSetting, changes: string[]): OptionalSetting {
  if (!isJsonObject(setting.value)) return setting;
  const mapping = (value: unknown): JsonObject => (isJsonObject(value) ? value : {});
  const { requests: requested, limits: limited } = mapping(setting.value["resources"]);
  const [requests, limits] = [mapping(requested), mapping(limited)];
  const missing = Object.entries(ADDED_CONTAINER_RESOURCES).filter(([key]) => !(key in requests) && !(key in limits));
  const { cpu, memory } = ADDED_CONTAINER_RESOURCES;
  if (missing.length > 0)
    changes.push(
      `added containers without requests get ${cpu} of CPU and ${memory} of memory, because a stack requires both`,
    );
  // As in Kubernetes, a limit without a request also serves as the request.
  const resources = { requests: { ...ADDED_CONTAINER_RESOURCES, ...limits, ...requests }, limits };
  return { ...setting, value: { ...setting.value, resources } };
}

export interface MergedPodSettings {
  readonly settings: readonly OptionalSetting[];
  readonly notes: readonly string[];
  readonly changes: readonly string[];
}

/**
 * Keeps the first of the settings that several node sets share. It reports those that contradict it, and those that reach
 * node sets which did not have them.
 */
export function mergePodSettings(
  sets: readonly { readonly isBroker: boolean; readonly settings: readonly OptionalSetting[] }[],
): MergedPodSettings {
  const serialize = (value: unknown): string =>
    JSON.stringify(value, (_, item: unknown) => (typeof item === "bigint" ? Number(item) : item));
  const notes: string[] = [];
  const first = new Map<string, { setting: OptionalSetting; isBroker: boolean; owners: Set<number> }>();
  for (const [index, { isBroker, settings }] of sets.entries())
    for (const setting of settings) {
      const { path, value, isListItem } = setting;
      const item = isJsonObject(value)
        ? (value["mountPath"] ?? value["name"] ?? Object.entries(value).sort(([a], [b]) => a.localeCompare(b)))
        : value;
      const id = serialize([path, isListItem ? item : null]);
      const known = first.get(id) ?? { setting, isBroker, owners: new Set<number>() };
      first.set(id, known);
      known.owners.add(index);
      if (!isDeepStrictEqual(known.setting.value, value))
        notes.push(`${setting.source}: the stack has one value for these pods, and uses ${known.setting.source}`);
    }
  const brokerSets = sets.filter(({ isBroker }) => isBroker).length;
  const spread = [...first.values()].filter(({ setting: { path }, isBroker, owners }) => {
    // Brokers and controllers share the settings under `scheduling`.
    if (path[0] === "scheduling") return owners.size < sets.length;
    return owners.size < (isBroker ? brokerSets : sets.length - brokerSets);
  });
  const sources = [...new Set(spread.map(({ setting }) => setting.source))];
  return {
    settings: [...first.values()].map(({ setting }) => setting),
    notes,
    changes:
      sources.length > 0
        ? [`${sources.join(", ")}: other nodes get these values too, because they share one setting`]
        : [],
  };
}
