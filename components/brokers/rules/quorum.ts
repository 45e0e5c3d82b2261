/** Rules for the number of brokers and voters, and for where the voters run. */

import { countBrokers, hasPools } from "../../../kafka/brokers/ids.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  coordinationNodeSets,
  listNonAbsentTopics,
  PRODUCTION_ONLY_ERROR,
  PRODUCTION_ONLY_WARNING,
  quorumNodeSet,
  type SettingsRule,
} from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { addBrokersRemedy } from "./poolAdvice.ts";
import { MAX_BROKERS, SIZE_LIMIT_RULES } from "./sizeLimits.ts";

const PATHS = { brokers: "kafka.replicas", controllers: "controllers.replicas", zookeeper: "zookeeper.replicas" };

/** Returns the size of every quorum. During the migration, both ZooKeeper and KRaft have one. */
function quorums(settings: Settings): { path: string; count: number }[] {
  const others = coordinationNodeSets(settings);
  if (others.length === 0) return [{ path: PATHS.brokers, count: countBrokers(settings) }];
  return others.map((kind) => ({ path: PATHS[kind], count: settings[kind].replicas }));
}

/** Beyond this a broker's recovery and failover take minutes (operators' rule of thumb, also AWS MSK's upper sizes). */
const PARTITIONS_PER_BROKER = 4000;

export const QUORUM_RULES: readonly SettingsRule[] = [
  {
    id: "even-quorum",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "A quorum must have an odd number of voters, because an even number adds no fault tolerance. For example, three and four voters both tolerate one failure.",
    check: (settings) =>
      quorums(settings).flatMap(({ path, count }) => {
        if (count % 2 === 1) return [];
        const combined = path === PATHS.brokers;
        const remedy = `set ${path}=${count + 1}${combined ? ", or controllers.mode=dedicated to run the controllers separately" : ""}`;
        return [{ path, found: `${count} voters`, expected: "an odd number", remedy }];
      }),
  },
  {
    id: "quorum-too-large",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A quorum should have at most seven voters (five with combined nodes), because more voters slow down every metadata change without adding safety.",
    check: (settings) =>
      quorums(settings).flatMap(({ path, count }) => {
        const combined = path === PATHS.brokers;
        const maxVoters = combined ? 5 : 7;
        if (count <= maxVoters) return [];
        const remedy = combined ? "set controllers.mode=dedicated" : `set ${path}=5`;
        return [{ path, found: `${count} voters`, expected: `at most ${maxVoters}`, remedy }];
      }),
  },
  {
    id: "prod-single-voter",
    severity: PRODUCTION_ONLY_ERROR,
    overridable: true,
    summary:
      "In production, there must be at least three controllers or ZooKeeper servers. With fewer, a single failure would stop the cluster.",
    check: (settings) =>
      quorums(settings)
        // Skip combined nodes, because another rule already requires three brokers.
        .filter(({ path, count }) => count <= 2 && path !== PATHS.brokers)
        .map(({ path, count }) => ({ path, found: String(count), expected: "3 or 5", remedy: `set ${path}=3` })),
  },
  {
    id: "prod-under-three-brokers",
    severity: PRODUCTION_ONLY_ERROR,
    overridable: true,
    summary:
      "In production, there must be at least three brokers. With fewer, a rolling restart or a failure either stops writes or puts data at risk.",
    check: (settings) => {
      const count = countBrokers(settings);
      if (count >= 3) return [];
      const subject = hasPools(settings)
        ? { path: "kafka.pools", found: `${pluralize(count, "broker")} in total` }
        : { path: PATHS.brokers, found: String(count) };
      return [{ ...subject, expected: "at least 3", remedy: addBrokersRemedy(settings, 3) }];
    },
  },
  {
    id: "prod-combined-controllers",
    severity: PRODUCTION_ONLY_WARNING,
    overridable: true,
    summary: "In production, controllers should be dedicated, so that a busy broker cannot delay elections.",
    check: (settings) =>
      quorumNodeSet(settings) !== "brokers"
        ? []
        : [
            {
              path: "controllers.mode",
              found: "combined",
              expected: "dedicated",
              remedy: `set controllers.mode=dedicated; for a running stack, run \`${commandLine("migrate <stack> controllers")}\``,
            },
          ],
  },
  ...SIZE_LIMIT_RULES,
  {
    id: "partitions-per-broker",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "A broker should hold at most 4,000 partition replicas. With more, recovery and failover take minutes.",
    check: (settings) => {
      const total = listNonAbsentTopics(settings).reduce((sum, t) => sum + t.partitions * t.replicationFactor, 0);
      const brokers = countBrokers(settings);
      const perBroker = Math.ceil(total / brokers);
      if (perBroker <= PARTITIONS_PER_BROKER) return [];
      const enough = Math.ceil(total / PARTITIONS_PER_BROKER);
      return [
        {
          path: "topics.items",
          found: `${perBroker} replicas per broker (${total} across ${brokers} brokers)`,
          expected: `at most ${PARTITIONS_PER_BROKER}`,
          remedy:
            enough <= MAX_BROKERS
              ? `${addBrokersRemedy(settings, enough)}, or use fewer partitions`
              : "use fewer partitions, or split the topics over several clusters",
        },
      ];
    },
  },
];
