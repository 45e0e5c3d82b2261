/** The role that serves the requests of teams in their own namespaces. */
import { EXIT } from "../shared/runtime/exit.ts";
import { readText } from "../shared/runtime/input.ts";
import { orderedRole } from "../shared/runtime/role.ts";
import type { ServedPlatform } from "./request/serving.ts";

export interface RequestsOrder {
  /** File that says what teams may ask for. */
  readonly rules: string;
  /** File with the key that teams' passwords are derived from. */
  readonly key: string;
  /** Milliseconds between two reads of the requests. */
  readonly interval: number;
}

export const requestsRole = orderedRole<RequestsOrder>({
  name: "requests",
  description: "Create the topics and users that teams ask for by ConfigMaps, and answer there; runs until stopped",
  async run({ rules, key, interval }, { env, clusterId, login, stopped, connected, out }) {
    const { serveTeams } = await import("./job/serve.ts");
    const { teamObjects } = await import("./job/objects.ts");
    const { ownApi } = await import("../shared/runtime/apiServer.ts");
    const platform = () => JSON.parse(readText(rules)) as ServedPlatform;
    const objects = teamObjects(ownApi(env), platform().namespace);
    const say = (line: string): void => {
      out.line(`${new Date().toISOString()} ${line}`);
    };
    const options = { platform, clusterId, interval, say, objects, key: () => readText(key) };
    await serveTeams(options, login, stopped(), connected);
    return EXIT.ok;
  },
});
