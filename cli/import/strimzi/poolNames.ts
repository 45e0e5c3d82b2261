/** Gives KafkaNodePools names that a stack accepts for its pools. */
import { assignUnique } from "../assignUnique.ts";

/** This leaves room for the prefix of the pods and for the suffixes of their Services. */
const MAX_LENGTH = 24;
/** These names would refer to the controllers' StatefulSet and to the default pool. */
const RESERVED_NAMES = ["controller", "default"];

/** Returns the stack's name for each of the source's names. */
export function choosePoolNames(names: readonly string[]): Map<string, string> {
  const chosen = assignUnique(names, findFreeName, RESERVED_NAMES);
  return new Map(names.map((name, index) => [name, chosen[index] ?? name]));
}

function findFreeName(name: string, taken: ReadonlySet<string>): string {
  const base = name
    .toLowerCase()
    .replaceAll(/[^a-z0-9]/g, "-")
    .replace(/^(?![a-z])/, "pool-");
  for (let number = 1; ; number++) {
    const suffix = number === 1 ? "" : String(number);
    const candidate = base.slice(0, MAX_LENGTH - suffix.length).replace(/-+$/, "") + suffix;
    if (!taken.has(candidate)) return candidate;
  }
}
