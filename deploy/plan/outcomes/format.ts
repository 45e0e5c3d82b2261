/** Formats the last lines of a failed deployment, which show what became of its planned revocations and losses. */
import { type Colors, NO_COLORS } from "../../colors.ts";
import type { PlannedOutcome } from "./types.ts";

const SECTIONS = [
  { kind: "revocation", title: "Planned revocations of access:" },
  { kind: "loss", title: "Planned losses of data:" },
] as const;
const MARK_WIDTH = "not done:".length;

/** Lines with the same outcome and note are listed together, so that the note is printed once. */
function formatGroup(group: readonly PlannedOutcome[], colors: Colors): string[] {
  const lines = group.map(({ kind, outcome, line, platform }) => {
    const isHarmless = outcome === (kind === "revocation" ? "done" : "not done");
    const style = outcome === "unknown" ? colors.warning : isHarmless ? colors.success : colors.danger;
    return `  ${style(`${outcome}:`.padEnd(MARK_WIDTH))} ${line}${platform === undefined ? "" : ` (platform ${platform})`}`;
  });
  const note = group[0]?.note;
  return note === undefined ? lines : [...lines, `    ${note}`];
}

/** Returns no lines if the plan had no revocation and no loss. The lists are never shortened. */
export function formatPlannedOutcomes(outcomes: readonly PlannedOutcome[], colors: Colors = NO_COLORS): string[] {
  return SECTIONS.flatMap(({ kind, title }) => {
    const groups = Map.groupBy(
      outcomes.filter((each) => each.kind === kind),
      ({ outcome, note = "" }) => `${outcome} ${note}`,
    );
    if (groups.size === 0) return [];
    return [colors.heading(title), ...[...groups.values()].flatMap((group) => formatGroup(group, colors))];
  });
}
