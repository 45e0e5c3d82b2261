/** Replaces the names and ports of a source that a stack cannot use. */

/** Keeps every value that can stay, and only then replaces the others, so that a replacement displaces nothing. */
export function assignUnique<T>(
  wanted: readonly T[],
  choose: (value: T, taken: ReadonlySet<T>) => T,
  reserved: readonly T[],
): T[] {
  const taken = new Set(reserved);
  const take = (value: T): T => {
    taken.add(value);
    return value;
  };
  const kept = wanted.map((value) => (choose(value, taken) === value ? take(value) : undefined));
  return wanted.map((value, index) => kept[index] ?? take(choose(value, taken)));
}
