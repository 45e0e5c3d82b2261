/** Keeps the entries of `allowDataLoss` whose losses wait out of the applied settings, where they would count as spent. */
import type { Settings } from "../../components/settings.ts";
import { withoutCurrentValue } from "../../components/topics/losses.ts";
import { findNewEntries } from "../approvals/allowDataLoss.ts";
import { possibleLossMatcher } from "../approvals/possibleLosses.ts";
import type { PreviousUpdate } from "../state/read.ts";
import { findRemovals } from "../state/removals.ts";

export function withoutHeldApprovals(previous: PreviousUpdate, mixed: Settings, wanted: Settings): Settings {
  const declaredBy = (settings: Settings): Set<string> =>
    new Set(findRemovals(previous, settings).losses.map(({ line }) => withoutCurrentValue(line)));
  const [declaredNow, declaredLater] = [declaredBy(mixed), declaredBy(wanted)];
  const [isPossibleNow, isPossibleLater] = [possibleLossMatcher(mixed), possibleLossMatcher(wanted)];
  // An entry can also approve a loss that only Kafka's own values reveal.
  const isHeld = (entry: string): boolean =>
    declaredLater.has(withoutCurrentValue(entry))
      ? !declaredNow.has(withoutCurrentValue(entry))
      : isPossibleLater(entry) && !isPossibleNow(entry);
  const allowDataLoss = [...wanted.allowDataLoss];
  for (const entry of findNewEntries(previous.applied ?? {}, wanted).filter(isHeld))
    allowDataLoss.splice(allowDataLoss.lastIndexOf(entry), 1);
  return { ...mixed, allowDataLoss };
}
