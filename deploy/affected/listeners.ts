/** Finds the clients that are connected to a listener that a plan closes or changes. */
import { isIP } from "node:net";
import { ApiException } from "@kubernetes/client-node";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import { describeApiError } from "../../stacks/apiServer/retry.ts";
import { readBrokerConnections } from "../cluster/connections.ts";
import { MissingPermissionError } from "../cluster/direct/errors.ts";
import { explainForbidden } from "../cluster/direct/permissions.ts";
import type { RiskyChange } from "./changes.ts";
import { asSentence, brokerTimeoutMs, formatCount, type LookupContext, type LookupResult } from "./lookup.ts";
import type { AffectedClient } from "./result.ts";

const ADDRESS_NOTE =
  "An IP address in this list belongs to an external client, a proxy, a port-forward, or a pod that you may not list.";

/** @param client a pod as `namespace/pod`, or an IP address */
const isUnaffected = (change: RiskyChange, client: string): boolean =>
  change.kind === "listener" && (change.unaffectedNamespaces ?? []).some((name) => client.startsWith(`${name}/`));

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
  if (errors.some((error) => error instanceof ApiException && error.code === 403))
    throw new MissingPermissionError("get and create pods/exec", namespace);
  const problems = [...new Set(errors.map(describeApiError))];
  if (brokers === 0) throw new Error(`No broker could be queried: ${problems[0] ?? "none is running"}`);
  const clientsOf = (change: RiskyChange): AffectedClient[] =>
    peers
      .filter(({ port, from }) => String(port) === change.subject && !isUnaffected(change, from))
      .map(({ from, count }) => ({
        kind: "client",
        name: from,
        effect: formatCount(count, "open connection"),
        ...ownerOf({ pod: from }),
      }));
  const isComplete = problems.length === 0;
  const found = new Map(changes.map((change) => [change, { clients: clientsOf(change), isComplete }]));
  const hasAddresses = [...found.values()].some(({ clients }) => clients.some(({ name }) => isIP(name) !== 0));
  return {
    found,
    notes: [
      ...problems.map((problem) => asSentence(`The connections of some brokers are missing: ${problem}`)),
      ...(hasAddresses ? [ADDRESS_NOTE] : []),
      "Clients that are not connected now, such as nightly jobs, cannot be seen.",
    ],
  };
}
