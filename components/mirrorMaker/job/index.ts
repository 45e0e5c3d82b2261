/** Defines the agent commands behind the `dr` command, which move clients to another cluster. */

import type { Command } from "commander";
import { readConnectorFolder } from "../../connect/job/connectorFolder.ts";
import { type AgentCommandContext, defineCliCommand } from "../../shared/runtime/agentCommand.ts";
import { type ConfirmedEffectsOption, confirmedEffectsFlag } from "../../shared/runtime/confirmedEffects.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../shared/runtime/exit.ts";
import { parseDurationFlag, parsePositiveIntegerFlag } from "../../shared/runtime/flags.ts";
import type { FailoverContext } from "./failoverContext.ts";

interface FlowFlags {
  readonly connectors: string;
  readonly url: string;
  readonly here: string;
  readonly cluster?: string;
  readonly topics?: string;
  readonly sharedHost?: string | false;
  readonly ownHost?: string;
  readonly users?: string;
  readonly passwords?: string;
  readonly timeout: number;
}

const addFlowFlags = (command: Command) =>
  command
    .requiredOption("--connectors <folder>", "declared connectors of MirrorMaker, one JSON file each")
    .requiredOption("--url <url>", "REST API of the workers, such as http://kafka-mirror-maker:8083")
    .requiredOption("--here <alias>", "alias of the stack's own cluster")
    .option("--cluster <alias>", "the other cluster; default the only one")
    .option("--topics <patterns>", "only these replicated topics, separated by commas; default all")
    .option("--shared-host <host>", "DNS name that external clients follow from one cluster to the other; default none")
    .option("--no-shared-host", "skip the steps for the shared host")
    .option("--own-host <host>", "target of the shared host while clients use the stack's own cluster");

const addReportFlags = (command: Command): Command =>
  addFlowFlags(command)
    .option("--users <folder>", "list of the users whose passwords must be the same in both clusters; default none")
    .option("--passwords <folder>", "passwords of those users, one file for each login");

/** Runs `body` for each selected replication flow in turn. */
async function runForEachFlow(
  flags: FlowFlags,
  { connected, out }: AgentCommandContext,
  body: (failover: FailoverContext) => Promise<AgentExitCode>,
) {
  const { selectReplicationFlows, parseReplicationFlows } = await import("./flow.ts");
  const { withFailoverContext } = await import("./failoverContext.ts");
  const flows = selectReplicationFlows(parseReplicationFlows(readConnectorFolder(flags.connectors)), flags.cluster);
  return connected(async (localCluster) => {
    let worst: AgentExitCode = AGENT_EXIT_CODES.ok;
    for (const flow of flows) {
      if (flows.length > 1) out.line(`from ${flow.from} to ${flow.to}:`);
      const code = await withFailoverContext(flow, localCluster, flags, out, body);
      if (code !== AGENT_EXIT_CODES.ok) worst = code;
    }
    return worst;
  });
}

export const drStatusCommand = defineCliCommand<FlowFlags & { readonly note: boolean }>({
  name: "dr-status",
  description:
    "Show the replication lag of each topic; exit code 2 unless all are in sync and moved topics stay closed",
  flags: (command) =>
    addReportFlags(command).option(
      "--note",
      "for scheduled runs: save the source's end offsets, and succeed regardless of the lag",
      false,
    ),
  async run(flags, context) {
    const { reportMirrorStatus } = await import("./reports.ts");
    return runForEachFlow(flags, context, (failover) => reportMirrorStatus(failover, flags));
  },
});

export const drRehearseCommand = defineCliCommand<FlowFlags & { readonly records: number }>({
  name: "dr-rehearse",
  description: "Compare the last records of each partition with their copies; exit code 2 if they differ",
  flags: (command) =>
    addReportFlags(command).option(
      "--records <n>",
      "number of records to compare in each partition",
      parsePositiveIntegerFlag,
      10_000,
    ),
  async run(flags, context) {
    const { reportFailoverRehearsal } = await import("./reports.ts");
    return runForEachFlow(flags, context, (failover) => reportFailoverRehearsal(failover, flags));
  },
});

interface SwitchFlags extends FlowFlags, ConfirmedEffectsOption {
  readonly connectorsBack: string;
  readonly within: number;
  readonly undo: boolean;
  readonly sourceLost: boolean;
  readonly back: boolean;
  readonly yes: boolean;
}

export const drSwitchCommand = defineCliCommand<SwitchFlags>({
  name: "dr-switch",
  description: "Show the steps that move clients to the stack's own cluster or back, and take them with --yes",
  flags: (command) =>
    addFlowFlags(command)
      .requiredOption("--connectors-back <folder>", "connectors for the failback, one JSON file each")
      .option(
        "--within <duration>",
        "maximum time for which writes are blocked, after which clients stay where they are",
        parseDurationFlag,
        120_000,
      )
      .option("--undo", "return clients to the source cluster, if nobody has written to this cluster yet", false)
      .option("--source-lost", "fail over, and continue with the records that were replicated", false)
      .option("--back", "return clients and new records to the source cluster", false)
      .option("--yes", "take the steps", false)
      .addOption(confirmedEffectsFlag()),
  async run(flags, { connected, out }) {
    const { selectFailoverFlow, parseReplicationFlows, sourceConnectorName } = await import("./flow.ts");
    const { withFailoverContext } = await import("./failoverContext.ts");
    const { runFailover } = await import("./failover.ts");
    const { runSwitchover } = await import("./switch.ts");
    const { undoSwitchover } = await import("./undo.ts");
    const { runFailback } = await import("./failback.ts");
    const flow = selectFailoverFlow(
      parseReplicationFlows(readConnectorFolder(flags.connectors)),
      flags.here,
      flags.cluster,
    );
    return connected((localCluster) =>
      withFailoverContext(flow, localCluster, flags, out, async (failover) => {
        if (flags.undo) return undoSwitchover(failover, flags);
        if (flags.sourceLost) return runFailover(failover, flags);
        if (!flags.back) return runSwitchover(failover, flags);
        const name = sourceConnectorName(failover.flow.to, failover.flow.from);
        const connector = readConnectorFolder(flags.connectorsBack).find((candidate) => candidate.name === name);
        if (connector === undefined) throw new Error(`${flags.connectorsBack} has no ${name}.json`);
        return runFailback(failover, { ...flags, connector });
      }),
    );
  },
});
