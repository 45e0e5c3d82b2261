/**
 * Looks up many words in a long list of names, such as the topics of all roles among the declared topics. Comparing
 * each unknown word with each name would take quadratic time.
 */

export interface NameIndex {
  readonly has: (name: string) => boolean;
  /**
   * Returns the name that `suggestSimilarWords` would put first, if there is one.
   * @param accepts excludes the names for which it returns false
   */
  readonly findClosest: (word: string, accepts?: (name: string) => boolean) => string | undefined;
}

interface TrieNode {
  readonly children: Map<string, TrieNode>;
  /** The names that end here. There may be several, because the trie ignores letter case. */
  readonly names: string[];
}

/** The number of trie nodes that the searches may visit, in total and for each name, before they become narrower. */
const FREE_VISITS = 50_000;
const VISITS_PER_NAME = 100;
/** Longer texts are not valid names of anything, and would make the search slow. */
const MAX_NAME_LENGTH = 300;

/** The number of branches that a narrow search follows at each letter. */
const NARROW_WIDTH = 8;

/**
 * A search for a word that resembles all names a little visits the whole trie. After many such searches, the index
 * still finds every name that is one typo away, but follows only the most promising branches to find others.
 */
export function createNameIndex(known: Iterable<string>): NameIndex {
  const names = new Set(known);
  let trie: TrieNode | undefined;
  let visitsLeft = FREE_VISITS + VISITS_PER_NAME * names.size;
  return {
    has: (name) => names.has(name),
    findClosest(word, accepts = () => true) {
      if (word.length > MAX_NAME_LENGTH) return undefined;
      trie ??= buildTrie(names);
      const maxDistance = Math.max(2, Math.floor(word.length / 3));
      for (let distance = 1; distance <= maxDistance; distance++) {
        const isNarrow = distance > 1 && visitsLeft <= 0;
        const [limit, width] = isNarrow ? [maxDistance, NARROW_WIDTH] : [distance, Infinity];
        const { found, visits } = findWithinDistance(trie, word.toLowerCase(), limit, width);
        if (distance > 1) visitsLeft -= visits;
        const [closest] = found
          .filter(({ name }) => accepts(name))
          .sort((a, b) => a.distance - b.distance || (a.name < b.name ? -1 : 1));
        if (closest !== undefined || isNarrow) return closest?.name;
      }
      return undefined;
    },
  };
}

function buildTrie(names: Iterable<string>): TrieNode {
  const root: TrieNode = { children: new Map(), names: [] };
  for (const name of names) {
    if (name.length > MAX_NAME_LENGTH) continue;
    let node = root;
    for (const letter of name.toLowerCase().split("")) {
      const child = node.children.get(letter) ?? { children: new Map(), names: [] };
      node.children.set(letter, child);
      node = child;
    }
    node.names.push(name);
  }
  return root;
}

/** A trie node that a search has reached, with the last two rows of its table and the lowest cell of the last row. */
interface Branch {
  readonly node: TrieNode;
  readonly lastLetter: string;
  readonly row: readonly number[];
  readonly before: readonly number[];
  readonly best: number;
}

/**
 * Computes the table of `editDistance` with one row for each trie node, and leaves a branch once it is too far away.
 * @param width the number of branches to follow at each letter
 */
function findWithinDistance(
  root: TrieNode,
  word: string,
  limit: number,
  width: number,
): { found: { name: string; distance: number }[]; visits: number } {
  const found: { name: string; distance: number }[] = [];
  let visits = 0;
  const far = limit + 1;
  // A row holds only the cells within `limit` of the diagonal. Cell k of depth i is for the first i - limit + k letters.
  const firstRow = Array.from({ length: 2 * limit + 1 }, (_, k) => (k < limit ? far : k - limit));
  let branches: Branch[] = [{ node: root, lastLetter: "", row: firstRow, before: [], best: 0 }];
  for (let depth = 0; branches.length > 0; depth++) {
    const deeper: Branch[] = [];
    for (const { node, lastLetter, row, before } of branches) {
      const distance = row[word.length - depth + limit] ?? far;
      if (distance <= limit) for (const name of node.names) found.push({ name, distance });
      for (const [letter, child] of node.children) {
        visits += 1;
        const next: number[] = [];
        let best = far;
        for (let k = 0; k <= 2 * limit; k++) {
          const j = depth + 1 - limit + k;
          let cell = far;
          if (j >= 0 && j <= word.length) {
            const replace = (row[k] ?? far) + (word[j - 1] === letter ? 0 : 1);
            const swap = word[j - 1] === lastLetter && word[j - 2] === letter ? (before[k] ?? far) + 1 : far;
            cell = Math.min(replace, swap, (row[k + 1] ?? far) + 1, (next.at(-1) ?? far) + 1);
          }
          next.push(cell);
          best = Math.min(best, cell);
        }
        if (best <= limit) deeper.push({ node: child, lastLetter: letter, row: next, before: row, best });
      }
    }
    branches = deeper.length > width ? deeper.sort((a, b) => a.best - b.best).slice(0, width) : deeper;
  }
  return { found, visits };
}
