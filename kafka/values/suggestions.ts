/** Suggests which known words a mistyped word was probably meant to be. */

/** Returns how many insertions, deletions, replacements and swaps of adjacent letters turn one word into the other. */
export function editDistance(a: string, b: string): number {
  let before: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const replace = (row[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1);
      const swapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const swap = swapped ? (before[j - 2] ?? 0) + 1 : Number.POSITIVE_INFINITY;
      next[j] = Math.min((row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1, replace, swap);
    }
    before = row;
    row = next;
  }
  return row[b.length] ?? 0;
}

/**
 * Returns the known words that are closest to `word`, best first. It returns none if even the best differs in more than
 * a third of its letters.
 */
export function suggestSimilarWords(word: string, known: Iterable<string>, limit = 3): string[] {
  const maxDistance = Math.max(2, Math.floor(word.length / 3));
  const near: { candidate: string; distance: number }[] = [];
  for (const candidate of known) {
    if (Math.abs(candidate.length - word.length) > maxDistance) continue;
    const distance = editDistance(word.toLowerCase(), candidate.toLowerCase());
    if (distance <= maxDistance) near.push({ candidate, distance });
  }
  near.sort((a, b) => a.distance - b.distance || (a.candidate < b.candidate ? -1 : 1));
  const best = near[0]?.distance ?? 0;
  return near
    .filter(({ distance }) => distance <= best + 1)
    .slice(0, limit)
    .map(({ candidate }) => candidate);
}

/** Words that are too common to indicate what a setting is about. */
const GENERIC_WORDS = new Set(["log", "ms", "bytes", "max", "min", "enable"]);

/**
 * Suggests known names for a mistyped dotted name. These names are long, so many unrelated ones differ in only a third
 * of their letters. Unless there are at most two typos, it therefore compares whole words, of which at least two and
 * more than half must match.
 */
export function suggestSimilarDottedKeys(name: string, known: Iterable<string>): string[] {
  const all = [...known];
  const typos = suggestSimilarWords(name, all).filter((candidate) => editDistance(name, candidate) <= 2);
  if (typos.length > 0) return typos;
  const words = name.split(".").filter((word) => !GENERIC_WORDS.has(word));
  const shared = all.flatMap((candidate) => {
    const candidateWords = candidate.split(".");
    const same = words.filter((word) => candidateWords.includes(word)).length;
    return same >= 2 && same * 2 > words.length ? [{ candidate, same, distance: editDistance(name, candidate) }] : [];
  });
  const most = Math.max(...shared.map(({ same }) => same));
  const best = shared.filter(({ same }) => same === most).sort((a, b) => a.distance - b.distance);
  return best.slice(0, 1).map(({ candidate }) => candidate);
}
