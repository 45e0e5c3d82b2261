/** A copy between two clusters, as the connectors say it that make it. */
import { readJaasOptions } from "../../../kafka/access/readJava.ts";
import { type ClientSecurity, parseClientConfig } from "../../../kafka/client/clientConfig.ts";
import { propertyLine } from "../../../kafka/properties.ts";
import { referencedFile } from "../../../kafka/security/secretFiles.ts";
import type { Connector } from "../../connect/config/connector.ts";
import { listed } from "../../connect/config/patternLists.ts";
import { INTERNAL_NAMES, leftOut, nameThere, TOPICS_LEFT_OUT } from "../filters.ts";

export interface Flow {
  /** What each cluster is called in it. */
  readonly from: string;
  readonly to: string;
  /** What copied topics are called there before their own name; empty where names stay. */
  readonly prefix: string;
  /** The connector that copies records. */
  readonly source: Connector;
  /** All of them, that one too. */
  readonly connectors: readonly Connector[];
}

/** Name of the connector that copies records from one cluster to another. */
export const sourceOf = (from: string, to: string): string => `${from}-to-${to}.Source`;

const SOURCE = /\.MirrorSourceConnector$/;
const CHECKPOINT = /\.MirrorCheckpointConnector$/;

/** The copies that are declared; those that are to be absent are none. */
export function flowsOf(declared: readonly Connector[]): Flow[] {
  const present = declared.filter(({ state }) => state !== "absent");
  return present
    .filter(({ config }) => SOURCE.test(config["connector.class"] ?? ""))
    .map((source) => {
      const [from = "", to = ""] = [source.config["source.cluster.alias"], source.config["target.cluster.alias"]];
      const keepsNames = source.config["replication.policy.class"]?.endsWith(".IdentityReplicationPolicy") ?? false;
      const connectors = present.filter(({ name }) => name.startsWith(`${from}-to-${to}.`));
      return { from, to, prefix: keepsNames ? "" : `${from}.`, source, connectors };
    });
}

/**
 * The copies that a command is about.
 * @param other cluster that it names; default all
 * @throws Error where there is none
 */
export function chosenFlows(flows: readonly Flow[], other: string | undefined): Flow[] {
  const found = flows.filter(({ from, to }) => other === undefined || from === other || to === other);
  if (found.length > 0) return found;
  const known = flows.map(({ from, to }) => `${from} to ${to}`).join(", ");
  throw new Error(`found no copy${other === undefined ? "" : ` with ${other}`}; there is: ${known || "none"}`);
}

/**
 * The copy whose clients change over: topics keep their names, and the cluster that takes over is the one that copies, as it is there
 * also when the other one is lost.
 * @param here what the stack's own cluster is called
 * @throws Error that says what the stack file needs
 */
export function changingFlow(flows: readonly Flow[], here: string, other: string | undefined): Flow {
  const found = chosenFlows(flows, other);
  const fitting = found.filter(({ to, prefix }) => to === here && prefix === "");
  const [flow, another] = fitting;
  if (another) {
    const names = fitting.map(({ from }) => from).join(" or ");
    throw new Error(`topics are copied here from several clusters: name one by --cluster ${names}`);
  }
  if (flow) return flow;
  const copies = found.map(({ from, to, prefix }) => `${from} to ${to}${prefix === "" ? "" : `, renamed ${prefix}…`}`);
  const expected =
    "a cluster in mirrorMaker.clusters with direction: from and names: same, at the stack that takes over";
  throw new Error(`found copies from ${copies.join("; from ")}; expected ${expected}`);
}

/** As Kafka reads a list of patterns, each of which has to fit the whole name. */
function matcher(list: string | undefined): (name: string) => boolean {
  const patterns = listed([list ?? ""]).filter((pattern) => pattern !== "");
  const read = patterns.map((pattern) => {
    try {
      return new RegExp(`^(?:${pattern})$`);
    } catch {
      // Left out, its topics would go on being written to where they are.
      throw new Error(`found the pattern ${pattern}, which Java alone reads; expected one without Java's additions`);
    }
  });
  return (name) => read.some((pattern) => pattern.test(name));
}

/** Which groups a copy takes. */
export function copiedGroups({ source, connectors }: Flow): (name: string) => boolean {
  const { config } = connectors.find(isCheckpoint) ?? source;
  const [wanted, left] = [matcher(config["groups"]), matcher(config["groups.exclude"])];
  return (name) => wanted(name) && !left(name);
}

/** Why a topic stays where it is. */
export interface Stay {
  readonly why: string;
  /** Whether nobody has said so: an application's records are left out for the topic's name. */
  readonly isUnmeant: boolean;
}

/** What a copy does with topics: undefined for one that it takes, "none" for one that belongs to a cluster alone. */
export function staysOf({ source: { config }, from, to, prefix }: Flow): (topic: string) => Stay | "none" | undefined {
  const wanted = matcher(config["topics"]);
  const all = listed([config["topics.exclude"] ?? ""]);
  // Those that a stack has added are meant, whatever else would leave the topic out.
  const chosen = matcher(
    all.filter((pattern) => !TOPICS_LEFT_OUT.includes(pattern) && pattern !== INTERNAL_NAMES).join(","),
  );
  const skipsInternal = all.includes(INTERNAL_NAMES);
  return (topic) => {
    const left = leftOut(topic, { mirrorsInternalNames: !skipsInternal });
    if (left?.missed === "by nobody") return "none";
    if (chosen(topic)) return { why: "in topics.exclude of the copy", isUnmeant: false };
    if (left) return { why: left.whose, isUnmeant: left.missed === "by applications" };
    if (!wanted(topic)) return { why: "not in topics of the copy", isUnmeant: false };
    const name = nameThere(topic, { from, to, keepsNames: prefix === "" });
    if (name === undefined) return "none";
    return name === `${prefix}${topic}` ? undefined : { why: `MirrorMaker calls it ${name} at ${to}`, isUnmeant: true };
  };
}

/** Which topics a copy takes. */
export function copiedNames(flow: Flow): (topic: string) => boolean {
  const stays = staysOf(flow);
  return (topic) => stays(topic) === undefined;
}

export const isCheckpoint = ({ config }: Connector): boolean => CHECKPOINT.test(config["connector.class"] ?? "");

/**
 * Names that a person gives, each of them a pattern too.
 * @throws Error where one of them names nothing
 */
export function chosenTopics(names: readonly string[], chosen: string | undefined): string[] {
  if (chosen === undefined) return [...names];
  const patterns = listed([chosen]).filter((pattern) => pattern !== "");
  const idle = patterns.filter((pattern) => !names.some(matcher(pattern)));
  if (idle.length === 0 && patterns.length > 0) return names.filter(matcher(chosen));
  throw new Error(
    `--topics: ${idle.join(", ") || "it"} names no copied topic; expected some of ${names.join(", ") || "none"}`,
  );
}

/** How a copy reaches one of its clusters. */
export interface End {
  readonly brokers: readonly string[];
  readonly security: ClientSecurity;
  /** Who it is there. */
  readonly principal: string;
}

/** @param read gives the text of a mounted file */
export function endOf({ source }: Flow, side: "source" | "target", read: (path: string) => string): End {
  const start = `${side}.cluster.`;
  const own = Object.entries(source.config).filter(([key]) => key.startsWith(start) && key !== `${start}alias`);
  const resolved = own.map(([key, value]) => {
    const file = referencedFile(value);
    return [key.slice(start.length), file === undefined ? value : read(file)] as const;
  });
  const { "bootstrap.servers": brokers = "", ...client } = Object.fromEntries(resolved);
  const text = Object.entries(client).map(propertyLine).join("\n");
  const name = readJaasOptions(client["sasl.jaas.config"] ?? "")?.["username"] ?? "ANONYMOUS";
  return {
    brokers: brokers.split(",").map((broker) => broker.trim()),
    security: parseClientConfig(`${side} of ${source.name}`, text, read),
    principal: `User:${name}`,
  };
}
