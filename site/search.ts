/**
 * The options of MiniSearch, which are tuned for questions such as "How do I add a broker?".
 * VitePress sends the source text of each function to the browser, so a function must not use anything outside its body.
 */

/** Drops filler words, and reduces the forms of a word to one term. It is applied to the pages and to the query. */
const processTerm = (word: string): string | null => {
  const term = word.toLowerCase();
  const filler =
    /^(?:a|an|and|are|be|by|can|do|does|for|from|how|i|in|is|it|my|of|on|or|s|the|to|what|where|why|with|you|your)$/;
  if (filler.test(term)) return null;
  // The manual uses the second word of each pair.
  const synonyms = new Map([
    ["outside", "external"],
    ["enlarge", "expand"],
    ["resize", "expand"],
    ["bigger", "larger"],
    ["argocd", "argo"],
    ["k8s", "kubernetes"],
  ]);
  return (synonyms.get(term) ?? term)
    .replace(/(?<=...)ies$/, "y")
    .replace(/(?<=..[^s])s$/, "")
    .replace(/(?<=...)(?:ing|ed|e)$/, "")
    .replace(/(?<=..)([gnpt])\1$/, "$1");
};

/** Ranks the guides above the reference pages and reports, which mention nearly every term. */
const boostDocument = (id: string): number =>
  /\/(?:settings|rules|command-reference|objects|glossary|tested|limitations|performance|reliability|compared-with-strimzi|contents)\.html|\/#/.test(
    id,
  )
    ? 0.4
    : 1;

export const MINI_SEARCH = {
  options: { processTerm },
  searchOptions: {
    boost: { title: 4, titles: 2, text: 1.5 },
    boostDocument,
    // Otherwise "Kafka" would favour pages with many names such as KafkaTopic, because the scores of all matches add up.
    weights: { prefix: 0.1, fuzzy: 0.1 },
    // Only the last word can be incomplete, and a short word with one letter changed is usually another word.
    prefix: (_term: string, position: number, terms: readonly string[]): boolean => position === terms.length - 1,
    fuzzy: (term: string): number | false => term.length > 5 && 1,
  },
};
