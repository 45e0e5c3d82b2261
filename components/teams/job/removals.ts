/**
 * Recognises the plans that must wait for a periodic round. A watch reports every step of an edit, such as the gap
 * between deleting and recreating a ConfigMap, and the round that it starts has old requests for the other teams.
 */
import type { TeamPlan } from "./plan.ts";
import { type AppliedTeamState, EMPTY_TEAM_STATE } from "./state.ts";

type StoredItems = AppliedTeamState["topics" | "users"];

/** A refused duplicate takes over as soon as the request that held the item is gone, so a move counts too. */
const hasItemLeftItsRequest = (before: StoredItems, after: StoredItems): boolean =>
  Object.entries<StoredItems[string]>(before).some(([name, { by, left }]) => {
    const next = after[name];
    return next !== undefined && (next.by !== by || (left === undefined && next.left !== undefined));
  });

/**
 * Returns whether the plan deletes a topic, locks a removed user, takes an item from its request, or takes a
 * ServiceAccount from its user.
 */
export function hasRemovals({ topics, expired, memory }: TeamPlan, before = EMPTY_TEAM_STATE): boolean {
  return (
    topics.some(({ name, state }) => state === "absent" && memory.topics[name]?.idToDelete !== null) ||
    expired.length > 0 ||
    hasItemLeftItsRequest(before.topics, memory.topics) ||
    hasItemLeftItsRequest(before.users, memory.users) ||
    Object.entries(before.users).some(
      ([name, { item }]) => item.account !== undefined && memory.users[name]?.item.account !== item.account,
    )
  );
}
