/** Describes a change that waits for a maintenance window. */
import type { Settings } from "../../components/settings.ts";
import { digestChange } from "../plan/changes.ts";
import { toRemovalLines } from "../plan/text.ts";
import type { HeldChange } from "../plan/types.ts";
import { withoutExpiredOverrides } from "../settings/rules/allowUnsafe.ts";
import { flattenAppliedSettings, formatSettingChange } from "../state/appliedSettings.ts";
import { findRemovals } from "../state/removals.ts";
import { formatRestartPlan, planPodChanges } from "../state/restartPlan.ts";

const MAX_SETTINGS = 20;

const list = (title: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`)];

interface NextWindow {
  /** Completes "waiting for". */
  readonly until: string;
  /** See {@link HeldChange.opensAt}. */
  readonly opensAt: string;
}

/**
 * The result depends on the deployed settings and not on the previous deployment, so that it stays the same until the
 * window opens and a second preview shows no changes.
 */
export function describeHeldChange(deployed: Settings, wanted: Settings, { until, opensAt }: NextWindow): HeldChange {
  const [applied, next] = [flattenAppliedSettings(deployed), flattenAppliedSettings(wanted)];
  const restarts = planPodChanges(applied, wanted).filter(({ restart }) => restart);
  const reasons = new Set(restarts.flatMap(({ reasons }) => reasons));
  const others = Object.keys({ ...applied, ...next })
    .filter((path) => applied[path] !== next[path] && path !== "allowDataLoss")
    .sort()
    .map((path) => formatSettingChange(path, applied, next))
    .filter((line) => !reasons.has(line));
  const omitted = others.length - MAX_SETTINGS;
  const { lostData } = toRemovalLines(findRemovals({ applied }, wanted));
  return {
    lines: [
      `waiting for ${until}`,
      ...formatRestartPlan(restarts),
      ...list("data that is lost then:", lostData),
      ...list("other settings that wait:", [
        ...others.slice(0, MAX_SETTINGS),
        ...(omitted > 0 ? [`and ${omitted} more`] : []),
      ]),
    ],
    opensAt,
    nodeSets: restarts.map(({ name }) => name),
    losses: lostData,
    change: digestChange({ applied }, withoutExpiredOverrides(wanted, opensAt.slice(0, 10)), lostData),
  };
}
