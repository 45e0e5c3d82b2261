/** The way from ZooKeeper to KRaft: what each phase of it needs. Which phase may follow which is a rule of changes. */

import { phaseFacts } from "../../../kafka/coordination.ts";
import { isDynamic, majority } from "../../../kafka/quorum.ts";
import { versionFacts } from "../../../kafka/versions.ts";
import { ERROR, type Rule, WARNING } from "../../rule.ts";
import type { Finding } from "../../shared/settings/problem.ts";
import { members } from "../../zookeeper/zookeeper.ts";
import { votingPods } from "../votingPods.ts";

/** Where voters can change, an empty one takes its place by itself. All may begin anew, as one alone does whose volume is lost. */
function dynamicVoters(pods: readonly string[], emptyVoters: readonly string[]): Finding[] {
  if (pods.length === 1 || emptyVoters.length < majority(pods.length)) return [];
  const isAll = emptyVoters.length === pods.length;
  return [
    {
      path: "coordination.emptyVoters",
      found: emptyVoters.join(", "),
      expected: isAll
        ? "none, as long as one volume is left: the first of them begins without any topic"
        : "none: a voter without its volume copies the metadata from the others",
      remedy: isAll
        ? "where all volumes are lost, allow this rule with that as its reason"
        : "take it out; where all volumes are lost, name all voters",
    },
  ];
}

export const COORDINATION_RULES: readonly Rule[] = [
  {
    id: "dynamic-quorum-release",
    severity: ERROR,
    overridable: false,
    summary: "A dynamic quorum needs KRaft and Kafka 4.1 or newer.",
    check: (settings) => {
      const { coordination, kafka } = settings;
      const facts = versionFacts(kafka.version);
      const kind = coordination.quorum ?? "static";
      if (kind === "static" || facts === undefined) return [];
      if (coordination.mode === "kraft" && facts.dynamicQuorum) return [];
      return [
        {
          path: "coordination.quorum",
          found: `${kind}, with Kafka ${kafka.version} on ${coordination.mode === "kraft" ? "KRaft" : "ZooKeeper"}`,
          expected: "KRaft and Kafka 4.1 or newer",
          remedy: "take coordination.quorum out",
        },
      ];
    },
  },
  {
    id: "empty-voter-unknown",
    severity: ERROR,
    overridable: false,
    summary: "coordination.emptyVoters names pods that are voters.",
    check: (settings) => {
      const pods = votingPods(settings);
      return settings.coordination.emptyVoters
        .filter((pod) => !pods.includes(pod))
        .map((pod) => ({
          path: "coordination.emptyVoters",
          found: pod,
          expected: `some of ${pods.join(", ")}`,
          remedy: "name the pod whose volume is lost, or leave it out",
        }));
    },
  },
  {
    id: "empty-voters-allowed",
    severity: WARNING,
    overridable: true,
    summary:
      "coordination.emptyVoters is removed afterwards: a majority of empty voters could elect an empty metadata log.",
    check: ({ coordination: { emptyVoters } }) =>
      emptyVoters.length === 0
        ? []
        : [
            {
              path: "coordination.emptyVoters",
              found: emptyVoters.join(", "),
              expected: "none, once these are Ready again",
              remedy: "take coordination.emptyVoters out with the next up",
            },
          ],
  },
  {
    id: "empty-voters-elect",
    severity: ERROR,
    overridable: true,
    summary:
      "Only a minority of voters may start with empty volumes: a majority could elect an empty metadata log and lose every topic.",
    check: (settings) => {
      const { emptyVoters } = settings.coordination;
      if (isDynamic(settings)) return dynamicVoters(votingPods(settings), emptyVoters);
      const ensemble = phaseFacts(settings.coordination).ensemble ? members(settings).map(({ pod }) => pod) : [];
      const controllers = votingPods(settings).filter((pod) => !ensemble.includes(pod));
      return [ensemble, controllers].flatMap((pods) => {
        const named = emptyVoters.filter((pod) => pods.includes(pod));
        const most = majority(pods.length) - 1;
        // An ensemble that has lost everything may begin anew, as a whole.
        const isAnew = pods === ensemble && named.length === pods.length;
        if (most === 0 || named.length <= most || isAnew) return [];
        return [
          {
            path: "coordination.emptyVoters",
            found: named.join(", "),
            expected: `at most ${most} of ${pods.length}`,
            remedy: `name ${most} and run an up; the next one once that is Ready, as docs/runbooks/volumes.md says`,
          },
        ];
      });
    },
  },
  {
    id: "phase-without-zookeeper",
    severity: ERROR,
    overridable: false,
    summary: "coordination.phase only applies on ZooKeeper; a stack on KRaft has nothing to migrate.",
    check: ({ coordination: { mode, phase } }) =>
      mode === "zookeeper" || phase === "kraft"
        ? []
        : [
            {
              path: "coordination.phase",
              found: `${phase} with coordination.mode kraft`,
              expected: "nothing, or kraft",
              remedy: "take coordination.phase out, or set coordination.mode=zookeeper where ZooKeeper still runs",
            },
          ],
  },
  {
    id: "migration-needs-dedicated",
    severity: ERROR,
    overridable: false,
    summary: "A migration from ZooKeeper needs dedicated controllers: Kafka can't migrate to combined nodes.",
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
