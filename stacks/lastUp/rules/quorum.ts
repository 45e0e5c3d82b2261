/** Voters and brokers: how many there may be next, given those that there are. */

import { replication } from "../../../components/brokers/config/serverProperties.ts";
import { presentTopics } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { isDynamic, majority, QUORUM_KINDS, type QuorumKind } from "../../../kafka/quorum.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import {
  CHANGE,
  type ChangeRule,
  changed,
  ERROR,
  type Fixed,
  hasVoters,
  insteadOf,
  isDedicated,
  isZookeeper,
  keep,
  WARNING,
} from "./rule.ts";
import { REPLICATION_CHANGED } from "./topics.ts";

const STATIC = "the quorum is a fixed set, and nodes that disagree about it can elect two leaders";

const NO_WAY_BACK = "brokers don't take the quorum over from dedicated controllers";

/** The largest number of copies that the cluster holds of anything that the stack knows of. */
function mostCopies(previous: AppliedSettings, next: Settings): { what: string; factor: number } {
  const internal = { what: "Kafka's internal topics", factor: replication(previous.kafka).factor };
  const kept = new Set(presentTopics(next).map(({ name }) => name));
  return previous.topics.items
    .filter(({ name, state }) => state === "present" && kept.has(name))
    .map(({ name, replicationFactor }) => ({ what: name, factor: replicationFactor }))
    .reduce((most, topic) => (topic.factor > most.factor ? topic : most), internal);
}

/** Name and value of the setting that says how many voters there are. */
function voterCount(nodes: AppliedSettings | Settings): readonly [path: string, count: number] {
  const set = isDedicated(nodes) ? "controllers" : "kafka";
  return [`${set}.replicas`, nodes[set].replicas];
}

/** A stack of before there were kinds has a static quorum. */
const kindOf = ({ coordination }: AppliedSettings | Settings): QuorumKind => coordination.quorum ?? "static";

const canChange = (previous: AppliedSettings, next: Settings): boolean => isDynamic(previous) && isDynamic(next);

/** While voters join or leave, everybody must agree on how to reach them, and on what they write. */
const ALONE: readonly Fixed[] = [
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
    ...CHANGE,
    id: "quorum-kind-changed",
    severity: ERROR,
    summary: "A static quorum becomes dynamic in two steps, by way of `prepared`, and never static again.",
    check: (previous, next) => {
      const [before, after] = [kindOf(previous), kindOf(next)];
      const step = QUORUM_KINDS[QUORUM_KINDS.indexOf(before) + 1];
      if (!hasVoters(previous) || !hasVoters(next) || before === after || after === step) return [];
      const path = "coordination.quorum";
      return [
        {
          path,
          found: insteadOf(after, before),
          expected: `${before}${step === undefined ? "" : ` or ${step}`}: nodes that look for the voters elsewhere can't elect a leader`,
          remedy: step === undefined ? keep(path, before) : `set ${path}=${step}`,
        },
      ];
    },
  },
  {
    ...CHANGE,
    id: "quorum-for-good",
    severity: WARNING,
    summary: "A quorum that was prepared can't become static again.",
    check: (previous, next) => {
      const [before, after] = [kindOf(previous), kindOf(next)];
      if (!hasVoters(previous) || before !== "static" || after !== "prepared") return [];
      const path = "coordination.quorum";
      return [
        {
          path,
          found: insteadOf(after, before),
          expected: "a decision: there is no way back from it",
          remedy: `go on with the next up, which sets ${path}=dynamic`,
        },
      ];
    },
  },
  {
    ...CHANGE,
    id: "voters-amid-others",
    severity: ERROR,
    summary: "The number of voters changes in an `up` without a new release or security mode.",
    check: (previous, next) =>
      canChange(previous, next) && String(voterCount(previous)) !== String(voterCount(next))
        ? changed(previous, next, ALONE)
        : [],
  },
  {
    ...CHANGE,
    id: "voters-changed",
    severity: ERROR,
    summary: "The KRaft voters of a static quorum stay the same; those of a dynamic one stay brokers, or controllers.",
    check: (previous, next) => {
      if (!hasVoters(previous) || !hasVoters(next)) return [];
      const [before, after] = [previous.controllers.mode, next.controllers.mode];
      if (before !== after) {
        const path = "controllers.mode";
        const canMove = canChange(previous, next) && after === "dedicated";
        if (canMove && next.controllers.joining === true) return [];
        const remedy = canMove
          ? "set controllers.joining=true for this up, and take it out for the next one"
          : keep(path, before);
        const isBack = canChange(previous, next);
        const why = canMove
          ? "controllers that join the quorum before brokers leave it"
          : isBack
            ? NO_WAY_BACK
            : STATIC;
        return [{ path, found: insteadOf(after, before), expected: `${before}: ${why}`, remedy }];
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
      if (old === count || canChange(previous, next)) return [];
      const isCombined = !isDedicated(next);
      const voters = isCombined ? " brokers that are the voters" : "";
      const way = isCombined
        ? "; a stack that is to grow has controllers.mode=dedicated and controllers.replicas=3 from its first up on"
        : "";
      return [
        {
          path,
          found: insteadOf(count, old),
          expected: `${old}${voters}: ${STATIC}`,
          remedy: `${keep(path, old)}${way}`,
        },
      ];
    },
  },
  {
    ...CHANGE,
    id: "brokers-below-copies",
    severity: ERROR,
    summary: "Scale-down leaves at least as many brokers as the highest replication factor.",
    check: (previous, next) => {
      const [old, count] = [previous.kafka.replicas, next.kafka.replicas];
      const { what, factor } = mostCopies(previous, next);
      if (count >= old || count >= factor) return [];
      return [
        {
          path: "kafka.replicas",
          found: insteadOf(count, old),
          expected: `at least ${factor}, the replication factor of ${what}`,
          remedy: `${keep("kafka.replicas", Math.min(old, factor))}, or lower replicationFactor in an up before, with ${REPLICATION_CHANGED} allowed`,
        },
      ];
    },
  },
  {
    ...CHANGE,
    id: "ensemble-resized",
    severity: ERROR,
    summary: "A ZooKeeper ensemble only grows, by fewer nodes than a new majority: empty nodes alone must not elect.",
    check: (previous, next) => {
      if (!isZookeeper(previous) || !isZookeeper(next)) return [];
      const [old, count] = [previous.zookeeper.replicas, next.zookeeper.replicas];
      const path = "zookeeper.replicas";
      const found = insteadOf(count, old);
      if (count < old) {
        const why = "those that stay may lack what the others have agreed on";
        return [{ path, found, expected: `at least ${old}: ${why}`, remedy: keep(path, old) }];
      }
      if (count - old < majority(count)) return [];
      const step = old === 1 ? undefined : 2 * old - 1;
      const remedy =
        step === undefined
          ? `${keep(path, old)}; a single node is replaced by copying its data to the others`
          : `set ${path}=${step}`;
      return [{ path, found, expected: `fewer than ${majority(count)} new nodes, a majority of ${count}`, remedy }];
    },
  },
];
