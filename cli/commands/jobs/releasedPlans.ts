/**
 * Compares two plans from an agent of release 0.5.0 or earlier. These agents report no effects, and some write no report
 * at all, so the comparison relies on their text, which can no longer change.
 */
import type { JobResultDocument } from "../../../deploy/cluster/jobResults/document.ts";

/** Each pattern matches the part of a line that describes an effect and does not change with normal traffic. */
const EFFECT_PATTERNS = [
  // A restore
  /^~ (?:group|fill) .*?(?= {2})/,
  /^(?:~ (?:alter|grow|quotas|limits)|\+ (?:create|ACLs|rights)) .*/,
  /--id \S+/,
  // A switchover and its undo
  /^ {2}1\. .*/,
  /^. \S+ {2}stays at/,
  /^! \S+: (?:retention|cleanup)\..*/,
  /^plan: \w+ and consumer groups .*/,
  // A failover
  /^ {2}\S+ {2}copied up to/,
  /^! the source cluster is running/,
  // A failback
  /(?<=^plan: failback .*: ).*/,
  /^! \S+\/\d+:/,
];

/** Returns the line that shows each effect, by effect. */
function readEffects({ lines, topics }: JobResultDocument): Map<string, string> {
  const effects = new Map<string, string>();
  for (const line of lines) {
    const effect = EFFECT_PATTERNS.map((pattern) => pattern.exec(line)?.[0]).find(Boolean);
    if (effect !== undefined) effects.set(effect, line.trim());
  }
  // The text of a switchover lists only the first topics.
  for (const topic of (topics ?? []) as readonly string[]) effects.set(`topic ${topic}`, `topic ${topic}`);
  return effects;
}

/** Returns the lines of the current plan whose effects the confirmed plan did not have. */
export function findAddedPlanLines(confirmed: JobResultDocument, current: JobResultDocument): string[] {
  const known = readEffects(confirmed);
  return [...readEffects(current)].flatMap(([effect, line]) => (known.has(effect) ? [] : [line]));
}
