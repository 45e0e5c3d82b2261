/**
 * Restarts over renewed certificates. A node's channel to the controllers keeps the certificate that the server started with, and
 * those that it trusts, in all releases up to 4.3.1 (KAFKA-20025): once that one has ended, or another authority signs for
 * controllers, what breaks a connection cuts the node off the quorum.
 * A member of a ZooKeeper ensemble keeps it everywhere: what reloads its files watches them by name, and the kubelet changes a link
 * beside them.
 */

import type { NodeCoordination } from "../../../kafka/coordination.ts";
import { listenerProtocols, type SecurityInput } from "../../../kafka/security/modes.ts";
import { certifiesEnsemble } from "../../zookeeper/ensembleTls.ts";

/** Name of the CronJob, and of its account and rights. */
export const renewalsName = (brokers: string): string => `${brokers}-renewals`;

type Security = Pick<SecurityInput, "security"> & {
  /** An issuer that others run; null for an authority of the stack's own. */
  readonly certificates: { readonly issuer: object | null };
};

/**
 * Whether nodes have to start anew to go on reaching controllers. Behind passwords an ended certificate does no harm, and another
 * authority of the stack's own comes by steps that roll all nodes; when an issuer changes its own, nobody here is told.
 */
export function holdsAtControllers(input: Security): boolean {
  const protocol = listenerProtocols(input).CONTROLLER;
  return protocol === "SSL" || (protocol === "SASL_SSL" && input.certificates.issuer !== null);
}

export interface NodesInput {
  readonly replicas: number;
  /** `ensemble`: a member of ZooKeeper's. */
  readonly node: NodeCoordination | "ensemble";
}

/**
 * The sets that hold on to certificates: members of an ensemble, to which all brokers connect, and nodes that need theirs at
 * controllers, unless a single one of these has nobody to connect to.
 */
export function holdingSets<T extends NodesInput>(input: Security, sets: readonly T[]): T[] {
  const speaking = sets.filter(({ node, replicas }) => node !== "ensemble" && node !== "zookeeper" && replicas > 0);
  const alone = speaking.reduce((nodes, { replicas }) => nodes + replicas, 0) < 2;
  const holds = holdsAtControllers(input) && !alone;
  return sets.filter((set) => (set.node === "ensemble" ? certifiesEnsemble(input) : holds && speaking.includes(set)));
}

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/**
 * The kubelet takes up to two minutes to bring a file, and some authorities date a certificate back by an hour, as AWS Private
 * CA does: a server that started within may have been given the older one.
 */
const SETTLE = HOUR + 15 * MINUTE;

/** Milliseconds. */
export interface RenewalTimes {
  /** How long after the start of a certificate nodes are left to restarts that come anyway. */
  readonly grace: number;
  /** How long after the start of a certificate a server may have been given the older one. */
  readonly settle: number;
}

/**
 * The older certificate goes on for `renewBefore`, or for less where its issuer was away for a while. A tenth of that is left to
 * rolls and drains.
 */
export function renewalTimes(renewBefore: number): RenewalTimes {
  const settle = Math.min(SETTLE, Math.floor(renewBefore / 2));
  return { grace: Math.max(settle, Math.floor(renewBefore / 10)), settle };
}

/** Cron schedule of the looks: by night, or more often where a day is too long. */
export function renewalSchedule(renewBefore: number): string {
  if (renewBefore >= 6 * DAY) return "43 3 * * *";
  return renewBefore >= 6 * HOUR ? "43 * * * *" : "*/5 * * * *";
}
