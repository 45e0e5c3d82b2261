/**
 * The Lease that lets only one Job move replicas or stop pods at a time. The Job of a deployment takes it over from any
 * holder, and all other Jobs wait until it is free. A holder confirms the Lease before each action, and never takes it
 * again once it has lost it, because its plan may no longer fit the cluster.
 */
import type { V1Lease } from "@kubernetes/client-node";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { TransientError } from "../../../kafka/client/retry.ts";
import { LEASE_OWNER_ACCOUNT, OPERATIONS_LEASE } from "../jobs/operationsLease.ts";
import type { KubernetesObjectJson } from "./apiObjects.ts";
import { type ApiServerClient, bodyOrUndefined, responseBodyOrThrow } from "./apiServer.ts";

/** Another Job holds the Lease, and this Job has not held it yet. */
export class LeaseHeldError extends TransientError {}

/** Another Job has taken the Lease from this Job. */
export class LeaseLostError extends Error {}

export interface LeaseHolder {
  readonly name: string;
  readonly uid: string;
}

export interface OperationsLease {
  /**
   * Takes or renews the Lease. The caller may act only if this resolves.
   * @throws LeaseHeldError, LeaseLostError, or TransientError if the API server does not answer
   */
  confirm(): Promise<void>;
  /**
   * Gives up the Lease if this Job holds it. A failure is ignored, because the Lease then expires.
   * @param reservedMs how long only the Jobs of a deployment may take the Lease. Defaults to 0.
   */
  release(reservedMs?: number): Promise<void>;
  /** Rejects with LeaseLostError as soon as the loss is noticed. It never resolves. */
  readonly lost: Promise<never>;
}

export interface LeaseOptions {
  /** Whether to take the Lease from another holder. */
  readonly takesOver: boolean;
  readonly renewEveryMs?: number;
}

type Lease = KubernetesObjectJson<V1Lease, "resourceVersion">;

const LEASES = { api: "apis/coordination.k8s.io/v1", plural: "leases" };
const LEASE = { ...LEASES, name: OPERATIONS_LEASE };
const SUBJECT = `Lease ${OPERATIONS_LEASE}`;
/** The time after which the Lease of a Job that was killed is free again. */
const DURATION_SECONDS = 60;
const RENEW_EVERY_MS = 5_000;

/** Returns the Job of this pod, or undefined if the pod does not use the Lease (see `LEASE_HOLDER_ENV`). */
export function readLeaseHolder({ JOB_NAME: name, JOB_UID: uid }: NodeJS.ProcessEnv): LeaseHolder | undefined {
  return name && uid ? { name, uid } : undefined;
}

/** The API server accepts these times only with six decimal places. */
const microTimeNow = (): string => new Date().toISOString().replace("Z", "000Z");

/** Returns the name of the Job that holds the Lease, or undefined if the Lease is free. */
export function currentHolder(lease: Pick<Lease, "spec"> | undefined): string | undefined {
  const { holderIdentity, renewTime = "", leaseDurationSeconds = 0 } = lease?.spec ?? {};
  return holderIdentity && Date.parse(renewTime) + leaseDurationSeconds * 1000 > Date.now()
    ? holderIdentity
    : undefined;
}

/** Returns no owner for a standalone component, which has no such ServiceAccount. */
async function readOwnerReferences(api: ApiServerClient): Promise<object[]> {
  const name = LEASE_OWNER_ACCOUNT;
  const ref = { api: "api/v1", plural: "serviceaccounts", name };
  const answer = await api.send<{ readonly metadata: { readonly uid: string } }>("GET", ref);
  const account = bodyOrUndefined(answer, `ServiceAccount ${name}`);
  return account ? [{ apiVersion: "v1", kind: "ServiceAccount", name, uid: account.metadata.uid }] : [];
}

export function createOperationsLease(
  api: ApiServerClient,
  job: LeaseHolder,
  { takesOver, renewEveryMs = RENEW_EVERY_MS }: LeaseOptions,
): OperationsLease {
  let renewals: NodeJS.Timeout | undefined;
  let renewedAt = 0;
  let loss: LeaseLostError | undefined;
  let reportLoss: (error: Error) => void = () => undefined;
  const lost = new Promise<never>((_, reject) => {
    reportLoss = reject;
  });
  lost.catch(() => undefined);
  // Two requests of this Job would otherwise conflict with each other.
  let queue: Promise<unknown> = Promise.resolve();
  const inTurn = (request: () => Promise<void>): Promise<void> => {
    const result = queue.then(request);
    queue = result.catch(() => undefined);
    return result;
  };

  const read = async () => bodyOrUndefined(await api.send<Lease>("GET", LEASE), SUBJECT);

  /**
   * The resource version makes the write fail if somebody else has written since `found` was read. The owner never
   * changes, because the admission plugin OwnerReferencesPermissionEnforcement would demand the permission to delete Leases.
   */
  async function write(found: Lease | undefined, spec: object): Promise<void> {
    const answer = await (found
      ? api.send("PATCH", LEASE, { metadata: { resourceVersion: found.metadata.resourceVersion }, spec })
      : api.send("POST", LEASES, {
          apiVersion: "coordination.k8s.io/v1",
          kind: "Lease",
          metadata: { name: OPERATIONS_LEASE, ownerReferences: await readOwnerReferences(api) },
          spec,
        }));
    if (found && answer.code === 404) throw new TransientError(`${SUBJECT} has just been deleted`);
    responseBodyOrThrow(answer, SUBJECT);
  }

  async function takeOrRenew(): Promise<void> {
    if (loss) throw loss;
    const found = await read();
    const [holder, isOwn] = [currentHolder(found), found?.spec.holderIdentity === job.name];
    // A Lease of release 0.6.0 belongs to a Job, and disappears with that Job.
    const wasDeleted = found === undefined && Date.now() - renewedAt < DURATION_SECONDS * 1000;
    if (renewals !== undefined && !isOwn && !wasDeleted) {
      clearInterval(renewals);
      loss = new LeaseLostError(
        `${holder ? `Job ${holder}` : "another Job"} has taken over ${SUBJECT}, so this Job has stopped`,
      );
      reportLoss(loss);
      throw loss;
    }
    if (!isOwn && holder !== undefined && !takesOver)
      throw new LeaseHeldError(`Job ${holder} is changing the cluster, and holds ${SUBJECT}`);
    if (renewals !== undefined && Date.now() - Date.parse(found?.spec.renewTime ?? "") < renewEveryMs / 2) return;
    const renewTime = microTimeNow();
    const spec = { holderIdentity: job.name, leaseDurationSeconds: DURATION_SECONDS, renewTime };
    await write(found, isOwn ? spec : { ...spec, acquireTime: renewTime });
    renewedAt = Date.parse(renewTime);
    renewals ??= setInterval(() => void inTurn(takeOrRenew).catch(() => undefined), renewEveryMs).unref();
  }

  async function release(reservedMs: number): Promise<void> {
    if (renewals === undefined || loss) return;
    clearInterval(renewals);
    loss = new LeaseLostError(`this Job has released ${SUBJECT}`);
    const found = await read();
    if (found?.spec.holderIdentity !== job.name) return;
    const reserved = { renewTime: microTimeNow(), leaseDurationSeconds: Math.ceil(reservedMs / 1000) };
    await write(found, reservedMs > 0 ? reserved : { holderIdentity: null });
  }

  return {
    confirm: () => inTurn(takeOrRenew),
    release: (reservedMs = 0) => inTurn(() => release(reservedMs)).catch(() => undefined),
    lost,
  };
}

/** Stands in for the Lease in a pod that does not use it, such as the pod of a standalone component. */
export const NO_LEASE: OperationsLease = {
  confirm: () => Promise.resolve(),
  release: () => Promise.resolve(),
  lost: new Promise(() => undefined),
};

/** Returns the Lease for a Job that is not part of a deployment. */
export function openLease(api: ApiServerClient, env: NodeJS.ProcessEnv): OperationsLease {
  const job = readLeaseHolder(env);
  return job ? createOperationsLease(api, job, { takesOver: false }) : NO_LEASE;
}

/**
 * Runs `body` until it finishes, the Lease is lost or the pod is stopped, and then releases the Lease. The caller must
 * exit afterwards, because `body` may still be waiting for something.
 */
export async function runWithLease<T>(
  lease: OperationsLease,
  stopped: AbortSignal,
  body: () => Promise<T>,
): Promise<T> {
  const podStopped = new Promise<never>((_, reject) => {
    stopped.addEventListener("abort", () => {
      reject(new Error("the pod was stopped"));
    });
  });
  try {
    return await Promise.race([body(), lease.lost, podStopped]);
  } finally {
    await lease.release();
  }
}

/** The requests that move replicas, leaders or voters, or that throttle or cordon brokers. */
const GUARDED_REQUESTS: ReadonlySet<string> = new Set([
  "AlterPartitionReassignments",
  "ElectLeaders",
  "UnregisterBroker",
  "AddRaftVoter",
  "RemoveRaftVoter",
  "IncrementalAlterConfigs",
]);

/** Returns a client that confirms the Lease before each request that changes the cluster. */
export const guardedByLease = (cluster: KafkaClusterClient, lease: OperationsLease): KafkaClusterClient => ({
  close: () => cluster.close(),
  call: async (target, name, ...args) => {
    if (GUARDED_REQUESTS.has(name)) await lease.confirm();
    return cluster.call(target, name, ...args);
  },
});
