/** Command line of the role that answers teams in their own namespaces: `requests`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "commander";
import { type RoleContext, time } from "../rollout/job.ts";
import { EXIT } from "../shared/runtime/exit.ts";
import type { Common } from "../shared/runtime/options.ts";
import { KEY_FILE, RULES_FILE, SERVING_PATHS, type ServedPlatform } from "./request/serving.ts";

interface Requests extends Common {
  readonly rules: string;
  readonly key: string;
  readonly clusterId?: string;
  readonly interval: number;
}

export function addRequestsRole(
  role: (name: string, timeout: number) => Command,
  { runAction, connected, env }: Pick<RoleContext, "runAction" | "connected" | "env">,
): void {
  role("requests", 60_000)
    .description(
      "Make the topics and users that teams ask for by ConfigMaps in their own namespaces, and answer there; runs until it is stopped",
    )
    .option("--rules <folder>", "what teams may ask for, as an up writes it", SERVING_PATHS.rules)
    .option("--key <folder>", "the key that teams' passwords follow from", SERVING_PATHS.key)
    .option("--cluster-id <id>", "id of the stack's own cluster; no other one is touched")
    .option("--interval <duration>", "time between two looks at the requests", time, 15_000)
    .action((options: Requests) =>
      runAction(options, async (out) => {
        const [{ serveTeams }, { teamObjects }, { ownApi }] = await Promise.all([
          import("./job/serve.ts"),
          import("./job/objects.ts"),
          import("../shared/runtime/apiServer.ts"),
        ]);
        const { clientConfig: file, clusterId, interval } = options;
        const platform = () => JSON.parse(readFileSync(join(options.rules, RULES_FILE), "utf8")) as ServedPlatform;
        const stop = new AbortController();
        process.once("SIGTERM", () => {
          stop.abort();
        });
        const say = (line: string): void => {
          out.line(`${new Date().toISOString()} ${line}`);
        };
        await serveTeams(
          {
            platform,
            clusterId,
            interval,
            say,
            key: () => readFileSync(join(options.key, KEY_FILE), "utf8"),
            objects: teamObjects(ownApi(env), platform().namespace),
          },
          () => (file === undefined ? "" : readFileSync(file, "utf8")),
          stop.signal,
          (body) => connected(options, body),
        );
        return EXIT.ok;
      }),
    );
}
