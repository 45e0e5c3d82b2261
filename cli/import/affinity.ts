/** Converts a pod's affinity and its spread constraints, as far as a stack file can express them. */
import { ZONE_LABEL } from "../../components/shared/pod.ts";
import type { FieldReader } from "./fields.ts";
import type { OptionalSetting } from "./source.ts";

export type NodeLabels = Readonly<Record<string, string>>;

const REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
const HOST_LABEL = "kubernetes.io/hostname";

const entriesOf = (list: FieldReader): FieldReader[] =>
  Array.isArray(list.value) ? list.value.map((_, index) => list.field(String(index))) : [];

/** Returns the labels that all of the selectors require. */
export const commonLabels = ([first = {}, ...others]: readonly NodeLabels[]): NodeLabels =>
  Object.fromEntries(Object.entries(first).filter(([key, value]) => others.every((other) => other[key] === value)));

export const formatLabels = (labels: NodeLabels): string =>
  Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(", ");

/**
 * Returns the labels that a required node affinity asks of every Kubernetes node.
 * @param dropped receives the conditions that a node selector cannot express
 */
export function readRequiredLabels(affinity: FieldReader, dropped: string[]): NodeLabels {
  const required = affinity.field(`nodeAffinity.${REQUIRED}`);
  if (!required.field("nodeSelectorTerms").isList) return {};
  required.markAsRead();
  const terms = required.list("nodeSelectorTerms").map((term) =>
    ["matchExpressions", "matchFields"].flatMap((kind) =>
      term.list(kind).map((entry) => {
        const [key = "", operator = "", values] = [entry.text("key"), entry.text("operator"), entry.texts("values")];
        const value = kind === "matchExpressions" && operator === "In" && values.length === 1 ? values[0] : undefined;
        return { key, value, text: `${key} ${operator}${values.length > 0 ? ` (${values.join(", ")})` : ""}` };
      }),
    ),
  );
  // A node must match only one of the terms.
  const labels = commonLabels(
    terms.map((term) =>
      Object.fromEntries(term.flatMap(({ key, value }) => (value === undefined ? [] : [[key, value]]))),
    ),
  );
  const others = terms.map((term) => term.filter(({ key, value }) => value === undefined || labels[key] !== value));
  if (others.every((term) => term.length > 0) && others.length > 0)
    dropped.push(others.map((term) => term.map(({ text }) => text).join(" and ")).join(" or "));
  return Object.fromEntries(Object.entries(labels).sort(([key], [other]) => key.localeCompare(other)));
}

/**
 * Returns the settings for the rules that keep Kafka's pods apart. Any other rule stays unread, so that it is reported.
 * @param pod has the fields `affinity` and `topologySpreadConstraints`
 * @param owner what precedes a field's path in messages
 */
export function importSpreading(pod: FieldReader, owner = ""): OptionalSetting[] {
  const find = (list: FieldReader, key: string): FieldReader[] =>
    entriesOf(list).filter(
      (entry) => entry.peek("topologyKey") === key && selectsKafka(entry.field("labelSelector").value),
    );
  const [terms, constraints] = [
    pod.field(`affinity.podAntiAffinity.${REQUIRED}`),
    pod.field("topologySpreadConstraints"),
  ];
  const apart = find(terms, HOST_LABEL);
  const spread = find(constraints, ZONE_LABEL).filter((entry) => entry.field("maxSkew").value === 1n);
  for (const entry of [...apart, ...spread]) entry.markAsRead();
  for (const [list, found] of [
    [terms, apart],
    [constraints, spread],
  ] as const)
    if (found.length > 0 && found.length === entriesOf(list).length) list.markAsRead();
  const required = (list: FieldReader, key: string) => ({
    source: owner + list.path,
    path: ["scheduling", key],
    value: "required",
  });
  // A stack prefers an even spread by default.
  const isStrict = spread.some((entry) => entry.peek("whenUnsatisfiable") !== "ScheduleAnyway");
  return [
    ...(apart.length > 0 ? [required(terms, "antiAffinity")] : []),
    ...(isStrict ? [required(constraints, "zoneSpread")] : []),
  ];
}

const selectsKafka = (selector: unknown): boolean =>
  typeof selector === "object" && selector !== null
    ? Object.entries(selector).flat().some(selectsKafka)
    : typeof selector === "string" &&
      /kafka|^strimzi\.io\/|^(?:broker|controller-eligible)$/.test(selector) &&
      !selector.includes("zookeeper");
