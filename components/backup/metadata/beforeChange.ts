/**
 * A backup before an `up` changes anything. Whatever goes wrong with it, the change goes on: the Job succeeds, and has the problem as an
 * annotation, which the `up` shows as a warning.
 */

import { explain, retryUntil } from "../../../kafka/client/retry.ts";
import { exists } from "../../rollout/preflight/domain.ts";
import { type ApiServer, acceptedOrNone } from "../../shared/runtime/apiServer.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import { ownJob, tellProblem } from "../../shared/runtime/jobProblem.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { isAuthenticationFailure } from "../../users/job/changes.ts";
import { NotLent } from "./login.ts";

export interface BeforeChangeOptions {
  /** A name that has addresses where, and only where, pods of brokers exist. */
  readonly discovery: string;
  readonly api: () => ApiServer;
  /** Whether the stack makes the bucket itself, which it does last of all. */
  readonly makesBucket: boolean;
  /** Looks into the bucket, without a cluster. */
  readonly look: () => Promise<unknown>;
  /** Default: the cluster's name server says. */
  readonly hasAddress?: (name: string) => Promise<boolean>;
}

/** How long the API server is asked: a change waits for it. */
const ASKING_MS = 20_000;

/** What the `up` that switches backups on makes later: the bucket, the user that logs in, and the role that AWS lends. */
async function isToCome(error: unknown, { api, makesBucket }: BeforeChangeOptions, out: Output): Promise<boolean> {
  if (error instanceof NotLent) return !(await hadRole(api, out));
  return (
    isAuthenticationFailure(error) || (makesBucket && error instanceof Error && error.message.includes("NoSuchBucket"))
  );
}

interface Scheduled {
  readonly spec: {
    readonly jobTemplate: {
      readonly spec: { readonly template: { readonly spec: { readonly containers: readonly { env?: Variable[] }[] } } };
    };
  };
}
interface Variable {
  readonly name: string;
}

/** Whether an earlier `up` made backups by a role. Their CronJob tells, which has the Job's name without its digest: with a Secret it names that. */
async function hadRole(api: () => ApiServer, out: Output): Promise<boolean> {
  const name = ownJob().replace(/-[^-]+$/, "");
  const what = `CronJob ${name}`;
  const retry = { deadline: Date.now() + ASKING_MS, say: out.progress };
  try {
    const found = await retryUntil(what, retry, async () =>
      acceptedOrNone(await api().send<Scheduled>("GET", { api: "apis/batch/v1", plural: "cronjobs", name }), what),
    );
    const [container] = found?.spec.jobTemplate.spec.template.spec.containers ?? [];
    return container !== undefined && !(container.env ?? []).some((one) => one.name === "BACKUP_KEYS");
  } catch {
    return true;
  }
}

export async function beforeChange(
  options: BeforeChangeOptions,
  backup: () => Promise<ExitCode>,
  out: Output,
): Promise<ExitCode> {
  const { discovery, api, look, hasAddress = exists } = options;
  try {
    if (!(await hasAddress(discovery))) {
      out.line(`no cluster yet: ${discovery} has no address`);
      // Nobody would hear of what is missing before the first night.
      await look();
      return EXIT.ok;
    }
    return await backup();
  } catch (error) {
    const problem = explain(error);
    out.line(`no backup before this change: ${problem}`);
    if (!(await isToCome(error, options, out))) await tellProblem(api, problem, out);
    return EXIT.ok;
  }
}
