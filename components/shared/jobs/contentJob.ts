/** One-shot Jobs whose names follow from their content: an unchanged one runs nothing, a failed one is made again. */
import type { types } from "@pulumi/kubernetes";
import { seconds } from "../availability.ts";
import { shortDigest } from "../digest.ts";
import { type Labels, WITHOUT_MESH } from "../labels.ts";
import type { ObjectOf } from "../objects.ts";
import { type AgentRun, type AgentRuntime, agentPod, oneTry } from "./agentPod.ts";

/**
 * Spec of a Job that tries once. No TTL: a Job that vanished would be drift, and would run again.
 * @param deadline longest run, in seconds
 */
export function jobSpec(labels: Labels, pod: types.input.core.v1.PodSpec, deadline: number) {
  const metadata = { labels: { ...labels, ...WITHOUT_MESH.labels }, annotations: WITHOUT_MESH.annotations };
  const template = { metadata, spec: pod };
  return { ...oneTry, activeDeadlineSeconds: deadline, template };
}

export interface JobArgs {
  readonly id: string;
  readonly labels: Labels;
  /** Name before the hash. */
  readonly name: string;
  /** Changes with whatever the Job is to run again for. */
  readonly digest: string;
  readonly spec: ReturnType<typeof jobSpec>;
  readonly after?: readonly string[];
}

export const jobObject = ({ id, labels, name, digest, spec, after }: JobArgs): ObjectOf<"Job"> => ({
  kind: "Job",
  id,
  name: `${name}-${digest}`,
  labels,
  // A failed Job never runs again by itself: the next `up` replaces it, so that it resumes.
  annotations: { "pulumi.com/replaceUnready": "true" },
  body: { spec },
  ...(after === undefined ? {} : { after }),
  options: {
    // The name follows from the content: after a failed `up` the way back needs the old name, which must be free.
    deleteBeforeReplace: true,
    // Above the Job's own deadline, so that its own words arrive first.
    customTimeouts: { create: `${spec.activeDeadlineSeconds + 60}s` },
  },
});

export interface AgentJobArgs extends Omit<JobArgs, "digest" | "spec"> {
  readonly agent: AgentRuntime;
  readonly run: AgentRun;
  /** What the Job is about, as plain data, beside what it runs: it runs again when any of it changes. */
  readonly subject: unknown;
  /** Longest run, in milliseconds. */
  readonly deadline: number;
}

export function agentJobObject({ agent, run, subject, deadline, ...args }: AgentJobArgs): ObjectOf<"Job"> {
  const specOf = (one: AgentRun) => jobSpec(args.labels, agentPod(agent, one), seconds(deadline));
  // A preview may not know the variables yet, and names the Job all the same.
  const digest = shortDigest({ spec: specOf({ ...run, variables: {} }), subject });
  return jobObject({ ...args, digest, spec: specOf(run) });
}
