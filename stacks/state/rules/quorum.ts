/** Change rules for the number of voters and brokers. */

import { effectiveReplication } from "../../../components/brokers/config/serverProperties.ts";
import { listNonAbsentTopics } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { countBrokers, hasPools } from "../../../kafka/brokers/ids.ts";
import { isDynamicQuorum, majoritySize, QUORUM_KINDS, type QuorumKind } from "../../../kafka/quorum.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { listShrinkingPools } from "./poolPairs.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  hasDedicatedControllers,
  hasKraftVoters,
  hasZooKeeperEnsemble,
  type ImmutableSetting,
  immutableSettingFindings,
  keepAppliedValueRemedy,
} from "./rule.ts";
import { REPLICATION_CHANGED_RULE_ID } from "./topicReplication.ts";

const STATIC_REASON = "the quorum is static, and nodes that disagree about its voters can elect two leaders";

const NO_WAY_BACK = "brokers cannot take the quorum over from dedicated controllers";

/** Returns the highest replication factor among the topics that the stack knows about. */
function highestReplicationFactor(previous: AppliedSettings, next: Settings): { what: string; factor: number } {
  const internal = { what: "Kafka's internal topics", factor: effectiveReplication(previous.kafka).factor };
  const remainingTopics = new Set(listNonAbsentTopics(next).map(({ name }) => name));
  return previous.topics.items
    .filter(({ name, state }) => state === "present" && remainingTopics.has(name))
    .map(({ name, replicationFactor }) => ({ what: name, factor: replicationFactor }))
    .reduce((highest, topic) => (topic.factor > highest.factor ? topic : highest), internal);
}

/** Returns the path and the value of the setting that determines the number of voters. */
function voterCount(nodes: AppliedSettings | Settings): readonly [path: string, count: number] {
  const set = hasDedicatedControllers(nodes) ? "controllers" : "kafka";
  return [`${set}.replicas`, nodes[set].replicas];
}

/** Returns the kind of quorum. A stack that was deployed before `coordination.quorum` existed has a static quorum. */
const quorumKind = ({ coordination }: AppliedSettings | Settings): QuorumKind => coordination.quorum ?? "static";

const votersCanChange = (previous: AppliedSettings, next: Settings): boolean =>
  isDynamicQuorum(previous) && isDynamicQuorum(next);

/**
 * The settings that must not change in the same deployment as the number of voters. While voters join or leave, all
 * nodes must use the same security protocol and the same metadata format.
 */
const FROZEN_WHILE_VOTERS_CHANGE: readonly ImmutableSetting[] = [
  ["kafka", "version"],
  ["kafka", "metadataVersion"],
  ["security", "mode"],
  ["security", "betweenNodes"],
].map((path) => ({
  path,
  why: "the number of voters changes in the same deployment",
  remedy: "change the number of voters first, and this setting in the next deployment",
}));

export const QUORUM_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "quorum-kind-changed",
    severity: ALWAYS_ERROR,
    summary:
      "`coordination.quorum` must go from `static` to `prepared` to `dynamic`, one step per deployment, and never back. Otherwise Kafka nodes disagree about the voters and cannot elect a leader.",
    check: (previous, next) => {
      const [before, after] = [quorumKind(previous), quorumKind(next)];
      const step = QUORUM_KINDS[QUORUM_KINDS.indexOf(before) + 1];
      if (!hasKraftVoters(previous) || !hasKraftVoters(next) || before === after || after === step) return [];
      const path = "coordination.quorum";
      return [
        {
          path,
          found: formatNewAndAppliedValue(after, before),
          expected: `${before}${step === undefined ? "" : ` or ${step}`}`,
          remedy: step === undefined ? keepAppliedValueRemedy(path, before) : `set ${path}=${step}`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "quorum-for-good",
    severity: ALWAYS_WARNING,
    summary:
      "You should set `coordination.quorum` to `prepared` only if you want a dynamic quorum, because the quorum cannot become static again.",
    check: (previous, next) => {
      const [before, after] = [quorumKind(previous), quorumKind(next)];
      if (!hasKraftVoters(previous) || before !== "static" || after !== "prepared") return [];
      const path = "coordination.quorum";
      return [
        {
          message: "The quorum changes from static to prepared, and there is no way back.",
          path,
          found: formatNewAndAppliedValue(after, before),
          expected: "static, unless you want a dynamic quorum",
          remedy: `after this deployment, set ${path}=dynamic and deploy again`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "voters-amid-others",
    severity: ALWAYS_ERROR,
    summary: "The number of voters must not change in the same deployment as the Kafka release or the security mode.",
    check: (previous, next) =>
      votersCanChange(previous, next) && String(voterCount(previous)) !== String(voterCount(next))
        ? immutableSettingFindings(previous, next, FROZEN_WHILE_VOTERS_CHANGE)
        : [],
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "voters-changed",
    severity: ALWAYS_ERROR,
    summary:
      "The voters of a static quorum must not change. You can resize a dynamic quorum, or move it from combined nodes to dedicated controllers in two deployments, but you cannot move it back.",
    check: (previous, next) => {
      if (!hasKraftVoters(previous) || !hasKraftVoters(next)) return [];
      const [before, after] = [previous.controllers.mode, next.controllers.mode];
      if (before !== after) {
        const path = "controllers.mode";
        const canMove = votersCanChange(previous, next) && after === "dedicated";
        if (canMove && next.controllers.joining === true) return [];
        const remedy = canMove
          ? "set controllers.joining=true for this deployment, and remove it for the next deployment"
          : keepAppliedValueRemedy(path, before);
        const isBackToCombined = votersCanChange(previous, next);
        const why = canMove
          ? "the controllers must join the quorum before the brokers leave it"
          : isBackToCombined
            ? NO_WAY_BACK
            : STATIC_REASON;
        const message = `The controllers cannot change from ${before} to ${after}${canMove ? " in one step" : ""}, because ${why}.`;
        return [{ message, path, found: formatNewAndAppliedValue(after, before), expected: before, remedy }];
      }
      if (previous.controllers.joining === true && after === "combined")
        return [
          {
            message: "Dedicated controllers have begun to take over, so the brokers may already have left the quorum.",
            path: "controllers.mode",
            found: "combined",
            expected: "dedicated",
            remedy: "set controllers.mode=dedicated and controllers.joining=true, and finish the move",
          },
        ];
      if (next.controllers.joining === true && previous.controllers.joining !== true)
        return [
          {
            message:
              "controllers.joining applies only while the quorum moves from the brokers to dedicated controllers.",
            path: "controllers.joining",
            found: "true",
            expected: "no value",
            remedy: "remove controllers.joining",
          },
        ];
      const [[, old], [path, count]] = [voterCount(previous), voterCount(next)];
      if (old === count || votersCanChange(previous, next)) return [];
      const isCombined = !hasDedicatedControllers(next);
      const voters = isCombined ? " (the brokers are the voters)" : "";
      const growthHint = isCombined
        ? "; a stack that must be able to grow needs controllers.mode=dedicated from its first deployment"
        : "";
      return [
        {
          message: `The number of voters cannot change from ${old} to ${count}, because ${STATIC_REASON}.`,
          path,
          found: formatNewAndAppliedValue(count, old),
          expected: `${old}${voters}`,
          remedy: `${keepAppliedValueRemedy(path, old)}${growthHint}`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "brokers-below-copies",
    severity: ALWAYS_ERROR,
    summary: "After a scale-down, there must be at least as many brokers as the highest replication factor.",
    check: (previous, next) => {
      const [old, count] = [countBrokers(previous), countBrokers(next)];
      const { what, factor } = highestReplicationFactor(previous, next);
      // If no pool shrinks, a whole pool is missing, which the rule `pool-removed-with-brokers` reports.
      const [pool] = listShrinkingPools(previous, next);
      if (pool === undefined || count >= old || count >= factor) return [];
      const { before, after } = pool;
      const path = `${after.path}.replicas`;
      const needed = after.replicas + factor - count;
      return [
        {
          message: `${pluralize(count, "broker")} cannot hold the ${factor} replicas of ${what}.`,
          path,
          found: formatNewAndAppliedValue(after.replicas, before.replicas),
          expected: `at least ${factor}${hasPools(next) ? " brokers in all pools together" : ""}`,
          remedy: `${keepAppliedValueRemedy(path, Math.min(before.replicas, needed))}, or first lower replicationFactor in a separate deployment, for which you override ${REPLICATION_CHANGED_RULE_ID}`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "ensemble-resized",
    severity: ALWAYS_ERROR,
    summary:
      "A ZooKeeper ensemble must not shrink. If it grows, the new servers must not form a majority, because they could elect a leader that has no data.",
    check: (previous, next) => {
      if (!hasZooKeeperEnsemble(previous) || !hasZooKeeperEnsemble(next)) return [];
      const [old, count] = [previous.zookeeper.replicas, next.zookeeper.replicas];
      const path = "zookeeper.replicas";
      const found = formatNewAndAppliedValue(count, old);
      if (count < old) {
        const message = `ZooKeeper cannot shrink from ${old} to ${count} nodes, because the remaining nodes may lack committed writes.`;
        return [{ message, path, found, expected: `at least ${old}`, remedy: keepAppliedValueRemedy(path, old) }];
      }
      if (count - old < majoritySize(count)) return [];
      const step = old === 1 ? undefined : 2 * old - 1;
      const remedy =
        step === undefined
          ? `${keepAppliedValueRemedy(path, old)}; to replace a single node, you must copy its data to the new nodes`
          : `set ${path}=${step}`;
      return [{ path, found, expected: `fewer than ${majoritySize(count)} new nodes, a majority of ${count}`, remedy }];
    },
  },
];
