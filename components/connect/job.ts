/** Command line of the role that brings connectors in line: `connectors`. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "commander";
import type { RoleContext } from "../rollout/job.ts";
import type { Common } from "../shared/runtime/options.ts";
import { parseConnector } from "./config/connector.ts";

export function addConnectorRole(
  role: (name: string, timeout: number) => Command,
  { runAction }: Pick<RoleContext, "runAction">,
): void {
  role("connectors", 600_000)
    .description("Create, update, pause and stop connectors so that the workers run those that are declared")
    .requiredOption("--connectors <folder>", "declared connectors, one JSON file each")
    .requiredOption("--url <url>", "REST API of the workers, such as http://kafka-mirror-maker:8083")
    .action((options: Common & { connectors: string; url: string }) =>
      runAction(options, async (out) => {
        const [{ reconcileConnectors }, { ConnectApi }] = await Promise.all([
          import("./job/connectors.ts"),
          import("./job/rest.ts"),
        ]);
        const files = readdirSync(options.connectors).filter((file) => file.endsWith(".json"));
        const declared = files.map((file) =>
          parseConnector(file, readFileSync(join(options.connectors, file), "utf8")),
        );
        return reconcileConnectors(new ConnectApi(options.url), declared, Date.now() + options.timeout, out);
      }),
    );
}
