/** Finds the clients that are connected to a listener that a plan closes. */
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import { describeApiError } from "../../stacks/apiServer/retry.ts";
import { readBrokerConnections } from "../cluster/connections.ts";
import { explainForbidden } from "../cluster/direct/permissions.ts";
import type { RiskyChange } from "./changes.ts";
import { asSentence, brokerTimeoutMs, formatCount, type LookupContext, type LookupResult } from "./lookup.ts";
import type { AffectedClient } from "./result.ts";

export async function lookUpListenerClients(
  changes: readonly RiskyChange[],
  { stack, ownerOf, timeoutMs }: LookupContext,
): Promise<LookupResult> {
  const perRequest = brokerTimeoutMs(timeoutMs);
  const kubernetes = createKubernetesClient(stack.access, { timeoutMs: perRequest, retryMs: 0 });
  const namespace = stack.settings.namespace.name;
  const { peers, brokers, errors } = await readBrokerConnections(kubernetes, namespace, perRequest / 1000).catch(
    explainForbidden("list pods", namespace),
  );
  const problems = [...new Set(errors.map(describeApiError))];
  if (brokers === 0) throw new Error(`No broker could be asked: ${problems[0] ?? "none is running"}`);
  const clientsOf = ({ subject }: RiskyChange): AffectedClient[] =>
    peers
      .filter(({ port }) => String(port) === subject)
      .map(({ from, count }) => ({
        kind: "client",
        name: from,
        effect: formatCount(count, "open connection"),
        ...ownerOf({ pod: from }),
      }));
  const isComplete = problems.length === 0;
  return {
    found: new Map(changes.map((change) => [change, { clients: clientsOf(change), isComplete }])),
    notes: [
      ...problems.map((problem) => asSentence(`The connections of some brokers are missing: ${problem}`)),
      "Connections were read once. A client that is not connected now, such as a nightly job, cannot be seen.",
    ],
  };
}
