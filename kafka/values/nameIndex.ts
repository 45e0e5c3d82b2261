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
/** Longer texts are not valid names of anything, and would make the recursive search deep and slow. */
const MAX_NAME_LENGTH = 300;

/**
 * A search for a word that resembles all names a little visits the whole trie. After many such searches, the index
 * therefore finds only names that are one typo away.
 * @param isExhaustive keeps the search wide. Set it if the result decides whether there is a problem at all.
 */
export function createNameIndex(known: Iterable<string>, { isExhaustive = false } = {}): NameIndex {
  const names = new Set(known);
  let trie: TrieNode | undefined;
  let visitsLeft = isExhaustive ? Infinity : FREE_VISITS + VISITS_PER_NAME * names.size;
  return {
    has: (name) => names.has(name),
    findClosest(word, accepts = () => true) {
      if (word.length > MAX_NAME_LENGTH) return undefined;
      trie ??= buildTrie(names);
      const maxDistance = Math.max(2, Math.floor(word.length / 3));
      for (let distance = 0; distance <= (visitsLeft > 0 ? maxDistance : 1); distance++) {
        const { found, visits } = findWithinDistance(trie, word.toLowerCase(), distance);
        if (distance > 1) visitsLeft -= visits;
        const [closest] = found.filter(accepts).sort();
        if (closest !== undefined) return closest;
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

/** Computes the table of `editDistance` with one row for each trie node, and leaves a branch once it is too far away. */
function findWithinDistance(root: TrieNode, word: string, limit: number): { found: string[]; visits: number } {
  const found: string[] = [];
  let visits = 0;
  const far = limit + 1;
  // A row holds only the cells within `limit` of the diagonal. Cell k of depth i is for the first i - limit + k letters.
  const visit = (node: TrieNode, depth: number, row: number[], before: number[], lastLetter: string): void => {
    if ((row[word.length - depth + limit] ?? far) <= limit) found.push(...node.names);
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
      if (best <= limit) visit(child, depth + 1, next, row, letter);
    }
  };
  const firstRow = Array.from({ length: 2 * limit + 1 }, (_, k) => (k < limit ? far : k - limit));
  visit(root, 0, firstRow, [], "");
  return { found, visits };
}
