/** Defines the agent commands behind the `dr` command, which move clients to another cluster. */
import type { Command } from "commander";
import { readConnectorFolder } from "../../connect/job/connectorFolder.ts";
import { type AgentCommandContext, defineCliCommand } from "../../shared/runtime/agentCommand.ts";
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
  readonly timeout: number;
}

const addFlowFlags = (command: Command) =>
  command
    .requiredOption("--connectors <folder>", "declared connectors of MirrorMaker, one JSON file each")
    .requiredOption("--url <url>", "REST API of the workers, such as http://kafka-mirror-maker:8083")
    .requiredOption("--here <alias>", "what the stack's own cluster is called in copies")
    .option("--cluster <alias>", "the other cluster; default the only one")
    .option("--topics <patterns>", "some of the copied topics, separated by commas; default all")
    .option("--shared-host <host>", "DNS name by which clients outside move between the clusters; default none")
    .option("--no-shared-host", "clients don't move by that name")
    .option("--own-host <host>", "what that name leads to while clients are at the stack's own cluster");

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
  description: "Say how far each copied topic is behind; exit code 2 unless all are in sync",
  flags: (command) =>
    addFlowFlags(command).option(
      "--note",
      "for a schedule: note where the source ends, and succeed whatever is behind",
      false,
    ),
  async run(flags, context) {
    const { reportMirrorStatus } = await import("./reports.ts");
    return runForEachFlow(flags, context, (failover) => reportMirrorStatus(failover, flags));
  },
});

export const drRehearseCommand = defineCliCommand<FlowFlags & { readonly records: number }>({
  name: "dr-rehearse",
  description: "Compare the last records of each partition with their copies; exit code 2 where they differ",
  flags: (command) =>
    addFlowFlags(command).option(
      "--records <n>",
      "how many records of each partition",
      parsePositiveIntegerFlag,
      10_000,
    ),
  async run(flags, context) {
    const { reportFailoverRehearsal } = await import("./reports.ts");
    return runForEachFlow(flags, context, (failover) => reportFailoverRehearsal(failover, flags));
  },
});

interface SwitchFlags extends FlowFlags {
  readonly connectorsBack: string;
  readonly within: number;
  readonly undo: boolean;
  readonly sourceLost: boolean;
  readonly back: boolean;
  readonly yes: boolean;
}

export const drSwitchCommand = defineCliCommand<SwitchFlags>({
  name: "dr-switch",
  description: "Have clients change over to the stack's own cluster, or return: show how, and do it with --yes",
  flags: (command) =>
    addFlowFlags(command)
      .requiredOption("--connectors-back <folder>", "connectors by which they return, one JSON file each")
      .option(
        "--within <duration>",
        "how long writers wait at most, before they go on as before",
        parseDurationFlag,
        120_000,
      )
      .option("--undo", "let them go on at the other cluster, as long as nobody has written here", false)
      .option("--source-lost", "the other cluster is gone: go on with what is here", false)
      .option("--back", "return to the other cluster, with what was written here since", false)
      .option("--yes", "do it", false),
  async run(flags, { connected, out }) {
    const { selectFailoverFlow, parseReplicationFlows, sourceConnectorName } = await import("./flow.ts");
    const { withFailoverContext } = await import("./failoverContext.ts");
    const { runFailover, runSwitchover, undoSwitchover } = await import("./switch.ts");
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
