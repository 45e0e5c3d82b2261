/** Formats the voter endpoints of a dynamic quorum for the Job that adds voters. */
import { nodeListeners } from "../../../kafka/listeners.ts";
import { listQuorumVoters, type QuorumSettingsView } from "../../../kafka/quorum.ts";
import { buildListenerSets, type SecuritySettingsView } from "../../../kafka/security/modes.ts";

/** Returns comma-separated `<node id>=<listener>://<host>:<port>` entries, one for each listener of each voter. */
export function formatVoterEndpoints(input: QuorumSettingsView & SecuritySettingsView): string {
  const listeners = nodeListeners("controller", buildListenerSets(input));
  return listQuorumVoters(input)
    .flatMap(({ id, host }) => listeners.map(({ name, port }) => `${id}=${name}://${host}:${port}`))
    .join(",");
}
