/**
 * Rules for the quorum and for the requirements of each migration phase. The order of the phases is checked by the
 * rules for changes.
 */

import { migrationPhaseLayout } from "../../../kafka/coordination.ts";
import { isDynamicQuorum, majoritySize } from "../../../kafka/quorum.ts";
import { findKafkaVersionInfo } from "../../../kafka/versions.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../../rule.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";
import { zookeeperMembers } from "../../zookeeper/zookeeper.ts";
import { voterPodNames } from "../votingPods.ts";

/**
 * In a dynamic quorum, an empty voter rejoins automatically. All voters may start over together, as a single voter does
 * after losing its volume.
 */
function dynamicQuorumFindings(pods: readonly string[], emptyVoters: readonly string[]): RuleFinding[] {
  if (pods.length === 1 || emptyVoters.length < majoritySize(pods.length)) return [];
  const isAll = emptyVoters.length === pods.length;
  return [
    {
      path: "coordination.emptyVoters",
      found: emptyVoters.join(", "),
      expected: isAll
        ? "none if any volume is left, because the first empty voter would start without any topics"
        : "none, because a voter that lost its volume copies the metadata from the other voters",
      remedy: isAll
        ? "if all volumes are lost, allow this rule and give that as the reason"
        : "remove it; if all volumes are lost, list all voters",
    },
  ];
}

export const COORDINATION_RULES: readonly SettingsRule[] = [
  {
    id: "dynamic-quorum-release",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "To use a dynamic quorum, the stack must run Kafka 4.1 or newer in KRaft mode.",
    check: (settings) => {
      const { coordination, kafka } = settings;
      const facts = findKafkaVersionInfo(kafka.version);
      const kind = coordination.quorum ?? "static";
      if (kind === "static" || facts === undefined) return [];
      if (coordination.mode === "kraft" && facts.dynamicQuorum) return [];
      return [
        {
          path: "coordination.quorum",
          found: `${kind}, with Kafka ${kafka.version} on ${coordination.mode === "kraft" ? "KRaft" : "ZooKeeper"}`,
          expected: "KRaft and Kafka 4.1 or newer",
          remedy: "remove coordination.quorum",
        },
      ];
    },
  },
  {
    id: "empty-voter-unknown",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "`coordination.emptyVoters` must list only pods that are voters in the metadata quorum.",
    check: (settings) => {
      const pods = voterPodNames(settings);
      return settings.coordination.emptyVoters
        .filter((pod) => !pods.includes(pod))
        .map((pod) => ({
          path: "coordination.emptyVoters",
          found: pod,
          expected: `one or more of ${pods.join(", ")}`,
          remedy: "list the pod that lost its volume, or remove the entry",
        }));
    },
  },
  {
    id: "empty-voters-allowed",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "You should remove `coordination.emptyVoters` after the recovery, because a majority of voters with empty volumes could elect a leader that has no metadata.",
    check: ({ coordination: { emptyVoters } }) =>
      emptyVoters.length === 0
        ? []
        : [
            {
              path: "coordination.emptyVoters",
              found: emptyVoters.join(", "),
              expected: "none, once these pods are Ready again",
              remedy: "remove coordination.emptyVoters in the next deployment",
            },
          ],
  },
  {
    id: "empty-voters-elect",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "`coordination.emptyVoters` must list only a minority of the voters. A majority with empty volumes could elect a leader that has no metadata, and every topic would be lost.",
    check: (settings) => {
      const { emptyVoters } = settings.coordination;
      if (isDynamicQuorum(settings)) return dynamicQuorumFindings(voterPodNames(settings), emptyVoters);
      const ensemble = migrationPhaseLayout(settings.coordination).ensemble
        ? zookeeperMembers(settings).map(({ pod }) => pod)
        : [];
      const controllers = voterPodNames(settings).filter((pod) => !ensemble.includes(pod));
      return [ensemble, controllers].flatMap((pods) => {
        const named = emptyVoters.filter((pod) => pods.includes(pod));
        const maxEmpty = majoritySize(pods.length) - 1;
        // An ensemble that has lost all of its volumes may start over as a whole.
        const isFullReset = pods === ensemble && named.length === pods.length;
        if (maxEmpty === 0 || named.length <= maxEmpty || isFullReset) return [];
        return [
          {
            path: "coordination.emptyVoters",
            found: named.join(", "),
            expected: `at most ${maxEmpty} of ${pods.length}`,
            remedy: `list only ${maxEmpty} and deploy, then continue with the next pod when it is Ready; see docs/runbooks/volumes.md`,
          },
        ];
      });
    },
  },
  {
    id: "phase-without-zookeeper",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "`coordination.phase` must not be set unless the stack uses ZooKeeper, because a stack on KRaft has nothing to migrate.",
    check: ({ coordination: { mode, phase } }) =>
      mode === "zookeeper" || phase === "kraft"
        ? []
        : [
            {
              path: "coordination.phase",
              found: `${phase} with coordination.mode kraft`,
              expected: "nothing, or kraft",
              remedy: "remove coordination.phase, or set coordination.mode=zookeeper if ZooKeeper is still running",
            },
          ],
  },
  {
    id: "migration-needs-dedicated",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A migration from ZooKeeper must use dedicated controllers, because Kafka cannot migrate to combined nodes.",
    check: ({ coordination: { mode, phase }, controllers }) =>
      mode === "kraft" || phase === "zookeeper" || controllers.mode === "dedicated"
        ? []
        : [
            {
              path: "controllers.mode",
              found: `${controllers.mode} in phase ${phase}`,
              expected: "dedicated",
              remedy: "set controllers.mode=dedicated, and keep it after the migration",
            },
          ],
  },
];
