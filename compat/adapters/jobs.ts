/** Creates one-shot Jobs under a resource name and options that the caller chooses. */
import * as k8s from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import * as jobs from "../../components/shared/jobs/contentJob.ts";
import type { KubernetesObjectSpec } from "../../components/shared/objects.ts";

type WithNamespace<Args> = Omit<Args, "id" | "after"> & { readonly namespace: pulumi.Input<string> };

export type OneShotJobResourceArgs = WithNamespace<jobs.OneShotJobArgs>;
export type AgentJobArgs = WithNamespace<jobs.AgentJobArgs>;

export interface OneShotJobResource {
  readonly resource: k8s.batch.v1.Job;
  /** The Job's name in the cluster. */
  readonly name: pulumi.Output<string>;
}

function createJob(
  resourceName: string,
  { name, labels, annotations = {}, body, options }: KubernetesObjectSpec<"Job">,
  namespace: pulumi.Input<string>,
  opts: pulumi.CustomResourceOptions,
): OneShotJobResource {
  const args = { ...body, metadata: { namespace, name, labels, annotations } } as k8s.batch.v1.JobArgs;
  const resource = new k8s.batch.v1.Job(resourceName, args, { ...opts, ...options });
  return { resource, name: resource.metadata.name };
}

export const createOneShotJob = (
  name: string,
  args: OneShotJobResourceArgs,
  opts: pulumi.CustomResourceOptions,
): OneShotJobResource => createJob(name, jobs.oneShotJobObject({ ...args, id: name }), args.namespace, opts);

export const createAgentJob = (
  name: string,
  args: AgentJobArgs,
  opts: pulumi.CustomResourceOptions,
): OneShotJobResource => createJob(name, jobs.agentJobObject({ ...args, id: name }), args.namespace, opts);
