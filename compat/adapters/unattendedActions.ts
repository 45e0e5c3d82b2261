/** The released function that separates the actions which may delete records from the other actions. */

import type { ConfigChange } from "../../components/topics/job/configChange.ts";
import { mayDeleteRecords, suggestsPreexistingTopic } from "../../components/topics/job/dataLoss.ts";
import type { ReconcileAction } from "../../components/topics/job/plan.ts";

export interface ScheduledRunActionSplit {
  /** The actions that a scheduled run may apply. */
  readonly scheduled: readonly ReconcileAction[];
  /** The actions that are left to a deployment. */
  readonly left: readonly ReconcileAction[];
}

export function splitUnattendedActions(actions: readonly ReconcileAction[]): ScheduledRunActionSplit {
  const select = (isDeferred: boolean) => actions.flatMap((action) => partOfAction(action, isDeferred));
  return { scheduled: select(false), left: select(true) };
}

function partOfAction(action: ReconcileAction, isDeferred: boolean): ReconcileAction[] {
  // Defer the whole action, because applying any of its configs would make a topic that somebody else created look like
  // one of the stack's topics.
  if (
    action.kind === "alter" &&
    action.changes.some(suggestsPreexistingTopic) &&
    action.changes.some(reducesExplicitRetention)
  )
    return isDeferred ? [action] : [];
  if (action.kind === "alter" || action.kind === "configure") {
    const changes = action.changes.filter((change) => mayDeleteRecords(change) === isDeferred);
    return changes.length > 0 ? [{ ...action, changes }] : [];
  }
  return deletesTopicData(action) === isDeferred ? [action] : [];
}

/** Returns whether a change may delete records by replacing a value that is set on the topic itself. */
const reducesExplicitRetention = (change: ConfigChange): boolean => change.from !== null && mayDeleteRecords(change);

const deletesTopicData = ({ kind }: ReconcileAction): boolean => kind === "delete" || kind === "recreate";
