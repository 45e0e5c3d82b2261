/** Change rules for adding, resizing and removing broker pools. */

import type { Settings } from "../../../components/settings.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { hasPools, listPoolRanges, type PoolRange } from "../../../kafka/brokers/ids.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { listShrinkingPools, pairPools } from "./poolPairs.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  changedValueFindings,
  formatNewAndAppliedValue,
  hasDedicatedControllers,
  keepAppliedValueRemedy,
} from "./rule.ts";

const describePool = ({ name }: PoolRange): string => (name === undefined ? "the default pool" : `pool ${name}`);

const findPool = (settings: AppliedSettings, name: string | undefined): PoolRange | undefined =>
  listPoolRanges(settings).find((pool) => pool.name === name);

const changedIdFindings = (previous: AppliedSettings, next: Settings): RuleFinding[] =>
  pairPools(previous, next).flatMap(({ before, after }) =>
    changedValueFindings(
      {
        path: ["kafka", "pools", after.name ?? "", "firstId"],
        why: "the pool's volumes are formatted with the ids of its brokers",
        remedy: `${keepAppliedValueRemedy(`${after.path}.firstId`, before.firstId)}; for other ids, add a pool with another name`,
      },
      before.firstId,
      after.firstId,
    ),
  );

const removedPoolFindings = (previous: AppliedSettings, next: Settings): RuleFinding[] =>
  listPoolRanges(previous)
    .filter(({ name, replicas }) => replicas > 0 && findPool(next, name) === undefined)
    .map(({ name, path, firstId, replicas }) => ({
      message: `Pool ${name} is no longer in the stack file, but its brokers have not been drained.`,
      path,
      found: `no entry (previously ${pluralize(replicas, "broker")})`,
      expected: "an entry, until a deployment with 0 replicas has finished",
      remedy: `restore the entry, set ${path}.firstId=${firstId} and ${path}.replicas=0, and deploy; then remove the entry`,
    }));

/** Returns a finding for each pool that shrinks, if the deployment also adds brokers. */
function notAloneFindings(previous: AppliedSettings, next: Settings): RuleFinding[] {
  const growing = listPoolRanges(next).filter(
    ({ name, replicas }) => replicas > (findPool(previous, name)?.replicas ?? 0),
  );
  const shrinking = hasPools(next) && growing.length > 0 ? listShrinkingPools(previous, next) : [];
  return shrinking.map(({ before, after }) => {
    const path = `${after.path}.replicas`;
    return {
      message: `The change removes brokers from ${describePool(after)}, and also adds brokers to ${growing.map(describePool).join(", ")}.`,
      path,
      found: formatNewAndAppliedValue(after.replicas, before.replicas),
      expected: `${before.replicas} until the other changes are deployed`,
      remedy: `${keepAppliedValueRemedy(path, before.replicas)} now, and lower it in the next deployment`,
    };
  });
}

function addedTooSoonFindings(previous: AppliedSettings, next: Settings): RuleFinding[] {
  if (hasPools(previous) || !hasPools(next)) return [];
  const hasVotingBrokers = !hasDedicatedControllers(previous) || previous.controllers.joining === true;
  if (previous.coordination.mode === "kraft" && !hasVotingBrokers) return [];
  return [
    {
      path: "kafka.pools",
      found: `pools, in the deployment that ends the move ${previous.coordination.mode === "kraft" ? "to dedicated controllers" : "from ZooKeeper to KRaft"}`,
      expected: "no pools until that move has finished",
      remedy: "remove kafka.pools now, and add the pools in the next deployment",
    },
  ];
}

const goneAddressFindings = (previous: AppliedSettings, next: Settings): RuleFinding[] =>
  listShrinkingPools(previous, next)
    .filter(({ after }) => after.replicas === 0)
    .map(({ before, after }) => ({
      message: `All brokers of ${describePool(after)} are removed, so clients that know only their addresses can no longer connect.`,
      path: `${after.path}.replicas`,
      found: formatNewAndAppliedValue(0, before.replicas),
      expected: `no client that bootstraps only from the pods of ${before.statefulSet}`,
      remedy: `first give such applications the current list of brokers, or let them use the Service ${next.names.bootstrap}`,
    }));

export const POOL_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "pool-id-changed",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A pool must keep its `firstId`, because its volumes are formatted with the ids of its brokers.",
    check: changedIdFindings,
    checkInterrupted: changedIdFindings,
    appliesBeforeFirstSuccess: true,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "pool-removed-with-brokers",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "Before you remove a pool, you must deploy it with 0 replicas. Otherwise the deployment would get stuck waiting for brokers that it deletes only at the end.",
    check: removedPoolFindings,
    checkInterrupted: removedPoolFindings,
    appliesBeforeFirstSuccess: true,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    // It can be overridden, because a pool whose machines are gone cannot keep its size for another deployment. The
    // preflight still drains first, and refuses to give the id of a running broker to another pool.
    id: "pool-shrinks-alone",
    severity: ALWAYS_ERROR,
    summary:
      "In a stack with pools, a deployment that removes brokers must not also add brokers, because the brokers are drained before any new broker exists.",
    check: notAloneFindings,
    checkInterrupted: (begun, next) =>
      notAloneFindings(begun, next).map((finding) => ({
        ...finding,
        remedy: `${finding.remedy}; if these brokers cannot start, lower it first, and add the other brokers afterwards`,
      })),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "pool-added-too-soon",
    severity: ALWAYS_ERROR,
    summary:
      "You must finish the migration to KRaft or to dedicated controllers before you add the first pool, because the last step of the migration still changes the quorum.",
    check: addedTooSoonFindings,
    ignoresInterrupted: true,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "broker-addresses-gone",
    severity: ALWAYS_WARNING,
    summary:
      "Applications that use a copy of the broker list should refresh it, or switch to the bootstrap Service, before you remove the last broker of a pool.",
    check: goneAddressFindings,
    ignoresInterrupted: true,
  },
];
