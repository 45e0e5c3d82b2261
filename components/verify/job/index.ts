/** The agent command that verifies a running cluster. */

import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";
import { AGENT_EXIT_CODES } from "../../shared/runtime/exit.ts";
import { parsePositiveIntegerFlag } from "../../shared/runtime/flags.ts";
import { parseInputFile, rethrowAsUsageError } from "../../shared/runtime/input.ts";
import { type HealthCheckExpectations, VERIFY_HEALTH_FLAG } from "../health.ts";
import { isUnenforcedPoliciesWarning, type PolicyProbeTarget } from "../policyProbe.ts";
import { parseVerifySpec } from "../spec.ts";
import { type BrokerZones, formatZoneReportLine } from "../zoneReport.ts";

export interface VerifyInput {
  /** The path of the file that describes the expected cluster (see components/verify/spec.ts). */
  readonly spec: string;
  /** The directory of the declared topics. If it is omitted, the topic check is skipped. */
  readonly topics?: string;
  /** A topic to write records to and read them back from. By default there is none. */
  readonly roundTrip?: string;
  /** The expected values for the `--health` checks. */
  readonly health?: HealthCheckExpectations;
  /** An endpoint that network policies close to this pod. The command warns if it gets through. */
  readonly closed?: PolicyProbeTarget;
  /**
   * The known zones of the brokers' Kubernetes nodes, with which `verify` asks for a zone report. This is not a
   * flag, because the agent of an earlier release rejects unknown flags but ignores unknown input.
   */
  readonly brokerZones?: BrokerZones;
  /** Shortens the wait for each response, if a node is known to be down. The default is one minute. */
  readonly requestTimeoutMs?: number;
  /**
   * Whether a node that is down or catching up is only a warning. The flags `--health` and `--round-trip` switch this
   * off, because commands add them to their copy of the deployment's pod.
   */
  readonly toleratesDownNodes?: boolean;
}

/** A broker's metadata may lag behind the controller for a moment. */
const DOWN_NODE_WAIT_MS = 3_000;

export const verifyCommand = defineJsonCommand<VerifyInput, { roundTrip?: string; records: number; health?: boolean }>({
  name: "verify",
  description: "Check the running cluster against the stack file, and print one line per check",
  // deploy/cluster/roundTrip.ts adds these flags to the pod of a running stack, whose agent may be from an earlier
  // release.
  flags: (command) =>
    command
      .option("--round-trip <topic>", "write the test records to this topic instead of the input's topic")
      .option("--records <n>", "how many records", parsePositiveIntegerFlag, 10)
      .option(VERIFY_HEALTH_FLAG, "also check disk space, the disk guard and internal topics"),
  async run({ topics: folder, ...input }, { connected, retry, out }, flags) {
    const { roundTrip: topic = input.roundTrip, records } = flags;
    const { VERIFY_CHECKS } = await import("./checks.ts");
    const { createHealthChecks } = await import("./healthChecks.ts");
    const { runVerifyChecks } = await import("./verify.ts");
    const { readTopicFolder } = await import("../../topics/job/topicFolder.ts");
    const { probeNetworkPolicies } = await import("./policyProbe.ts");
    const spec = parseInputFile(input.spec, parseVerifySpec);
    const topics = folder === undefined ? undefined : rethrowAsUsageError(() => readTopicFolder(folder));
    const roundTrip = topic === undefined ? undefined : { topic, records };
    const checks =
      flags.health && input.health ? [...VERIFY_CHECKS, ...createHealthChecks(input.health)] : VERIFY_CHECKS;
    // The probe runs beside the checks, because it mostly waits.
    const probe = input.closed && flags.roundTrip === undefined ? probeNetworkPolicies(input.closed) : undefined;
    const isDeployment = flags.health !== true && flags.roundTrip === undefined;
    const downNodeWaitMs = input.toleratesDownNodes && isDeployment ? DOWN_NODE_WAIT_MS : undefined;
    const exitCode = await connected(async (cluster, options) => {
      const context = { cluster, options, spec, topics, retry: retry(), downNodeWaitMs };
      const code = await runVerifyChecks(context, roundTrip, out, checks);
      if (input.brokerZones) {
        const { readReplicaZones } = await import("./replicaZones.ts");
        const outcome = await readReplicaZones(cluster, input.brokerZones).catch((error: unknown) => ({
          error: getErrorMessage(error),
        }));
        out.line(formatZoneReportLine(outcome));
      }
      return code;
    }, input.requestTimeoutMs);
    if (probe === undefined) return exitCode;
    const probeLine = await probe;
    out.line(probeLine);
    if (!input.closed?.mustBeClosed || !isUnenforcedPoliciesWarning(probeLine)) return exitCode;
    out.error("failed: in production, a listener without authentication needs network policies that are enforced");
    return AGENT_EXIT_CODES.failed;
  },
});
