/** Who the KRaft voters are: the set follows from the settings. A static one stays as it began, a dynamic one can change (KIP-853). */

import type { CoordinationInput } from "./coordination.ts";
import { type ListenerPorts, type NamespaceAddress, podHost } from "./listeners.ts";
import { versionFacts } from "./versions.ts";

/** What the quorum follows from; {@link Settings} fits. */
export interface QuorumInput {
  readonly namespace: NamespaceAddress;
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
    /** Dedicated controllers join a quorum of brokers, which keep their role until the next `up`. */
    readonly joining?: boolean | undefined;
  };
  readonly coordination: {
    readonly mode: CoordinationInput["mode"];
    readonly quorum?: QuorumKind | null | undefined;
  };
}

/**
 * Whether the set of voters can change; without any it is static. Prepared is the step between: the metadata log has its voters
 * (`kraft.version` 1), and nodes don't look for them there yet. No step leads back.
 */
export const QUORUM_KINDS = ["static", "prepared", "dynamic"] as const;
export type QuorumKind = (typeof QUORUM_KINDS)[number];

export const isDynamic = ({ coordination }: Pick<QuorumInput, "coordination">): boolean =>
  coordination.quorum === "dynamic";

export interface Voter {
  readonly id: number;
  readonly pod: string;
  readonly host: string;
  readonly port: number;
}

/** Broker ids are pod ordinals; those of dedicated controllers start here, so that the two ranges never meet. */
export const CONTROLLER_ID_BASE = 100;

/** node.id of the first pod of a set of nodes; the others count up by ordinal. */
export function nodeIdBase(nodes: "brokers" | "controllers"): number {
  return nodes === "brokers" ? 0 : CONTROLLER_ID_BASE;
}

/** The voters, by id. */
export function voters(input: QuorumInput): Voter[] {
  const { controllers, kafka } = input;
  return firstPods(input, controllers.mode === "dedicated" ? controllers.replicas : kafka.replicas);
}

/** The first pods of a set, whether they are there or not; default that of the voters. */
export function firstPods(
  input: QuorumInput,
  length: number,
  dedicated = input.controllers.mode === "dedicated",
): Voter[] {
  const { names, listeners, namespace } = input;
  const set = dedicated ? names.controllers : names.brokers;
  const headless = dedicated ? names.controllersHeadless : names.headless;
  const base = nodeIdBase(dedicated ? "controllers" : "brokers");
  return Array.from({ length }, (_, ordinal) => {
    const pod = `${set}-${ordinal}`;
    return { id: base + ordinal, pod, host: podHost(pod, headless, namespace), port: listeners.controller.port };
  });
}

/** `controller.quorum.voters`: `<id>@<host>:<port>,…`. */
export function quorumVoters(input: QuorumInput): string {
  return voters(input)
    .map(({ id, host, port }) => `${id}@${host}:${port}`)
    .join(",");
}

/** As many as most quorums have: it is the same for each, so that one which grows restarts no node. */
const BOOTSTRAP_PODS = 3;

/** `controller.quorum.bootstrap.servers`: whom a node asks for the voters. Never one name for all, by which a node may ask itself. */
export function bootstrapControllers(input: QuorumInput): string {
  const { controllers, kafka } = input;
  const { mode, joining } = controllers;
  // Dedicated controllers may take over: the list is the same before and while they do, and has whoever leads then.
  const brokers = mode === "combined" || joining === true ? firstPods(input, BOOTSTRAP_PODS, false) : [];
  const isWhole = mode === "dedicated" && versionFacts(kafka.version)?.followsListedLeaders === true;
  const length = isWhole ? Math.max(controllers.replicas, BOOTSTRAP_PODS) : BOOTSTRAP_PODS;
  return [...brokers, ...firstPods(input, length, true)].map(({ host, port }) => `${host}:${port}`).join(",");
}

/** The pod after the last voter: it has an address where voters are about to go. */
export function podAfterVoters(input: QuorumInput): string {
  return firstPods(input, voters(input).length + 1).at(-1)?.host ?? "";
}

/** How many of `members` must agree, and so must stay up. */
export function majority(members: number): number {
  return Math.floor(members / 2) + 1;
}
