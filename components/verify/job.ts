/** The role that checks a running cluster. */
import { positiveInteger } from "../shared/runtime/flags.ts";
import { parseFile, readable } from "../shared/runtime/input.ts";
import { orderedRole } from "../shared/runtime/role.ts";
import { HEALTH_FLAG, type HealthExpectations } from "./health.ts";
import { parseVerifySpec } from "./spec.ts";

export interface VerifyOrder {
  /** File that says what to expect, see spec.ts. */
  readonly spec: string;
  /** Folder of the declared topics. Default: their check is skipped. */
  readonly topics?: string;
  /** Topic that records are written to and read back from. Default none. */
  readonly roundTrip?: string;
  /** What the checks of `--health` expect. */
  readonly health?: HealthExpectations;
}

export const verifyRole = orderedRole<VerifyOrder, { roundTrip?: string; records: number; health?: boolean }>({
  name: "verify",
  description: "Check the running cluster against what is declared, one line a check",
  // deploy/cluster/roundTrip.ts adds these to the pod of a running stack, whose agent may be of an earlier release.
  flags: (command) =>
    command
      .option("--round-trip <topic>", "write records to this topic, not to that of the order, and read them back")
      .option("--records <n>", "how many records", positiveInteger, 10)
      .option(HEALTH_FLAG, "also check disk space, the disk guard and internal topics"),
  async run({ topics: folder, ...order }, { connected, retry, out }, flags) {
    const { roundTrip: topic = order.roundTrip, records } = flags;
    const { CHECKS } = await import("./job/checks.ts");
    const { healthChecks } = await import("./job/healthChecks.ts");
    const { verify } = await import("./job/verify.ts");
    const { readTopicFolder } = await import("../topics/job/topicFolder.ts");
    const spec = parseFile(order.spec, parseVerifySpec);
    const topics = folder === undefined ? undefined : readable(() => readTopicFolder(folder));
    const roundTrip = topic === undefined ? undefined : { topic, records };
    const checks = flags.health && order.health ? [...CHECKS, ...healthChecks(order.health)] : CHECKS;
    return connected((cluster, options) =>
      verify({ cluster, options, spec, topics, retry: retry() }, roundTrip, out, checks),
    );
  },
});
