/**
 * Makes a backup before a deployment changes anything. The change goes ahead even if the backup fails: the Job succeeds
 * and stores the problem in an annotation, which the deployment shows as a warning.
 */
import type { V1CronJob } from "@kubernetes/client-node";
import { describeError, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { hostnameResolves } from "../../../rollout/job/preflight/domain.ts";
import type { KubernetesObjectJson } from "../../../shared/runtime/apiObjects.ts";
import { type ApiServerClient, bodyOrUndefined } from "../../../shared/runtime/apiServer.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import { currentJobName, reportJobProblem } from "../../../shared/runtime/jobProblem.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import { isAuthenticationFailure } from "../../../users/job/changes.ts";
import { RoleNotAssumedError } from "./credentials.ts";

export interface BackUpBeforeChangeOptions {
  /** A DNS name that resolves if and only if broker pods exist. */
  readonly discovery: string;
  readonly api: () => ApiServerClient;
  /** Whether the stack creates the bucket itself, which happens at the very end of a deployment. */
  readonly makesBucket: boolean;
  /** Checks that the bucket is accessible, without needing a Kafka cluster. */
  readonly look: () => Promise<unknown>;
  /** Returns whether a name resolves. The default asks the cluster's DNS server. */
  readonly hasAddress?: (name: string) => Promise<boolean>;
}

/** How long to retry the API server. The change is waiting in the meantime. */
const API_SERVER_TIMEOUT_MS = 20_000;

/**
 * Returns whether the error is caused by something that the deployment which enables backups creates later: the bucket,
 * the Kafka user or the IAM role.
 */
async function isNotCreatedYet(
  error: unknown,
  { api, makesBucket }: BackUpBeforeChangeOptions,
  out: Reporter,
): Promise<boolean> {
  if (error instanceof RoleNotAssumedError) return !(await usedIamRoleBefore(api, out));
  return (
    isAuthenticationFailure(error) || (makesBucket && error instanceof Error && error.message.includes("NoSuchBucket"))
  );
}

/**
 * Returns whether an earlier deployment already made backups with the stack's IAM role. The backup CronJob shows this,
 * because it has a variable for each other source of credentials. Its name is this Job's name without the digest.
 */
async function usedIamRoleBefore(api: () => ApiServerClient, out: Reporter): Promise<boolean> {
  const name = currentJobName().replace(/-[^-]+$/, "");
  const what = `CronJob ${name}`;
  const retry = { deadline: Date.now() + API_SERVER_TIMEOUT_MS, say: out.progress };
  try {
    const found = await retryUntilDeadline(what, retry, async () =>
      bodyOrUndefined(
        await api().send<KubernetesObjectJson<V1CronJob>>("GET", { api: "apis/batch/v1", plural: "cronjobs", name }),
        what,
      ),
    );
    const [container] = found?.spec.jobTemplate?.spec?.template?.spec?.containers ?? [];
    const otherSources = ["BACKUP_KEYS", "BACKUP_POD_IDENTITY"];
    return (
      container !== undefined && !(container.env ?? []).some((variable) => otherSources.includes(variable.name ?? ""))
    );
  } catch {
    return true;
  }
}

export async function backUpBeforeChange(
  options: BackUpBeforeChangeOptions,
  backup: () => Promise<AgentExitCode>,
  out: Reporter,
): Promise<AgentExitCode> {
  const { discovery, api, look, hasAddress = hostnameResolves } = options;
  try {
    if (!(await hasAddress(discovery))) {
      out.line(`no cluster yet: ${discovery} has no address`);
      // Check the bucket anyway, or nobody would notice a problem before the first nightly backup.
      await look();
      return AGENT_EXIT_CODES.ok;
    }
    return await backup();
  } catch (error) {
    const problem = describeError(error);
    out.line(`no backup before this change: ${problem}`);
    if (!(await isNotCreatedYet(error, options, out))) await reportJobProblem(api, problem, out);
    return AGENT_EXIT_CODES.ok;
  }
}
