/**
 * Caches the result of a function for each object that it is called with. This is safe for settings, because they are
 * frozen.
 */
export function memoize<Key extends object, Result>(compute: (key: Key) => Result): (key: Key) => Result {
  const cache = new WeakMap<Key, { readonly value: Result }>();
  return (key) => {
    const entry = cache.get(key) ?? { value: compute(key) };
    cache.set(key, entry);
    return entry.value;
  };
}

/** The number of results that {@link memoizeByValue} keeps. A deployment compares only a few versions of the settings. */
const RECENT_RESULTS = 8;

/**
 * Works like {@link memoize}, but also reuses a recent result for another object with the same JSON text. The same
 * settings are often loaded or restored from the state several times, each time as a new object.
 */
export function memoizeByValue<Key extends object, Result>(compute: (key: Key) => Result): (key: Key) => Result {
  let recent: readonly { readonly key: Key; readonly value: Result }[] = [];
  return memoize((key) => {
    const entry = recent.find((candidate) => hasSameJson(candidate.key, key)) ?? { key, value: compute(key) };
    recent = [entry, ...recent.filter((other) => other !== entry)].slice(0, RECENT_RESULTS);
    return entry.value;
  });
}

/** Compares field by field, so that settings that differ in a small section never have their topics serialised. */
function hasSameJson(a: object, b: object): boolean {
  const definedFields = (value: object) => Object.entries(value).filter(([, field]) => field !== undefined);
  const [fields, others] = [definedFields(a), definedFields(b)];
  return (
    Array.isArray(a) === Array.isArray(b) &&
    fields.length === others.length &&
    fields.every(([name, field]: [string, unknown], index) => {
      const [otherName, other]: readonly unknown[] = others[index] ?? [];
      return name === otherName && (field === other || JSON.stringify(field) === JSON.stringify(other));
    })
  );
}
