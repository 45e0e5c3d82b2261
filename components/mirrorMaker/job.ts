/** The roles behind `npm run dr`, by which clients change over to another cluster. */
import type { Command } from "commander";
import { readConnectors } from "../connect/job/connectorFolder.ts";
import { EXIT, type ExitCode } from "../shared/runtime/exit.ts";
import { duration, positiveInteger } from "../shared/runtime/flags.ts";
import { commandRole, type RoleContext } from "../shared/runtime/role.ts";
import type { Scene } from "./dr/scene.ts";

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

const flowFlags = (command: Command) =>
  command
    .requiredOption("--connectors <folder>", "declared connectors of MirrorMaker, one JSON file each")
    .requiredOption("--url <url>", "REST API of the workers, such as http://kafka-mirror-maker:8083")
    .requiredOption("--here <alias>", "what the stack's own cluster is called in copies")
    .option("--cluster <alias>", "the other cluster; default the only one")
    .option("--topics <patterns>", "some of the copied topics, separated by commas; default all")
    .option("--shared-host <host>", "DNS name by which clients outside move between the clusters; default none")
    .option("--no-shared-host", "clients don't move by that name")
    .option("--own-host <host>", "what that name leads to while clients are at the stack's own cluster");

/** Runs a body for one replication flow after the other. */
async function eachFlow(flags: FlowFlags, { connected, out }: RoleContext, body: (scene: Scene) => Promise<ExitCode>) {
  const { chosenFlows, flowsOf } = await import("./dr/flow.ts");
  const { inScene } = await import("./dr/scene.ts");
  const flows = chosenFlows(flowsOf(readConnectors(flags.connectors)), flags.cluster);
  return connected(async (own) => {
    let worst: ExitCode = EXIT.ok;
    for (const flow of flows) {
      if (flows.length > 1) out.line(`from ${flow.from} to ${flow.to}:`);
      const code = await inScene(flow, own, flags, out, body);
      if (code !== EXIT.ok) worst = code;
    }
    return worst;
  });
}

export const statusRole = commandRole<FlowFlags & { readonly note: boolean }>({
  name: "dr-status",
  description: "Say how far each copied topic is behind; exit code 2 unless all are in sync",
  flags: (command) =>
    flowFlags(command).option(
      "--note",
      "for a schedule: note where the source ends, and succeed whatever is behind",
      false,
    ),
  async run(flags, context) {
    const { tellStatus } = await import("./dr/tell.ts");
    return eachFlow(flags, context, (scene) => tellStatus(scene, flags));
  },
});

export const rehearseRole = commandRole<FlowFlags & { readonly records: number }>({
  name: "dr-rehearse",
  description: "Compare the last records of each partition with their copies; exit code 2 where they differ",
  flags: (command) =>
    flowFlags(command).option("--records <n>", "how many records of each partition", positiveInteger, 10_000),
  async run(flags, context) {
    const { tellRehearsal } = await import("./dr/tell.ts");
    return eachFlow(flags, context, (scene) => tellRehearsal(scene, flags));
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

export const switchRole = commandRole<SwitchFlags>({
  name: "dr-switch",
  description: "Have clients change over to the stack's own cluster, or return: show how, and do it with --yes",
  flags: (command) =>
    flowFlags(command)
      .requiredOption("--connectors-back <folder>", "connectors by which they return, one JSON file each")
      .option("--within <duration>", "how long writers wait at most, before they go on as before", duration, 120_000)
      .option("--undo", "let them go on at the other cluster, as long as nobody has written here", false)
      .option("--source-lost", "the other cluster is gone: go on with what is here", false)
      .option("--back", "return to the other cluster, with what was written here since", false)
      .option("--yes", "do it", false),
  async run(flags, { connected, out }) {
    const { changingFlow, flowsOf, sourceOf } = await import("./dr/flow.ts");
    const { inScene } = await import("./dr/scene.ts");
    const { switchFromLost, switchOver, takeBack } = await import("./dr/switch.ts");
    const { switchBack } = await import("./dr/back.ts");
    const flow = changingFlow(flowsOf(readConnectors(flags.connectors)), flags.here, flags.cluster);
    return connected((own) =>
      inScene(flow, own, flags, out, async (scene) => {
        if (flags.undo) return takeBack(scene, flags);
        if (flags.sourceLost) return switchFromLost(scene, flags);
        if (!flags.back) return switchOver(scene, flags);
        const name = sourceOf(scene.flow.to, scene.flow.from);
        const connector = readConnectors(flags.connectorsBack).find((one) => one.name === name);
        if (connector === undefined) throw new Error(`${flags.connectorsBack} has no ${name}.json`);
        return switchBack(scene, { ...flags, connector });
      }),
    );
  },
});
