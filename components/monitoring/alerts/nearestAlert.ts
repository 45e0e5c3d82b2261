/** Which alert somebody means by a name that none has: other rule sets call the same things otherwise. */
import { nearest } from "../../../kafka/values/nearest.ts";
import { ALERTS } from "./catalogue.ts";

const NAMES = Object.keys(ALERTS);
/** Words that say nothing of what an alert is about. */
const COMMON = new Set(["kafka", "alert", "group", "high", "low", "critical", "warning", "too", "many"]);

const wordsOf = (name: string): string[] =>
  (name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? [])
    .map((word) => word.toLowerCase().replace(/s$/, ""))
    .filter((word) => !COMMON.has(word));

/** The known name; undefined where none is near. */
export function nearestAlert(name: string): string | undefined {
  const [slip] = nearest(name.replace(/^(?:kafka)?/i, "Kafka"), NAMES);
  const words = wordsOf(name);
  const ranked = NAMES.map((known) => {
    const theirs = wordsOf(known);
    const same = words.filter((word) => theirs.includes(word)).length;
    return { known, same, share: same / Math.max(words.length, theirs.length) };
  }).sort((one, other) => other.share - one.share);
  const [best] = ranked;
  // Of a single word in common any alert of that subject would do.
  return best !== undefined && best.share === 1
    ? best.known
    : (slip ?? (best && best.same > 1 ? best.known : undefined));
}
