/** Command line of the role that tells Prometheus about consumer groups and topics: `export`. */
import { readFileSync } from "node:fs";
import type { Command } from "commander";
import { type RoleContext, time } from "../rollout/job.ts";
import { EXIT } from "../shared/runtime/exit.ts";
import type { Common } from "../shared/runtime/options.ts";
import { EXPORTER } from "./exporter/endpoint.ts";

interface Export extends Common {
  readonly port: number;
  readonly interval: number;
  readonly excludeGroup: readonly string[];
  readonly provenRestores?: string;
  readonly catalogues?: string;
}

export function addExportRole(
  role: (name: string, timeout: number) => Command,
  { runAction, connected, positiveInteger }: Pick<RoleContext, "runAction" | "connected" | "positiveInteger">,
): void {
  role("export", 120_000)
    .description(
      "Tell Prometheus how far consumer groups are behind and how large topics are; runs until it is stopped, and tells what it saw last for --timeout while the cluster does not answer",
    )
    .option("--port <n>", "port to listen on", positiveInteger, EXPORTER.port)
    .option("--interval <duration>", "time between two looks at the cluster", time, 15_000)
    .option("--exclude-group <patterns...>", "consumer groups to leave out, as regular expressions of whole names", [])
    .option("--proven-restores <folder>", "one file a topic: when a drill last restored records of it")
    .option("--catalogues <folder>", "what teams say of their topics, for /topics: a file a team")
    .action((options: Export) =>
      runAction(options, async (out) => {
        const { serve } = await import("./exporter/serve.ts");
        const { clientConfig: file } = options;
        const stop = new AbortController();
        process.once("SIGTERM", () => {
          stop.abort();
        });
        const login = () => (file === undefined ? "" : readFileSync(file, "utf8"));
        await serve({ ...options, login, stopped: stop.signal }, (body) => connected(options, body), out);
        return EXIT.ok;
      }),
    );
}
