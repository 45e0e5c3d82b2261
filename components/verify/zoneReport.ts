/**
 * What the agent tells `verify` about racks and replicas. Only the CLI can read Kubernetes nodes, and only the
 * agent can reach the brokers. So the CLI passes the brokers' zones in, and reads the report from the agent's log.
 */

/** Zones or racks by broker id. */
export type BrokerZones = Readonly<Record<string, string>>;

/** A number of topics, with the first few names. */
export interface TopicSample {
  readonly count: number;
  readonly examples: readonly string[];
}

export interface ReplicaZoneReport {
  /** The racks of the brokers that are up and have one. */
  readonly racks: BrokerZones;
  /** The number of topics that were checked. It is 0 if the brokers are in fewer than two zones. */
  readonly topics: number;
  /** By zone, the topics that can spare one replica of each partition, but have too many replicas in that zone. */
  readonly concentrated: Readonly<Record<string, TopicSample>>;
  /** The topics that cannot spare any replica, wherever their replicas are. */
  readonly withoutSpare: TopicSample;
}

export type ReplicaZoneOutcome = ReplicaZoneReport | { readonly error: string };

const PREFIX = "zone report: ";

export const formatZoneReportLine = (outcome: ReplicaZoneOutcome): string => `${PREFIX}${JSON.stringify(outcome)}`;

/** Takes the report out of the agent's log. The agent of an earlier release prints none. */
export function extractZoneReport(log: readonly string[]): { log: string[]; outcome: ReplicaZoneOutcome | undefined } {
  const line = log.findLast((candidate) => candidate.startsWith(PREFIX) && candidate.endsWith("}"));
  return {
    log: log.filter((other) => other !== line),
    outcome: line === undefined ? undefined : (JSON.parse(line.slice(PREFIX.length)) as ReplicaZoneOutcome),
  };
}
