/**
 * Suggests the alert that a user meant by an unknown name, because other rule sets use different names for the same
 * alerts.
 */
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";
import { ALL_ALERTS } from "./catalogue.ts";

const ALERT_NAMES = Object.keys(ALL_ALERTS);
/** The words that do not indicate what an alert is about. */
const GENERIC_WORDS = new Set(["kafka", "alert", "group", "high", "low", "critical", "warning", "too", "many"]);

const significantWords = (name: string): string[] =>
  (name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? [])
    .map((word) => word.toLowerCase().replace(/s$/, ""))
    .filter((word) => !GENERIC_WORDS.has(word));

/** Returns the closest known alert name, or undefined if none is close. */
export function suggestAlertName(name: string): string | undefined {
  const [closestSpelling] = suggestSimilarWords(name.replace(/^(?:kafka)?/i, "Kafka"), ALERT_NAMES);
  const words = significantWords(name);
  const ranked = ALERT_NAMES.map((known) => {
    const theirs = significantWords(known);
    const same = words.filter((word) => theirs.includes(word)).length;
    return { known, same, share: same / Math.max(words.length, theirs.length) };
  }).sort((one, other) => other.share - one.share);
  const [best] = ranked;
  // One shared word is not enough, because it would match any alert on that subject.
  return best !== undefined && best.share === 1
    ? best.known
    : (closestSpelling ?? (best && best.same > 1 ? best.known : undefined));
}
