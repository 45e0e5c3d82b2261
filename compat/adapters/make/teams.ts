/** Creates KafkaTeamRequests under the resource name that it has in a stack. */
import { KafkaTeamRequests } from "../../classes/teams.ts";
import type { LegacyComponentOutputs } from "../parts/types.ts";

export function make(context: ConstructorParameters<typeof KafkaTeamRequests>[1]): LegacyComponentOutputs {
  new KafkaTeamRequests("team-requests", context, context.options);
  return { outputs: {} };
}
