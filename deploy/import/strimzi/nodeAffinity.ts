/** Converts a pod's required node affinity to a node selector. */
import type { FieldReader } from "../fields.ts";

export const REQUIRED_NODE_AFFINITY = "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution";

/**
 * Returns the labels that the affinity requires, without marking anything as read. The result is empty unless a node
 * selector selects exactly the same Kubernetes nodes, because a part of the affinity would admit others.
 * @param pod the `pod` section of a template
 */
export function peekNodeSelector(pod: FieldReader): Record<string, string> {
  const terms = pod.field(`${REQUIRED_NODE_AFFINITY}.nodeSelectorTerms`);
  const [term, ...alternatives] = entriesOf(terms);
  if (!term || alternatives.length > 0 || !term.field("matchFields").isEmpty) return {};
  const labels = new Map<string, string>();
  for (const expression of entriesOf(term.field("matchExpressions"))) {
    const [key, values] = [expression.peek("key"), expression.field("values")];
    const value = entriesOf(values).length === 1 ? values.peek("0") : undefined;
    if (key === undefined || value === undefined || expression.peek("operator") !== "In" || labels.has(key)) return {};
    labels.set(key, value);
  }
  return Object.fromEntries([...labels].sort(([key], [other]) => key.localeCompare(other)));
}

const entriesOf = (list: FieldReader): FieldReader[] =>
  Array.isArray(list.value) ? list.value.map((_, index) => list.field(String(index))) : [];
