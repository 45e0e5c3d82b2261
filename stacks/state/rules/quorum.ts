/** Change rules for the number of voters and brokers. */

import { effectiveReplication } from "../../../components/brokers/config/serverProperties.ts";
import { listNonAbsentTopics } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { isDynamicQuorum, majoritySize, QUORUM_KINDS, type QuorumKind } from "../../../kafka/quorum.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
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
import { REPLICATION_CHANGED_RULE_ID } from "./topics.ts";

const STATIC_REASON = "the quorum is a fixed set, and nodes that disagree about it can elect two leaders";

const NO_WAY_BACK = "brokers don't take the quorum over from dedicated controllers";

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
  why: "voters join and leave in an up of their own",
  remedy: "change the number of voters first, and this with the next up",
}));

export const QUORUM_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "quorum-kind-changed",
    severity: ALWAYS_ERROR,
    summary: "A static quorum becomes dynamic in two steps, by way of `prepared`, and never static again.",
    check: (previous, next) => {
      const [before, after] = [quorumKind(previous), quorumKind(next)];
      const step = QUORUM_KINDS[QUORUM_KINDS.indexOf(before) + 1];
      if (!hasKraftVoters(previous) || !hasKraftVoters(next) || before === after || after === step) return [];
      const path = "coordination.quorum";
      return [
        {
          path,
          found: formatNewAndAppliedValue(after, before),
          expected: `${before}${step === undefined ? "" : ` or ${step}`}: nodes that look for the voters elsewhere can't elect a leader`,
          remedy: step === undefined ? keepAppliedValueRemedy(path, before) : `set ${path}=${step}`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "quorum-for-good",
    severity: ALWAYS_WARNING,
    summary: "A quorum that was prepared can't become static again.",
    check: (previous, next) => {
      const [before, after] = [quorumKind(previous), quorumKind(next)];
      if (!hasKraftVoters(previous) || before !== "static" || after !== "prepared") return [];
      const path = "coordination.quorum";
      return [
        {
          path,
          found: formatNewAndAppliedValue(after, before),
          expected: "a decision: there is no way back from it",
          remedy: `go on with the next up, which sets ${path}=dynamic`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "voters-amid-others",
    severity: ALWAYS_ERROR,
    summary: "The number of voters changes in an `up` without a new release or security mode.",
    check: (previous, next) =>
      votersCanChange(previous, next) && String(voterCount(previous)) !== String(voterCount(next))
        ? immutableSettingFindings(previous, next, FROZEN_WHILE_VOTERS_CHANGE)
        : [],
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "voters-changed",
    severity: ALWAYS_ERROR,
    summary: "The KRaft voters of a static quorum stay the same; those of a dynamic one stay brokers, or controllers.",
    check: (previous, next) => {
      if (!hasKraftVoters(previous) || !hasKraftVoters(next)) return [];
      const [before, after] = [previous.controllers.mode, next.controllers.mode];
      if (before !== after) {
        const path = "controllers.mode";
        const canMove = votersCanChange(previous, next) && after === "dedicated";
        if (canMove && next.controllers.joining === true) return [];
        const remedy = canMove
          ? "set controllers.joining=true for this up, and take it out for the next one"
          : keepAppliedValueRemedy(path, before);
        const isBackToCombined = votersCanChange(previous, next);
        const why = canMove
          ? "controllers that join the quorum before brokers leave it"
          : isBackToCombined
            ? NO_WAY_BACK
            : STATIC_REASON;
        return [{ path, found: formatNewAndAppliedValue(after, before), expected: `${before}: ${why}`, remedy }];
      }
      if (previous.controllers.joining === true && after === "combined")
        return [
          {
            path: "controllers.mode",
            found: "combined, and dedicated controllers have begun to take over",
            expected: "dedicated: brokers may have left the quorum",
            remedy: "set controllers.mode=dedicated and controllers.joining=true, and go on",
          },
        ];
      if (next.controllers.joining === true && previous.controllers.joining !== true)
        return [
          {
            path: "controllers.joining",
            found: "true, where no broker votes",
            expected: "nothing",
            remedy: "take it out",
          },
        ];
      const [[, old], [path, count]] = [voterCount(previous), voterCount(next)];
      if (old === count || votersCanChange(previous, next)) return [];
      const isCombined = !hasDedicatedControllers(next);
      const voters = isCombined ? " brokers that are the voters" : "";
      const growthHint = isCombined
        ? "; a stack that is to grow has controllers.mode=dedicated and controllers.replicas=3 from its first up on"
        : "";
      return [
        {
          path,
          found: formatNewAndAppliedValue(count, old),
          expected: `${old}${voters}: ${STATIC_REASON}`,
          remedy: `${keepAppliedValueRemedy(path, old)}${growthHint}`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "brokers-below-copies",
    severity: ALWAYS_ERROR,
    summary: "Scale-down leaves at least as many brokers as the highest replication factor.",
    check: (previous, next) => {
      const [old, count] = [previous.kafka.replicas, next.kafka.replicas];
      const { what, factor } = highestReplicationFactor(previous, next);
      if (count >= old || count >= factor) return [];
      return [
        {
          path: "kafka.replicas",
          found: formatNewAndAppliedValue(count, old),
          expected: `at least ${factor}, the replication factor of ${what}`,
          remedy: `${keepAppliedValueRemedy("kafka.replicas", Math.min(old, factor))}, or lower replicationFactor in an up before, with ${REPLICATION_CHANGED_RULE_ID} allowed`,
        },
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "ensemble-resized",
    severity: ALWAYS_ERROR,
    summary: "A ZooKeeper ensemble only grows, by fewer nodes than a new majority: empty nodes alone must not elect.",
    check: (previous, next) => {
      if (!hasZooKeeperEnsemble(previous) || !hasZooKeeperEnsemble(next)) return [];
      const [old, count] = [previous.zookeeper.replicas, next.zookeeper.replicas];
      const path = "zookeeper.replicas";
      const found = formatNewAndAppliedValue(count, old);
      if (count < old) {
        const why = "those that stay may lack what the others have agreed on";
        return [{ path, found, expected: `at least ${old}: ${why}`, remedy: keepAppliedValueRemedy(path, old) }];
      }
      if (count - old < majoritySize(count)) return [];
      const step = old === 1 ? undefined : 2 * old - 1;
      const remedy =
        step === undefined
          ? `${keepAppliedValueRemedy(path, old)}; a single node is replaced by copying its data to the others`
          : `set ${path}=${step}`;
      return [{ path, found, expected: `fewer than ${majoritySize(count)} new nodes, a majority of ${count}`, remedy }];
    },
  },
];
