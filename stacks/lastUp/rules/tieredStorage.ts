/** Tiered storage: the older records of a tiered topic are in the store alone. */

import { presentTopics, topicPath } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { prefixOf, type TieredStack } from "../../../components/tieredStorage/properties.ts";
import { hasStore } from "../../../components/tieredStorage/settings.ts";
import { isOn, isTiered, TIERED } from "../../../kafka/tieredStorage.ts";
import { some } from "../../../kafka/values/words.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { CHANGE, type ChangeRule, ERROR, insteadOf } from "./rule.ts";

const DELETES = "remote.log.delete.on.disable";

const tieredTopics = ({ topics }: AppliedSettings): string[] =>
  topics.items.filter((topic) => topic.state === "present" && isTiered(topic)).map(({ name }) => name);

/** Where segments are, in words; `none` without a store. */
function storeOf(stack: TieredStack): string {
  const { bucket, claim, endpoint } = stack.tieredStorage;
  if (!hasStore(stack.tieredStorage)) return "none";
  const server = endpoint?.replace(/\/$/, "") ?? "s3:/";
  return `${bucket === null ? `claim ${String(claim)}` : `${server}/${bucket}`}/${prefixOf(stack)}`;
}

/** Undefined unless the store changes while topics have records in it. */
export function changedStore(
  previous: AppliedSettings,
  next: Settings,
): { readonly before: string; readonly after: string; readonly topics: readonly string[] } | undefined {
  // Brokers restart before topics change, so it doesn't help that this `up` takes the topics off the store.
  const [before, after, topics] = [storeOf(previous), storeOf(next), tieredTopics(previous)];
  return before === after || before === "none" || topics.length === 0 ? undefined : { before, after, topics };
}

const leaving = (previous: AppliedSettings, next: Settings) => {
  const tiered = new Set(tieredTopics(previous));
  return presentTopics(next).filter((topic) => tiered.has(topic.name) && !isTiered(topic));
};

export const TIERED_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE,
    id: "tiered-store-changed",
    severity: ERROR,
    summary: "The store of tiered storage stays while topics use it: their older records are nowhere else.",
    check: (previous, next) => {
      const change = changedStore(previous, next);
      if (change === undefined) return [];
      const { before, after, topics } = change;
      return [
        {
          path: "tieredStorage",
          found: insteadOf(after, before),
          expected: `${before}, which holds records of ${some(topics)}`,
          remedy: "keep it until an earlier up has taken every topic off it, see docs/tiered-storage.md",
        },
      ];
    },
  },
  {
    ...CHANGE,
    id: "tiered-topic-left",
    severity: ERROR,
    summary: "A topic leaves tiered storage only where its config says that its remote records are to be deleted.",
    check: (previous, next) =>
      leaving(previous, next)
        .filter(({ config }) => !isOn(config[DELETES]))
        .map(({ name }) => ({
          path: topicPath(name, "tiered"),
          found: insteadOf(false, true),
          expected: "true or stopped, as the records that have left the brokers would be deleted",
          remedy: `set ${topicPath(name, "tiered")}=stopped until its retention has passed; to delete them, give it config: { ${TIERED.topic}: false, ${DELETES}: true }`,
        })),
  },
];
