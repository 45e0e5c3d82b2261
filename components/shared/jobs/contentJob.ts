/**
 * Builds one-shot Jobs that are named after a digest of their content. An unchanged Job does not run again, and a
 * failed Job is recreated.
 */
import type { types } from "@pulumi/kubernetes";
import { toSecondsRoundedUp } from "../availability.ts";
import { shortDigest } from "../digest.ts";
import { type Labels, SERVICE_MESH_OPT_OUT } from "../labels.ts";
import type { KubernetesObjectSpec } from "../objects.ts";
import { type AgentInvocation, type AgentRuntime, agentPodSpec, NO_RETRY_JOB_POLICY } from "./agentPod.ts";

/**
 * Returns the spec of a Job that tries once. It has no TTL, because a deleted Job would count as drift and run again.
 * @param deadline the time limit, in seconds
 */
export function oneShotJobSpec(labels: Labels, pod: types.input.core.v1.PodSpec, deadline: number) {
  const metadata = {
    labels: { ...labels, ...SERVICE_MESH_OPT_OUT.labels },
    annotations: SERVICE_MESH_OPT_OUT.annotations,
  };
  const template = { metadata, spec: pod };
  return { ...NO_RETRY_JOB_POLICY, activeDeadlineSeconds: deadline, template };
}

export interface OneShotJobArgs {
  readonly id: string;
  readonly labels: Labels;
  /** The Job's name without the digest. */
  readonly name: string;
  /** A digest of everything that should make the Job run again when it changes. */
  readonly digest: string;
  readonly spec: ReturnType<typeof oneShotJobSpec>;
  readonly after?: readonly string[];
}

export const oneShotJobObject = ({
  id,
  labels,
  name,
  digest,
  spec,
  after,
}: OneShotJobArgs): KubernetesObjectSpec<"Job"> => ({
  kind: "Job",
  id,
  name: `${name}-${digest}`,
  labels,
  // A failed Job never restarts by itself, so the next deployment replaces it to resume the work.
  annotations: { "pulumi.com/replaceUnready": "true" },
  body: { spec },
  ...(after === undefined ? {} : { after }),
  options: {
    // The name depends on the content. Reverting a failed deployment needs the old name again, so that name must be
    // free.
    deleteBeforeReplace: true,
    // This is longer than the Job's own deadline, so that the Job's error message arrives first.
    customTimeouts: { create: `${spec.activeDeadlineSeconds + 60}s` },
  },
});

export interface AgentJobArgs extends Omit<OneShotJobArgs, "digest" | "spec"> {
  readonly agent: AgentRuntime;
  readonly run: AgentInvocation;
  /** Plain data that describes what the Job works on. The Job runs again when this data or its pod spec changes. */
  readonly subject: unknown;
  /** The time limit, in milliseconds. */
  readonly deadline: number;
}

export function agentJobObject({ agent, run, subject, deadline, ...args }: AgentJobArgs): KubernetesObjectSpec<"Job"> {
  const buildSpec = (invocation: AgentInvocation) =>
    oneShotJobSpec(args.labels, agentPodSpec(agent, invocation), toSecondsRoundedUp(deadline));
  // The digest omits the variables, because a preview must name the Job even if it does not know them yet.
  const digest = shortDigest({ spec: buildSpec({ ...run, variables: {} }), subject });
  return oneShotJobObject({ ...args, digest, spec: buildSpec(run) });
}
