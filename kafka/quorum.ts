/**
 * Derives the KRaft voters from the settings. A static quorum keeps its initial voters, and a dynamic quorum can change
 * them (KIP-853).
 */

import type { CoordinationSettingsView } from "./coordination.ts";
import { type ListenerPorts, type NamespaceDnsSettings, podHostname } from "./listeners.ts";
import { findKafkaVersionInfo } from "./versions.ts";

/** The subset of {@link Settings} that determines the quorum. */
export interface QuorumSettingsView {
  readonly namespace: NamespaceDnsSettings;
  readonly names: {
    readonly brokers: string;
    readonly headless: string;
    readonly controllers: string;
    readonly controllersHeadless: string;
  };
  readonly kafka: { readonly version: string; readonly replicas: number };
  readonly listeners: ListenerPorts;
  readonly controllers: {
    readonly mode: "combined" | "dedicated";
    readonly replicas: number;
    /**
     * Whether dedicated controllers are joining a quorum of brokers. The brokers stay controllers until the next
     * deployment.
     */
    readonly joining?: boolean | undefined;
  };
  readonly coordination: {
    readonly mode: CoordinationSettingsView["mode"];
    readonly quorum?: QuorumKind | null | undefined;
  };
}

/**
 * The kinds of quorum, of which `static` is the default. `prepared` is the step between static and dynamic, in which
 * the metadata log lists the voters (`kraft.version` 1) but nodes do not read them from there yet. These steps cannot
 * be reversed.
 */
export const QUORUM_KINDS = ["static", "prepared", "dynamic"] as const;
export type QuorumKind = (typeof QUORUM_KINDS)[number];

export const isDynamicQuorum = ({ coordination }: Pick<QuorumSettingsView, "coordination">): boolean =>
  coordination.quorum === "dynamic";

export interface QuorumVoter {
  readonly id: number;
  readonly pod: string;
  readonly host: string;
  readonly port: number;
}

/**
 * The first node id of dedicated controllers. Broker ids are pod ordinals, so this offset keeps the two ranges apart.
 */
export const CONTROLLER_ID_BASE = 100;

/** Returns the `node.id` of a node set's first pod. The other pods add their ordinal to it. */
export function firstNodeId(nodes: "brokers" | "controllers"): number {
  return nodes === "brokers" ? 0 : CONTROLLER_ID_BASE;
}

/** Returns the voters, sorted by id. */
export function listQuorumVoters(input: QuorumSettingsView): QuorumVoter[] {
  const { controllers, kafka } = input;
  return listVoterCandidates(input, controllers.mode === "dedicated" ? controllers.replicas : kafka.replicas);
}

/**
 * Returns the first `length` pods of a node set, whether or not they exist. It defaults to the node set that holds the
 * voters.
 */
export function listVoterCandidates(
  input: QuorumSettingsView,
  length: number,
  dedicated = input.controllers.mode === "dedicated",
): QuorumVoter[] {
  const { names, listeners, namespace } = input;
  const statefulSet = dedicated ? names.controllers : names.brokers;
  const headless = dedicated ? names.controllersHeadless : names.headless;
  const base = firstNodeId(dedicated ? "controllers" : "brokers");
  return Array.from({ length }, (_, ordinal) => {
    const pod = `${statefulSet}-${ordinal}`;
    return { id: base + ordinal, pod, host: podHostname(pod, headless, namespace), port: listeners.controller.port };
  });
}

/** Returns the value of `controller.quorum.voters`, as `<id>@<host>:<port>,…`. */
export function formatQuorumVoters(input: QuorumSettingsView): string {
  return listQuorumVoters(input)
    .map(({ id, host, port }) => `${id}@${host}:${port}`)
    .join(",");
}

/**
 * The usual size of a quorum. The bootstrap list uses this fixed number, so that growing the quorum restarts no node.
 */
const BOOTSTRAP_PODS = 3;

/**
 * Returns the value of `controller.quorum.bootstrap.servers`, where nodes look up the voters. It lists individual pods,
 * because a shared name could resolve to the node itself.
 */
export function quorumBootstrapServers(input: QuorumSettingsView): string {
  const { controllers, kafka } = input;
  const { mode, joining } = controllers;
  // Dedicated controllers may take over the quorum. The list is the same before and during the takeover, and includes
  // the leader at both times.
  const brokers = mode === "combined" || joining === true ? listVoterCandidates(input, BOOTSTRAP_PODS, false) : [];
  const listsAllControllers =
    mode === "dedicated" && findKafkaVersionInfo(kafka.version)?.followsListedLeaders === true;
  const length = listsAllControllers ? Math.max(controllers.replicas, BOOTSTRAP_PODS) : BOOTSTRAP_PODS;
  return [...brokers, ...listVoterCandidates(input, length, true)].map(({ host, port }) => `${host}:${port}`).join(",");
}

/** Returns the host name of the pod after the last voter. The name resolves if voters are about to be removed. */
export function nextVoterHostname(input: QuorumSettingsView): string {
  return listVoterCandidates(input, listQuorumVoters(input).length + 1).at(-1)?.host ?? "";
}

/** Returns how many of `members` form a majority, which is how many must stay up. */
export function majoritySize(members: number): number {
  return Math.floor(members / 2) + 1;
}
