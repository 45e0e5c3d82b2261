/**
 * Reads and changes the offsets of one connector. A change takes two runs, and the second run applies it only if the
 * offsets are still those that the user has reviewed.
 */

import { createHash } from "node:crypto";
import { type RetryOptions, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { splitList } from "../config/javaPatterns.ts";
import { sinkGroup, TOPICS_REGEX_KEY } from "../config/role.ts";
import { hasSecretReferences } from "./redact.ts";
import {
  type ConnectorInfo,
  type ConnectorOffset,
  ConnectRestClient,
  ConnectWorkerException,
  hasStopped,
} from "./rest.ts";

export interface ConnectorOffsetsInput {
  /** The URL of the workers' REST API. */
  readonly url: string;
  readonly connector: string;
  /** Without a change, the offsets are only read. */
  readonly change?: {
    /** The digest of the offsets that the user has reviewed. */
    readonly digest: string;
    /** The offsets to set, or null to delete all offsets of a source. */
    readonly offsets: readonly ConnectorOffset[] | null;
  };
}

export interface ConnectorOffsets {
  readonly outcome: "read";
  /** The consumer group of a sink, or null for a source. */
  readonly group: string | null;
  readonly offsets: readonly ConnectorOffset[];
  readonly digest: string;
  /** The topics that a sink reads, as a list or as a pattern. */
  readonly subscription: { readonly topics: readonly string[]; readonly pattern?: string | undefined };
  /** Why the offsets cannot be changed now. */
  readonly obstacle?: string | undefined;
}

export type ConnectorOffsetsReport =
  | ConnectorOffsets
  | { readonly outcome: "changed" }
  | { readonly outcome: "unknown"; readonly known: readonly string[] }
  /** Nothing was changed. */
  | { readonly outcome: "refused"; readonly reason: string };

/** Returns a text that is the same for equal partitions or offsets, in whatever order their keys are. */
export const toSortedJson = (fields: object | null): string =>
  JSON.stringify(fields && Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1)));

const digestOf = (offsets: readonly ConnectorOffset[]): string =>
  createHash("sha256")
    .update(
      offsets
        .map(({ partition, offset }) => toSortedJson(partition) + toSortedJson(offset))
        .sort()
        .join(),
    )
    .digest("hex");

const findObstacle = (name: string, connector: ConnectorInfo): string | undefined =>
  hasStopped(connector)
    ? undefined
    : `Found the connector ${name} in the state ${connector.state}, expected STOPPED without tasks. Give it state: stopped in the stack file, and run \`${commandLine("up <stack>")}\`.`;

export async function runConnectorOffsets(
  { url, connector: name, change }: ConnectorOffsetsInput,
  retry: RetryOptions,
): Promise<ConnectorOffsetsReport> {
  const api = new ConnectRestClient(url);
  // A plugin's exception is its answer, so it is not retried.
  const request = <T>(what: string, send: () => Promise<T>): Promise<T> =>
    retryUntilDeadline(what, retry, () =>
      send().catch((error: unknown) => {
        throw error instanceof ConnectWorkerException ? new Error(error.message) : error;
      }),
    );
  const connectors = await retryUntilDeadline("the workers", retry, () => api.connectors());
  const connector = connectors.get(name);
  if (connector === undefined) return { outcome: "unknown", known: [...connectors.keys()].sort() };
  const offsets: ConnectorOffset[] = await request(`the offsets of ${name}`, () => api.offsets(name));
  const [digest, obstacle] = [digestOf(offsets), findObstacle(name, connector)];
  if (change === undefined) {
    const group = connector.type === "sink" ? sinkGroup(name, connector.config) : null;
    const subscription = { topics: splitList(connector.config["topics"]), pattern: connector.config[TOPICS_REGEX_KEY] };
    return { outcome: "read", group, offsets, digest, subscription, obstacle };
  }
  if (obstacle !== undefined) return { outcome: "refused", reason: obstacle };
  if (digest !== change.digest)
    return {
      outcome: "refused",
      reason: `The offsets of ${name} have changed since the plan was made. Run the command again.`,
    };
  const harmlessConfig = hasSecretReferences(connector.config) ? undefined : connector.config;
  await request(`the new offsets of ${name}`, () =>
    change.offsets === null
      ? api.forgetOffsets(name, harmlessConfig)
      : api.setOffsets(name, change.offsets, harmlessConfig),
  );
  return { outcome: "changed" };
}
