/** Runs a command as one step of a deployment, which ends older Jobs and takes over the Lease. */
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { retryUntilDeadline } from "../../../kafka/client/retry.ts";
import type { AgentCommandContext } from "../../shared/runtime/agentCommand.ts";
import { createInClusterApiClient } from "../../shared/runtime/apiServer.ts";
import {
  createOperationsLease,
  guardedByLease,
  NO_LEASE,
  type OperationsLease,
  readLeaseHolder,
  runWithLease,
} from "../../shared/runtime/lease.ts";
import { endOlderJobs } from "./olderJobs.ts";

/** A network policy that blocks the API server would otherwise be reported only after the Job's timeout of hours. */
const API_WAIT_MS = 60_000;

/**
 * Connects to the brokers and runs `body` while this Job holds the Lease.
 * @param requestTimeout see {@link AgentCommandContext.connected}
 */
export async function runDeploymentStep<T>(
  { env, out, connected, stopped }: AgentCommandContext,
  body: (cluster: KafkaClusterClient, lease: OperationsLease) => Promise<T>,
  requestTimeout?: number,
): Promise<T> {
  const job = readLeaseHolder(env);
  if (job === undefined) return connected((cluster) => body(cluster, NO_LEASE), requestTimeout);
  const api = createInClusterApiClient(env);
  const lease = createOperationsLease(api, job, { takesOver: true });
  const retry = () => ({ deadline: Date.now() + API_WAIT_MS, say: out.progress });
  return runWithLease(lease, stopped(), async () => {
    await endOlderJobs(api, job, retry());
    await retryUntilDeadline("the Lease", retry(), () => lease.confirm());
    return connected((cluster) => body(guardedByLease(cluster, lease), lease), requestTimeout);
  });
}
