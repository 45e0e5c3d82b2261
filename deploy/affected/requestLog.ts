/**
 * Identifies old clients from a broker's request log. At level INFO, Kafka 3.9.1 and later write one line for each
 * deprecated request. It is the only source that has the user, the client id and the address together.
 */

import { toTextLog } from "../../components/shared/logs/textLog.ts";
import { KAFKA_4_REQUEST_LIMITS } from "../../kafka/catalogue/removedRequests.ts";
import { formatAge } from "../../kafka/values/elapsedTime.ts";
import { summarizeList } from "../../kafka/values/messageText.ts";
import type { OwnerLookup } from "./owners.ts";
import type { AffectedClient } from "./result.ts";

/** A request that Kafka 4 would reject. */
export interface OldRequest {
  /** The name and the version, for example `Produce v2`. */
  readonly request: string;
  /** Undefined on a listener without authentication. */
  readonly user: string | undefined;
  readonly clientId: string;
  readonly address: string;
  readonly topics: readonly string[];
  /** In milliseconds since the epoch. NaN if the line has no timestamp from Kubernetes. */
  readonly at: number;
}

interface LoggedTopic {
  readonly name?: string;
  readonly topic?: string;
}

interface LoggedRequest {
  readonly requestHeader: {
    readonly requestApiKey: number;
    readonly requestApiVersion: number;
    readonly clientId?: string | null;
  };
  readonly request?: { readonly topicData?: readonly LoggedTopic[]; readonly topics?: readonly LoggedTopic[] | null };
  /** The format is `<broker address>:<port>-<client address>:<port>-<number>`. */
  readonly connection: string;
  readonly principal: string;
}

/** Matches Kubernetes' timestamp, Kafka's timestamp, the request as JSON, and the logger's name. */
const LOG_LINE = /^(?:(\S+Z) )?\[[^\]]+\] (?:INFO|DEBUG) Completed request:(\{.*\}) \(kafka\.request\.logger\)$/;

export const formatRequest = (name: string, version: number): string => `${name} v${version}`;

export const parseOldRequests = (log: string): OldRequest[] =>
  toTextLog(log)
    .split("\n")
    .flatMap((line) => {
      const [, time = "", json] = LOG_LINE.exec(line) ?? [];
      try {
        return json === undefined ? [] : toOldRequest(JSON.parse(json) as LoggedRequest, Date.parse(time));
      } catch {
        // Another line was written into the middle of this one.
        return [];
      }
    });

function toOldRequest({ requestHeader, request, connection, principal }: LoggedRequest, at: number): OldRequest[] {
  const { requestApiKey, requestApiVersion, clientId } = requestHeader;
  const limit = KAFKA_4_REQUEST_LIMITS.find(({ apiKey }) => apiKey === requestApiKey);
  if (limit === undefined || requestApiVersion >= limit.minVersion) return [];
  const [, host = ""] = /-\[?([^-\]]+)\]?:\d+(?:-\d+)+$/.exec(connection) ?? [];
  const user = principal.replace(/^User:/, "");
  return [
    {
      request: formatRequest(limit.name, requestApiVersion),
      user: user === "ANONYMOUS" ? undefined : user,
      clientId: clientId ?? "",
      // Java writes an IPv6 address in full, and Kubernetes abbreviates it.
      address: host.includes(":") ? new URL(`http://[${host.replace(/%.*/, "")}]`).hostname.slice(1, -1) : host,
      topics: (request?.topicData ?? request?.topics ?? []).flatMap(({ name, topic }) => name ?? topic ?? []),
      at,
    },
  ];
}

/**
 * Returns one client for each combination of address, user and client id.
 * @param podAt returns the pod that had an address at a time, as `namespace/pod`
 */
export function describeOldClients(
  requests: readonly OldRequest[],
  podAt: (address: string, time: number) => string | undefined,
  ownerOf: OwnerLookup,
  now = Date.now(),
): AffectedClient[] {
  const byClient = Map.groupBy(requests, ({ address, user, clientId }) => JSON.stringify([address, user, clientId]));
  return [...byClient.values()]
    .map((sent): AffectedClient => {
      const { address, user, clientId, at } = sent.reduce((last, request) => (request.at > last.at ? request : last));
      const distinct = (values: readonly string[]): string => summarizeList([...new Set(values)].sort());
      const topics = distinct(sent.flatMap((request) => request.topics));
      const details = [
        ...(user === undefined ? [] : [`user ${user}`]),
        `client id ${JSON.stringify(clientId)}`,
        `sent ${distinct(sent.map(({ request }) => request))}${topics === "" ? "" : ` for ${topics}`}`,
      ];
      const pod = podAt(address, at);
      const effect = `${details.join(", ")}${now - at >= 60_000 ? ` ${formatAge(now - at)} ago` : ""}`;
      return { kind: "client", name: pod ?? address, effect, ...ownerOf({ user, pod }) };
    })
    .sort((a, b) => a.name.localeCompare(b.name) || a.effect.localeCompare(b.effect));
}
