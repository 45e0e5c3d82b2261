/**
 * Decides which nodes must restart after a certificate renewal, and when. Unless Kafka has the fix for KAFKA-20025, a
 * node's connection to the controllers keeps the certificate and the trusted CAs that the server started with. Once
 * that certificate expires, or another CA signs for the controllers, any dropped connection cuts the node off from the
 * quorum. The restarts do not depend on the Kafka release.
 * A ZooKeeper member keeps its certificate for all connections, because ZooKeeper watches the files by name, while the
 * kubelet only swaps a symlink next to them.
 */

import type { NodeCoordinationMode } from "../../../../kafka/coordination.ts";
import { activeListenerProtocols, type SecuritySettingsView } from "../../../../kafka/security/modes.ts";
import { hasZooKeeperCertificate } from "../../../zookeeper/ensembleTls.ts";

/** Returns the name of the CronJob, which is also the name of its ServiceAccount, Role and RoleBinding. */
export const certificateRestartCronJobName = (brokers: string): string => `${brokers}-renewals`;

type Security = Pick<SecuritySettingsView, "security"> & {
  /** An external issuer, or null if the stack has its own CA. */
  readonly certificates: { readonly issuer: object | null };
};

/**
 * Returns whether nodes must restart after a renewal to keep reaching the controllers. With password authentication, an
 * expired certificate does no harm, and rotating the stack's own CA already restarts all nodes. An external issuer,
 * however, can change its CA without notice.
 */
export function needsRestartOnRenewal(input: Security): boolean {
  const protocol = activeListenerProtocols(input).CONTROLLER;
  return protocol === "SSL" || (protocol === "SASL_SSL" && input.certificates.issuer !== null);
}

export interface NodeSetSummary {
  readonly replicas: number;
  /** How the nodes are coordinated. `ensemble` means that they are ZooKeeper members. */
  readonly node: NodeCoordinationMode | "ensemble";
}

/**
 * Returns the node sets that must restart after a renewal. These are the ZooKeeper members, to which all brokers
 * connect, and the Kafka nodes that need their certificate to reach the controllers. A single Kafka node is exempt,
 * because it has no other node to connect to.
 */
export function setsRestartedOnRenewal<T extends NodeSetSummary>(input: Security, sets: readonly T[]): T[] {
  const quorumClients = sets.filter(
    ({ node, replicas }) => node !== "ensemble" && node !== "zookeeper" && replicas > 0,
  );
  const isSingleNode = quorumClients.reduce((nodes, { replicas }) => nodes + replicas, 0) < 2;
  const needsRestart = needsRestartOnRenewal(input) && !isSingleNode;
  return sets.filter((set) =>
    set.node === "ensemble" ? hasZooKeeperCertificate(input) : needsRestart && quorumClients.includes(set),
  );
}

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/**
 * A server that started within this time may have loaded the old certificate. The kubelet takes up to two minutes to
 * update a file, and some CAs, such as AWS Private CA, backdate a certificate by an hour.
 */
const MAX_SETTLE_MS = HOUR + 15 * MINUTE;

/** All times are in milliseconds. */
export interface RenewalRestartDelays {
  /** How long to wait after a certificate becomes valid, in case the nodes restart for another reason. */
  readonly grace: number;
  /** How long after a certificate becomes valid a starting server may still have loaded the previous certificate. */
  readonly settle: number;
}

/**
 * The old certificate stays valid for `renewBefore`, or for less if the issuer was unavailable for a while. A tenth of
 * that time is left for rolling restarts and node drains to restart the nodes anyway.
 */
export function renewalRestartDelays(renewBefore: number): RenewalRestartDelays {
  const settle = Math.min(MAX_SETTLE_MS, Math.floor(renewBefore / 2));
  return { grace: Math.max(settle, Math.floor(renewBefore / 10)), settle };
}

/** Returns the cron schedule of the check. It runs nightly, or more often if a day is too long to wait. */
export function renewalCheckSchedule(renewBefore: number): string {
  if (renewBefore >= 6 * DAY) return "43 3 * * *";
  return renewBefore >= 6 * HOUR ? "43 * * * *" : "*/5 * * * *";
}
