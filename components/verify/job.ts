/** The role that checks a running cluster. */
import { positiveInteger } from "../shared/runtime/flags.ts";
import { parseFile, readable } from "../shared/runtime/input.ts";
import { orderedRole } from "../shared/runtime/role.ts";
import { parseVerifySpec } from "./spec.ts";

export interface VerifyOrder {
  /** File that says what to expect, see spec.ts. */
  readonly spec: string;
  /** Folder of the declared topics. Default: their check is skipped. */
  readonly topics?: string;
  /** Topic that records are written to and read back from. Default none. */
  readonly roundTrip?: string;
}

export const verifyRole = orderedRole<VerifyOrder, { roundTrip?: string; records: number }>({
  name: "verify",
  description: "Check the running cluster against what is declared, one line a check",
  // deploy/cluster/roundTrip.ts adds these to the pod of a running stack, whose agent may be of an earlier release.
  flags: (command) =>
    command
      .option("--round-trip <topic>", "write records to this topic, not to that of the order, and read them back")
      .option("--records <n>", "how many records", positiveInteger, 10),
  async run({ topics: folder, ...order }, { connected, retry, out }, { roundTrip: topic = order.roundTrip, records }) {
    const { verify } = await import("./job/verify.ts");
    const { readTopicFolder } = await import("../topics/job/topicFolder.ts");
    const spec = parseFile(order.spec, parseVerifySpec);
    const topics = folder === undefined ? undefined : readable(() => readTopicFolder(folder));
    const roundTrip = topic === undefined ? undefined : { topic, records };
    return connected((cluster, options) => verify({ cluster, options, spec, topics, retry: retry() }, roundTrip, out));
  },
});
