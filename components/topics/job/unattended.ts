/**
 * What a scheduled run leaves to an `up`, at which somebody looks: what takes records along. Whoever kept records for longer by hand had a
 * reason, and would find it undone an hour later.
 */

import type { ConfigChange } from "./configChange.ts";
import type { Action } from "./plan.ts";
import { isTakenOver, takesRecords } from "./recordsTaken.ts";

export interface Shares {
  readonly scheduled: readonly Action[];
  readonly left: readonly Action[];
}

export function share(actions: readonly Action[]): Shares {
  const of = (isLeft: boolean) => actions.flatMap((action) => part(action, isLeft));
  return { scheduled: of(false), left: of(true) };
}

function part(action: Action, isLeft: boolean): Action[] {
  // With the first of its configs a topic that somebody else made would pass for the stack's own.
  if (action.kind === "alter" && action.changes.some(isTakenOver) && action.changes.some(takesStated))
    return isLeft ? [action] : [];
  if (action.kind === "alter" || action.kind === "configure") {
    const changes = action.changes.filter((change) => takesRecords(change) === isLeft);
    return changes.length > 0 ? [{ ...action, changes }] : [];
  }
  return takesData(action) === isLeft ? [action] : [];
}

/** What a topic says itself. */
const takesStated = (change: ConfigChange): boolean => change.from !== null && takesRecords(change);

const takesData = ({ kind }: Action): boolean => kind === "delete" || kind === "recreate";
