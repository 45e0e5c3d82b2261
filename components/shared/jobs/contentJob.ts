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
    // Delete the old Job before creating its replacement, so that the old name is free again. Reverting a failed
    // deployment restores the old content, and so needs the Job name with the old digest.
    deleteBeforeReplace: true,
    // Pulumi waits a minute longer than the Job's deadline, so that the user sees the Job's error instead of a Pulumi
    // timeout.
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
  // Leave the environment variables out of the digest. Their values may be unknown during a preview, which must still
  // compute the Job's name.
  const digest = shortDigest({ spec: buildSpec({ ...run, variables: {} }), subject });
  return oneShotJobObject({ ...args, digest, spec: buildSpec(run) });
}
