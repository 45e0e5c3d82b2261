/** Matches thousands of topics against a list of thousands of patterns, without trying each pattern on each topic. */
import { matchesWholeName } from "./filters.ts";

interface PatternNode {
  readonly children: Map<string, PatternNode>;
  /** The patterns whose fixed start ends here. */
  readonly patterns: string[];
}

/** Stands for an unescaped dot, which most lists contain because their entries are written as topic names. */
const ANY_CHARACTER = "any";
/** Matches the leading characters that each stand for exactly one character, because no quantifier follows them. */
const FIXED_START = /^(?:(?:[\w.-]|\\\.)(?![*+?{]))*/;

function listFixedStart(pattern: string): string[] {
  const start = pattern.includes("|") ? "" : (FIXED_START.exec(pattern)?.[0] ?? "");
  return (start.match(/\\?./g) ?? []).map((part) => (part === "." ? ANY_CHARACTER : part.slice(-1)));
}

/** Returns a function that tells whether {@link matchesWholeName} holds for any of the patterns. */
export function createPatternMatcher(patterns: readonly string[]): (name: string) => boolean {
  const root: PatternNode = { children: new Map(), patterns: [] };
  for (const pattern of new Set(patterns)) {
    let node = root;
    for (const key of listFixedStart(pattern)) {
      const child = node.children.get(key) ?? { children: new Map(), patterns: [] };
      node.children.set(key, child);
      node = child;
    }
    node.patterns.push(pattern);
  }
  return (name) => {
    let nodes = [root];
    for (let at = 0; at <= name.length && nodes.length > 0; at++) {
      if (nodes.some((node) => node.patterns.some((pattern) => matchesWholeName(pattern, name)))) return true;
      nodes = nodes.flatMap(({ children }) =>
        [name.charAt(at), ANY_CHARACTER].flatMap((key) => children.get(key) ?? []),
      );
    }
    return false;
  };
}
