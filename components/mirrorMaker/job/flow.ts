/** Derives the replication flows between two clusters from the configs of their connectors. */
import { parseJaasOptions } from "../../../kafka/access/parseJava.ts";
import { type ClientSecurity, parseClientConfig } from "../../../kafka/client/clientConfig.ts";
import { formatPropertyLine } from "../../../kafka/properties.ts";
import { parseSecretFileReference } from "../../../kafka/security/secretFiles.ts";
import type { ConnectorSpec } from "../../connect/config/connector.ts";
import { splitPatternList } from "../../connect/config/patternLists.ts";
import {
  EXCLUDED_TOPIC_PATTERNS,
  findTopicExclusion,
  INTERNAL_TOPIC_SUFFIX_PATTERN,
  mirroredTopicName,
} from "../filters.ts";

export interface ReplicationFlow {
  /** The aliases of the source and target clusters. */
  readonly from: string;
  readonly to: string;
  /** The prefix of mirrored topic names on the target. It is empty if topics keep their names. */
  readonly prefix: string;
  /** The connector that replicates records. */
  readonly source: ConnectorSpec;
  /** All connectors of the flow, including the source connector. */
  readonly connectors: readonly ConnectorSpec[];
}

/** Returns the name of the connector that replicates records from one cluster to another. */
export const sourceConnectorName = (from: string, to: string): string => `${from}-to-${to}.Source`;

const SOURCE_CONNECTOR_CLASS = /\.MirrorSourceConnector$/;
const CHECKPOINT_CONNECTOR_CLASS = /\.MirrorCheckpointConnector$/;

/** Returns the flows that the declared connectors form, ignoring connectors that are marked absent. */
export function parseReplicationFlows(declared: readonly ConnectorSpec[]): ReplicationFlow[] {
  const present = declared.filter(({ state }) => state !== "absent");
  return present
    .filter(({ config }) => SOURCE_CONNECTOR_CLASS.test(config["connector.class"] ?? ""))
    .map((source) => {
      const [from = "", to = ""] = [source.config["source.cluster.alias"], source.config["target.cluster.alias"]];
      const keepsNames = source.config["replication.policy.class"]?.endsWith(".IdentityReplicationPolicy") ?? false;
      const connectors = present.filter(({ name }) => name.startsWith(`${from}-to-${to}.`));
      return { from, to, prefix: keepsNames ? "" : `${from}.`, source, connectors };
    });
}

/**
 * Returns the flows that a command applies to.
 * @param remoteAlias the cluster named on the command line, or undefined for all clusters
 * @throws Error if no flow matches
 */
export function selectReplicationFlows(
  flows: readonly ReplicationFlow[],
  remoteAlias: string | undefined,
): ReplicationFlow[] {
  const found = flows.filter(({ from, to }) => remoteAlias === undefined || from === remoteAlias || to === remoteAlias);
  if (found.length > 0) return found;
  const known = flows.map(({ from, to }) => `${from} to ${to}`).join(", ");
  throw new Error(
    `found no replication flow${remoteAlias === undefined ? "" : ` with ${remoteAlias}`}; existing flows: ${known || "none"}`,
  );
}

/**
 * Returns the flow whose clients can fail over. Its topics must keep their names, and its target must be the stack that
 * runs MirrorMaker, because that stack survives the loss of the source.
 * @param localAlias the alias of the stack's own cluster
 * @throws Error that explains what the stack file must contain
 */
export function selectFailoverFlow(
  flows: readonly ReplicationFlow[],
  localAlias: string,
  remoteAlias: string | undefined,
): ReplicationFlow {
  const found = selectReplicationFlows(flows, remoteAlias);
  const candidates = found.filter(({ to, prefix }) => to === localAlias && prefix === "");
  const [flow, another] = candidates;
  if (another) {
    const names = candidates.map(({ from }) => from).join(" or ");
    throw new Error(`topics are replicated here from several clusters. Choose one with --cluster ${names}`);
  }
  if (flow) return flow;
  const copies = found.map(({ from, to, prefix }) => `${from} to ${to}${prefix === "" ? "" : `, renamed ${prefix}…`}`);
  const expected =
    "a cluster in mirrorMaker.clusters with direction: from and names: same, in the stack that takes over";
  throw new Error(`found replication from ${copies.join("; from ")}; expected ${expected}`);
}

/** Returns a predicate for a list of patterns. As in Kafka, a pattern must match the whole name. */
function patternListMatcher(list: string | undefined): (name: string) => boolean {
  const patterns = splitPatternList([list ?? ""]).filter((pattern) => pattern !== "");
  const expressions = patterns.map((pattern) => {
    try {
      return new RegExp(`^(?:${pattern})$`);
    } catch {
      // If the pattern were ignored, producers would keep writing to its topics on the source.
      throw new Error(
        `found the pattern ${pattern}, which only Java supports; expected a pattern without Java's extensions`,
      );
    }
  });
  return (name) => expressions.some((pattern) => pattern.test(name));
}

/** Returns a predicate for the consumer groups that a flow replicates. */
export function mirroredGroupFilter({ source, connectors }: ReplicationFlow): (name: string) => boolean {
  const { config } = connectors.find(isCheckpointConnector) ?? source;
  const [included, excluded] = [patternListMatcher(config["groups"]), patternListMatcher(config["groups.exclude"])];
  return (name) => included(name) && !excluded(name);
}

/** The reason why a topic is not replicated. */
export interface UnmirroredReason {
  readonly why: string;
  /** Whether the exclusion is unintended, meaning that an application's topic is skipped only because of its name. */
  readonly isUnmeant: boolean;
}

/**
 * Returns a function that explains why a flow skips a topic. That function returns undefined for a replicated topic,
 * and "none" for a topic that is specific to one cluster.
 */
export function unmirroredReasonLookup({
  source: { config },
  from,
  to,
  prefix,
}: ReplicationFlow): (topic: string) => UnmirroredReason | "none" | undefined {
  const included = patternListMatcher(config["topics"]);
  const all = splitPatternList([config["topics.exclude"] ?? ""]);
  // Exclusions that the stack added are intentional, even if the topic would also be skipped for another reason.
  const isExcludedByStack = patternListMatcher(
    all
      .filter((pattern) => !EXCLUDED_TOPIC_PATTERNS.includes(pattern) && pattern !== INTERNAL_TOPIC_SUFFIX_PATTERN)
      .join(","),
  );
  const skipsInternal = all.includes(INTERNAL_TOPIC_SUFFIX_PATTERN);
  return (topic) => {
    const exclusion = findTopicExclusion(topic, { mirrorsInternalNames: !skipsInternal });
    if (exclusion?.missed === "by nobody") return "none";
    if (isExcludedByStack(topic)) return { why: "it matches MirrorMaker's topics.exclude", isUnmeant: false };
    if (exclusion) return { why: exclusion.whose, isUnmeant: exclusion.missed === "by applications" };
    if (!included(topic)) return { why: "it does not match MirrorMaker's topics", isUnmeant: false };
    const name = mirroredTopicName(topic, { from, to, keepsNames: prefix === "" });
    if (name === undefined) return "none";
    return name === `${prefix}${topic}`
      ? undefined
      : { why: `MirrorMaker renames it to ${name} at ${to}`, isUnmeant: true };
  };
}

/** Returns a predicate for the topics that a flow replicates. */
export function mirroredTopicFilter(flow: ReplicationFlow): (topic: string) => boolean {
  const findReason = unmirroredReasonLookup(flow);
  return (topic) => findReason(topic) === undefined;
}

export const isCheckpointConnector = ({ config }: ConnectorSpec): boolean =>
  CHECKPOINT_CONNECTOR_CLASS.test(config["connector.class"] ?? "");

/**
 * Returns the topics that match the names or patterns from `--topics`, or all topics if the flag is not set.
 * @throws Error if a pattern matches no topic
 */
export function selectTopicsByPatterns(names: readonly string[], patternList: string | undefined): string[] {
  if (patternList === undefined) return [...names];
  const patterns = splitPatternList([patternList]).filter((pattern) => pattern !== "");
  const unmatched = patterns.filter((pattern) => !names.some(patternListMatcher(pattern)));
  if (unmatched.length === 0 && patterns.length > 0) return names.filter(patternListMatcher(patternList));
  throw new Error(
    `--topics: ${unmatched.join(", ") || "it"} matches no replicated topic; expected one or more of ${names.join(", ") || "none"}`,
  );
}

/** The connection that a flow uses for one of its clusters. */
export interface FlowConnection {
  readonly brokers: readonly string[];
  readonly security: ClientSecurity;
  /** The principal that MirrorMaker authenticates as on that cluster. */
  readonly principal: string;
}

/**
 * Extracts the connection to the source or target from the config of a flow's source connector.
 * @param read returns the contents of a mounted file
 */
export function parseFlowConnection(
  { source }: ReplicationFlow,
  side: "source" | "target",
  read: (path: string) => string,
): FlowConnection {
  const start = `${side}.cluster.`;
  const properties = Object.entries(source.config).filter(([key]) => key.startsWith(start) && key !== `${start}alias`);
  const resolved = properties.map(([key, value]) => {
    const file = parseSecretFileReference(value);
    return [key.slice(start.length), file === undefined ? value : read(file)] as const;
  });
  const { "bootstrap.servers": brokers = "", ...client } = Object.fromEntries(resolved);
  const text = Object.entries(client).map(formatPropertyLine).join("\n");
  const name = parseJaasOptions(client["sasl.jaas.config"] ?? "")?.["username"] ?? "ANONYMOUS";
  return {
    brokers: brokers.split(",").map((broker) => broker.trim()),
    security: parseClientConfig(`${side} of ${source.name}`, text, read),
    principal: `User:${name}`,
  };
}
