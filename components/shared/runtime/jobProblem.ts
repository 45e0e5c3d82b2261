/** Tells the `up` what a Job could not do though nothing has to wait for it: the Job succeeds, and has the problem as an annotation. */
import { hostname } from "node:os";
import { explain, retryUntil } from "../../../kafka/client/retry.ts";
import { JOB_PROBLEM } from "../jobs/problemAnnotation.ts";
import { type ApiServer, accepted } from "./apiServer.ts";
import type { Output } from "./output.ts";

/** How long the API server is asked: a change waits for it. */
const ASKING_MS = 20_000;

/** A Job's pods have its name and five characters. */
export const ownJob = (): string => hostname().replace(/-[^-]+$/, "");

export async function tellProblem(api: () => ApiServer, problem: string, out: Output): Promise<void> {
  const job = ownJob();
  try {
    const change = { metadata: { annotations: { [JOB_PROBLEM]: problem } } };
    const place = { api: "apis/batch/v1", plural: "jobs", name: job };
    await retryUntil(`Job ${job}`, { deadline: Date.now() + ASKING_MS, say: out.progress }, async () =>
      accepted(await api().send("PATCH", place, change), `Job ${job}`),
    );
  } catch (error) {
    out.line(`the \`up\` will not tell of it: ${explain(error)}`);
  }
}
