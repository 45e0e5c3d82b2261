/** Orders schemas so that each comes after the schemas that it refers to, because a registry accepts no other order. */

export interface DependencyOrder<Item> {
  /** The items without dependencies keep their order, and come first. */
  readonly sorted: readonly Item[];
  /** The items that are part of a cycle, or that depend on a cycle. */
  readonly blocked: readonly Item[];
}

/** @param dependenciesOf returns the items that must come first. Those that are not in `items` are ignored. */
export function sortByDependencies<Item>(
  items: readonly Item[],
  dependenciesOf: (item: Item) => readonly Item[],
): DependencyOrder<Item> {
  const dependents = new Map(items.map((item): [Item, Item[]] => [item, []]));
  const waitingFor = new Map<Item, number>();
  for (const item of items) {
    const dependencies = [...new Set(dependenciesOf(item))].filter((other) => dependents.has(other));
    waitingFor.set(item, dependencies.length);
    for (const dependency of dependencies) dependents.get(dependency)?.push(item);
  }
  const sorted = items.filter((item) => waitingFor.get(item) === 0);
  // The loop also visits the items that it appends.
  for (const item of sorted) {
    for (const dependent of dependents.get(item) ?? []) {
      const remaining = (waitingFor.get(dependent) ?? 0) - 1;
      waitingFor.set(dependent, remaining);
      if (remaining === 0) sorted.push(dependent);
    }
  }
  return { sorted, blocked: items.filter((item) => waitingFor.get(item) !== 0) };
}
