/** Did-you-mean: which known words a mistyped one probably meant. */

/** Edits (insert, delete, replace, swap of neighbours) that turn one word into the other. */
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

/** The known words closest to `word`, best first; none when even the best would be a guess (over a third differs). */
export function nearest(word: string, known: Iterable<string>, limit = 3): string[] {
  const worst = Math.max(2, Math.floor(word.length / 3));
  const near: { candidate: string; distance: number }[] = [];
  for (const candidate of known) {
    if (Math.abs(candidate.length - word.length) > worst) continue;
    const distance = editDistance(word.toLowerCase(), candidate.toLowerCase());
    if (distance <= worst) near.push({ candidate, distance });
  }
  near.sort((a, b) => a.distance - b.distance || (a.candidate < b.candidate ? -1 : 1));
  const best = near[0]?.distance ?? 0;
  return near
    .filter(({ distance }) => distance <= best + 1)
    .slice(0, limit)
    .map(({ candidate }) => candidate);
}

/** Words that say nothing of what a setting is about. */
const COMMON = new Set(["log", "ms", "bytes", "max", "min", "enable"]);

/**
 * The same for names of several words with dots between them. Such names are long, so that many differ in a third of their letters and
 * mean something else: beyond a slip or two of the keyboard, words count, of which at least two and most have to be the same.
 */
export function nearestDotted(name: string, known: Iterable<string>): string[] {
  const all = [...known];
  const slips = nearest(name, all).filter((candidate) => editDistance(name, candidate) <= 2);
  if (slips.length > 0) return slips;
  const words = name.split(".").filter((word) => !COMMON.has(word));
  const shared = all.flatMap((candidate) => {
    const theirs = candidate.split(".");
    const same = words.filter((word) => theirs.includes(word)).length;
    return same >= 2 && same * 2 > words.length ? [{ candidate, same, distance: editDistance(name, candidate) }] : [];
  });
  const most = Math.max(...shared.map(({ same }) => same));
  const best = shared.filter(({ same }) => same === most).sort((a, b) => a.distance - b.distance);
  return best.slice(0, 1).map(({ candidate }) => candidate);
}
