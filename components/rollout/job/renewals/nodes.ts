/**
 * Pure functions that find the nodes that still use an old certificate. The
 * start time of a server shows which certificate it uses, because a Kafka node's connection to the controllers, and
 * every connection of a ZooKeeper member, keep the certificate that was current at startup.
 */
import type { V1Condition, V1Pod } from "@kubernetes/client-node";
import type { ApiJson } from "../../../shared/runtime/apiObjects.ts";
import { SERVER_CONTAINERS } from "../restart/nodePod.ts";
import { renewalRestartDelays } from "./restarts.ts";

/** The fields of a cert-manager Certificate that this module reads. */
export interface CertManagerCertificate {
  readonly status?: {
    /** The time from which the newest certificate is valid. */
    readonly notBefore?: string;
    readonly notAfter?: string;
    readonly renewalTime?: string;
    /** The number of certificates issued so far, starting at 1. */
    readonly revision?: number;
    readonly conditions?: readonly Condition[];
  };
}

export type PodWithStartTime = ApiJson<V1Pod>;

type Condition = ApiJson<V1Condition>;

/** The observed state of a node set that shares one certificate. A missing Certificate or pod is undefined. */
export interface NodeSetCertificateState {
  readonly certificate: { readonly name: string; readonly found: CertManagerCertificate | undefined };
  readonly nodes: readonly { readonly name: string; readonly pod: PodWithStartTime | undefined }[];
}

/** All times are in milliseconds. */
export interface CertificateRestartTiming {
  /** How long to wait after a certificate becomes valid, in case the nodes restart for another reason. */
  readonly grace: number;
  /** How long after a certificate becomes valid a starting server may still have loaded the previous certificate. */
  readonly settle: number;
}

export interface StaleCertificateNode {
  readonly name: string;
  readonly uid: string;
  /** The time at which the server started, in milliseconds since the epoch. */
  readonly started: number;
  /** The name of the renewed Certificate that the node has not loaded yet. */
  readonly certificate: string;
  /** The time from which the node should be restarted, in milliseconds since the epoch. */
  readonly due: number;
}

export interface CertificateFindings {
  readonly nodes: number;
  /** The nodes that use an old certificate, in restart order. */
  readonly older: readonly StaleCertificateNode[];
  /** The nodes that are unavailable, each with the reason. */
  readonly away: ReadonlyMap<string, string>;
  /** A message for each Certificate whose state cannot be determined. */
  readonly unknown: readonly string[];
}

/**
 * @param evictedUids the uids of evicted pods, which count as stopping even if the API server does not show that yet
 */
export function findStaleCertificates(
  sets: readonly NodeSetCertificateState[],
  timing: CertificateRestartTiming,
  evictedUids: ReadonlySet<string> = new Set(),
): CertificateFindings {
  const away = new Map<string, string>();
  const older: StaleCertificateNode[] = [];
  const unknown: string[] = [];
  for (const { certificate, nodes } of sets) {
    const issued = newestCertificateStart(certificate);
    // The pools of brokers share one certificate.
    if (typeof issued === "string" && !unknown.includes(issued)) unknown.push(issued);
    const times = scaleTimingToLifetime(timing, certificate.found);
    // Start with the highest ordinal, as a StatefulSet does.
    for (const { name, pod } of [...nodes].reverse()) {
      const stopping = pod?.metadata?.deletionTimestamp !== undefined || evictedUids.has(pod?.metadata?.uid ?? "");
      if (!pod) away.set(name, "does not exist");
      else if (stopping) away.set(name, "is stopping");
      else if (!hasTrueCondition(pod.status?.conditions, "Ready")) away.set(name, "is not Ready");
      const started = serverStartTime(pod);
      const uid = pod?.metadata?.uid;
      if (stopping || started === undefined || uid === undefined || typeof issued === "string") continue;
      // The first certificate has no predecessor that a node could have loaded.
      const settle = issued.first ? 0 : times.settle;
      if (started >= issued.at + settle) continue;
      // Never restart before the settle time has passed, because the restarted node would count as stale again.
      const due = issued.at + Math.max(times.grace, settle);
      older.push({ name, uid, started, certificate: certificate.name, due });
    }
  }
  return { nodes: sets.flatMap(({ nodes }) => nodes).length, older, away, unknown };
}

/**
 * Shortens the timing if the issuer granted a shorter lifetime than requested. In that case the previous certificate
 * expires sooner after a renewal, or the next renewal comes sooner. A renewal within the grace period would postpone
 * the restart forever.
 */
function scaleTimingToLifetime(
  configured: CertificateRestartTiming,
  certificate: CertManagerCertificate | undefined,
): CertificateRestartTiming {
  const { left, untilRenewal } = splitLifetime(certificate);
  if (!(left > 0 && untilRenewal > 0)) return configured;
  return {
    grace: Math.min(configured.grace, renewalRestartDelays(Math.min(left, untilRenewal)).grace),
    settle: Math.min(configured.settle, renewalRestartDelays(left).settle),
  };
}

/** Returns the milliseconds before and after a certificate's renewal time, which are NaN if they are unknown. */
function splitLifetime(certificate: CertManagerCertificate | undefined): { untilRenewal: number; left: number } {
  const { notBefore = "", notAfter = "", renewalTime = "" } = certificate?.status ?? {};
  const renewal = Date.parse(renewalTime);
  return { untilRenewal: renewal - Date.parse(notBefore), left: Date.parse(notAfter) - renewal };
}

/**
 * Returns whether the previous certificate is too close to its expiry for a restart to wait any longer. Its expiry is
 * not recorded, so half of the time is kept as a margin for a late renewal and for failed runs.
 */
export function isRestartUrgent(certificate: CertManagerCertificate | undefined, now: number): boolean {
  const { left, untilRenewal } = splitLifetime(certificate);
  // The next renewal would start the wait again, so the wait must end before that renewal too.
  const limit = Date.parse(certificate?.status?.notBefore ?? "") + Math.min(left, untilRenewal) / 2;
  return Number.isNaN(limit) || now >= limit;
}

/** Returns the time from which the newest certificate is valid, or a message that explains why that is unknown. */
function newestCertificateStart({
  name,
  found,
}: NodeSetCertificateState["certificate"]): { at: number; first: boolean } | string {
  if (!found) return `certificate ${name} does not exist`;
  const { notBefore, revision, conditions } = found.status ?? {};
  if (!hasTrueCondition(conditions, "Ready")) {
    const message = conditions?.find(({ type }) => type === "Ready")?.message;
    return `certificate ${name} is not Ready${message ? `: ${message}` : ""}`;
  }
  const at = Date.parse(notBefore ?? "");
  return Number.isNaN(at) ? `certificate ${name} has no start time` : { at, first: revision === 1 };
}

export function serverStartTime(pod: PodWithStartTime | undefined): number | undefined {
  const server = pod?.status?.containerStatuses?.find(({ name = "" }) => SERVER_CONTAINERS.includes(name));
  const at = Date.parse(server?.state?.running?.startedAt ?? "");
  return Number.isNaN(at) ? undefined : at;
}

const hasTrueCondition = (conditions: readonly Condition[] | undefined, wanted: string): boolean =>
  (conditions ?? []).some(({ type, status }) => type === wanted && status === "True");

/** A node set whose pods must restart after their certificate is renewed. */
export interface StatefulSetCertificateRef {
  /** The name of the StatefulSet. Its pods are `<name>-0` to `<name>-<replicas - 1>`. */
  readonly name: string;
  readonly replicas: number;
  /** The name of the node set's Certificate. */
  readonly certificate: string;
}
