/**
 * Lets a Job report a problem that should not block the deployment. The Job still succeeds and records the problem in
 * an annotation.
 */
import { hostname } from "node:os";
import { describeError, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import { JOB_PROBLEM_ANNOTATION } from "../jobs/problemAnnotation.ts";
import { type ApiServerClient, responseBodyOrThrow } from "./apiServer.ts";
import type { Reporter } from "./reporter.ts";

/** How long to keep trying the API server. It is short because the deployment waits for the Job. */
const REPORT_TIMEOUT_MS = 20_000;

/**
 * Returns the name of the Job that this pod belongs to. A pod's name is the Job's name plus a five-character suffix.
 */
export const currentJobName = (): string => process.env["JOB_NAME"] ?? hostname().replace(/-[^-]+$/, "");

export async function reportJobProblem(api: () => ApiServerClient, problem: string, out: Reporter): Promise<void> {
  const job = currentJobName();
  try {
    const patch = { metadata: { annotations: { [JOB_PROBLEM_ANNOTATION]: problem } } };
    const ref = { api: "apis/batch/v1", plural: "jobs", name: job };
    await retryUntilDeadline(`Job ${job}`, { deadline: Date.now() + REPORT_TIMEOUT_MS, say: out.progress }, async () =>
      responseBodyOrThrow(await api().send("PATCH", ref, patch), `Job ${job}`),
    );
  } catch (error) {
    out.line(`could not report this problem to the deployment: ${describeError(error)}`);
  }
}
