/** Where each voter of a dynamic quorum listens for the others, as the Job that makes it one is told. */
import { nodeListeners } from "../../../kafka/listeners.ts";
import { type QuorumInput, voters } from "../../../kafka/quorum.ts";
import { listenerSets, type SecurityInput } from "../../../kafka/security/modes.ts";

/** `<node id>=<listener>://<host>:<port>`, separated by commas; a voter has one entry for each listener. */
export function voterEndpoints(input: QuorumInput & SecurityInput): string {
  const listeners = nodeListeners("controller", listenerSets(input));
  return voters(input)
    .flatMap(({ id, host }) => listeners.map(({ name, port }) => `${id}=${name}://${host}:${port}`))
    .join(",");
}
