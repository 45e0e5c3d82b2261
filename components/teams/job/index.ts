/** Defines the agent command that serves the requests that teams submit in their own namespaces. */

import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";
import { AGENT_EXIT_CODES } from "../../shared/runtime/exit.ts";
import { readTextFile } from "../../shared/runtime/input.ts";
import type { RequestServerConfig } from "../request/serving.ts";

export interface TeamRequestsInput {
  /** The path of the file that specifies what teams may request. */
  readonly rules: string;
  /** The path of the file with the key from which the teams' passwords are derived. */
  readonly key: string;
  /** The time between two rounds that read all requests, in milliseconds. Watches report changes in between. */
  readonly interval: number;
}

export const teamRequestsCommand = defineJsonCommand<TeamRequestsInput>({
  name: "requests",
  description:
    "Create the topics and users that teams request in ConfigMaps, and report the results; runs until stopped",
  async run({ rules, key, interval }, { env, clusterId, login, stopped, connected, out }) {
    const { serveTeamRequests } = await import("./serve.ts");
    const { createTeamObjectsClient } = await import("./objects.ts");
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    const platform = () => JSON.parse(readTextFile(rules)) as RequestServerConfig;
    const objects = createTeamObjectsClient(createInClusterApiClient(env), platform().namespace);
    const say = (line: string): void => {
      out.line(`${new Date().toISOString()} ${line}`);
    };
    const options = { platform, clusterId, interval, say, objects, key: () => readTextFile(key) };
    await serveTeamRequests(options, login, stopped(), connected);
    return AGENT_EXIT_CODES.ok;
  },
});
