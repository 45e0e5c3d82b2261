/** Command line of the roles by which clients change over to another cluster: `dr-status`, `dr-rehearse`, `dr-switch`. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "commander";
import { type Connector, parseConnector } from "../connect/config/connector.ts";
import { type RoleContext, time } from "../rollout/job.ts";
import { EXIT, type ExitCode } from "../shared/runtime/exit.ts";
import type { Common } from "../shared/runtime/options.ts";
import type { Scene } from "./dr/scene.ts";

interface Copy extends Common {
  readonly connectors: string;
  readonly url: string;
  readonly here: string;
  readonly cluster?: string;
  readonly topics?: string;
}
interface Change extends Copy {
  readonly connectorsBack: string;
  readonly within: number;
  readonly undo: boolean;
  readonly sourceLost: boolean;
  readonly back: boolean;
  readonly yes: boolean;
}

const MINUTE = 60_000;

export function addDrRoles(
  role: (name: string, timeout: number) => Command,
  { runAction, connected, positiveInteger }: Pick<RoleContext, "runAction" | "connected" | "positiveInteger">,
): void {
  const copy = (name: string) =>
    role(name, MINUTE)
      .requiredOption("--connectors <folder>", "declared connectors of MirrorMaker, one JSON file each")
      .requiredOption("--url <url>", "REST API of the workers, such as http://kafka-mirror-maker:8083")
      .requiredOption("--here <alias>", "what the stack's own cluster is called in copies")
      .option("--cluster <alias>", "the other cluster; default the only one");
  const withTopics = (command: Command) =>
    command.option("--topics <patterns>", "some of the copied topics, separated by commas; default all");

  /** Runs a body with the one copy that clients can change along. */
  const along = (options: Copy, body: (scene: Scene) => Promise<ExitCode>) =>
    runAction(options, async (out) => {
      const [{ changingFlow, flowsOf }, { inScene }] = await Promise.all([
        import("./dr/flow.ts"),
        import("./dr/scene.ts"),
      ]);
      const flow = changingFlow(flowsOf(readConnectors(options.connectors)), options.here, options.cluster);
      return connected(options, (own) => inScene(flow, own, options, out, body));
    });

  /** Runs a body with one copy after the other. */
  const each = (options: Copy, body: (scene: Scene) => Promise<ExitCode>) =>
    runAction(options, async (out) => {
      const [{ chosenFlows, flowsOf }, { inScene }] = await Promise.all([
        import("./dr/flow.ts"),
        import("./dr/scene.ts"),
      ]);
      const flows = chosenFlows(flowsOf(readConnectors(options.connectors)), options.cluster);
      return connected(options, async (own) => {
        let worst: ExitCode = EXIT.ok;
        for (const flow of flows) {
          if (flows.length > 1) out.line(`from ${flow.from} to ${flow.to}:`);
          const code = await inScene(flow, own, options, out, body);
          if (code !== EXIT.ok) worst = code;
        }
        return worst;
      });
    });

  withTopics(copy("dr-status"))
    .description("Say how far each copied topic is behind; exit code 2 unless all are whole")
    .option("--note", "for a schedule: note where the source ends, and succeed whatever is behind", false)
    .action((options: Copy & { note: boolean }) =>
      each(options, async (scene) => {
        const { tellStatus } = await import("./dr/tell.ts");
        return tellStatus(scene, options);
      }),
    );

  withTopics(copy("dr-rehearse"))
    .description("Compare the last records of each partition with their copies; exit code 2 where they differ")
    .option("--records <n>", "how many records of each partition", positiveInteger, 10_000)
    .action((options: Copy & { records: number }) =>
      each(options, async (scene) => {
        const { tellRehearsal } = await import("./dr/tell.ts");
        return tellRehearsal(scene, options);
      }),
    );

  withTopics(copy("dr-switch"))
    .description("Have clients change over to the stack's own cluster, or return: show how, and do it with --yes")
    .requiredOption("--connectors-back <folder>", "connectors by which they return, one JSON file each")
    .option("--within <duration>", "how long writers wait at most, before they go on where they were", time, 2 * MINUTE)
    .option("--undo", "let them go on at the other cluster, as long as nobody has written here", false)
    .option("--source-lost", "the other cluster is gone: go on with what is here", false)
    .option("--back", "return to the other cluster, with what was written here since", false)
    .option("--yes", "do it", false)
    .action((options: Change) =>
      along(options, async (scene) => {
        const [{ switchFromLost, switchOver, takeBack }, { sourceOf }] = await Promise.all([
          import("./dr/switch.ts"),
          import("./dr/flow.ts"),
        ]);
        if (options.undo) return takeBack(scene, options);
        if (options.sourceLost) return switchFromLost(scene, options);
        if (!options.back) return switchOver(scene, options);
        const { switchBack } = await import("./dr/back.ts");
        const name = sourceOf(scene.flow.to, scene.flow.from);
        const connector = readConnectors(options.connectorsBack).find((one) => one.name === name);
        if (connector === undefined) throw new Error(`${options.connectorsBack} has no ${name}.json`);
        return switchBack(scene, { ...options, connector });
      }),
    );
}

const readConnectors = (folder: string): Connector[] =>
  readdirSync(folder)
    .filter((file) => file.endsWith(".json"))
    .map((file) => parseConnector(file, readFileSync(join(folder, file), "utf8")));
