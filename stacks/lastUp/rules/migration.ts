/** Where cluster metadata lives, and the steps from one place to the next. */

import type { Settings } from "../../../components/settings.ts";
import { formatPath, valueAt } from "../../../components/shared/settings/path.ts";
import type { Finding } from "../../../components/shared/settings/problem.ts";
import { type Phase, STEPS, type Stage, stageOf, stageSetting } from "../../../kafka/coordination.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { CHANGE, type ChangeRule, changed, ERROR, type Fixed, insteadOf, keep, written } from "./rule.ts";

const stage = (settings: Pick<AppliedSettings | Settings, "coordination">): Stage => {
  const phase = valueAt(settings, ["coordination", "phase"]) as Phase | undefined;
  return stageOf({ mode: settings.coordination.mode, ...(phase === undefined ? {} : { phase }) });
};

const underWay = (at: Stage): boolean => at !== "zookeeper" && at !== "done";

/** Whether either of the two is on the way from ZooKeeper to KRaft. */
export const isMigrating = (previous: AppliedSettings, next: Settings): boolean =>
  underWay(stage(previous)) || underWay(stage(next));

const ALONE = "the way from ZooKeeper to KRaft goes through its phases with the same nodes and the same release";
const still = (...path: string[]): Fixed => ({
  path,
  why: ALONE,
  remedy: `keep it until coordination.mode=kraft is applied`,
});

/** Controllers are formatted for the protocol that brokers speak, and take no broker with another one. */
function otherProtocol(previous: AppliedSettings, next: Settings): Finding[] {
  const { path: key, why, remedy } = still("kafka", "config", "inter.broker.protocol.version");
  const [before, after] = [previous, next].map(({ kafka }) => kafka.config["inter.broker.protocol.version"] ?? null);
  if (before === after) return [];
  const found = insteadOf(after, before);
  return [{ path: formatPath(key), found, expected: `${written(before)}: ${why}`, remedy }];
}

export const MIGRATION_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE,
    id: "coordination-jump",
    severity: ERROR,
    summary:
      "Metadata moves from ZooKeeper to KRaft a phase at a time: a jump would start an empty cluster on full disks.",
    check: (previous, next) => {
      const [from, to] = [stage(previous), stage(next)];
      const { forward, back } = STEPS[from];
      // The step after it may have gone too far for the way back from here, and not to its end.
      const further: Stage | undefined = from === "controllers" ? "rollback" : undefined;
      const steps = [forward, back, further].filter((step) => step !== undefined);
      if (from === to || steps.includes(to)) return [];
      const path = previous.coordination.mode === next.coordination.mode ? "coordination.phase" : "coordination.mode";
      return [
        {
          path,
          found: `${stageSetting(to)}, applied is ${stageSetting(from)}`,
          expected: [from, ...steps].map(stageSetting).join(" or "),
          remedy:
            from === "done"
              ? keep("coordination.mode", "kraft")
              : `${next.coordination.mode === "kraft" ? "keep coordination.mode=zookeeper, and " : ""}set ${stageSetting(forward ?? from)}`,
        },
      ];
    },
  },
  {
    ...CHANGE,
    id: "migration-not-alone",
    severity: ERROR,
    summary: "During a migration from ZooKeeper to KRaft brokers, voters and release don't change.",
    check: (previous, next) =>
      isMigrating(previous, next)
        ? [
            ...changed(previous, next, [
              still("kafka", "version"),
              still("kafka", "replicas"),
              still("zookeeper", "replicas"),
              still("zookeeper", "chroot"),
            ]),
            ...otherProtocol(previous, next),
          ]
        : [],
  },
];
