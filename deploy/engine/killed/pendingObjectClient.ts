/** Looks up a pending object in the cluster that its provider in the state refers to. */
import { type KubernetesObjectApi, PatchStrategy } from "@kubernetes/client-node";
import { createObjectApi } from "../../../stacks/apiServer/objectApi.ts";
import { describeApiError, ignoreStatus } from "../../../stacks/apiServer/retry.ts";
import { readStoredText } from "../../../stacks/ownership/footprint.ts";
import { providerAccess } from "../clusterGuard.ts";
import type { PendingObject, PendingObjectClient, StateResource } from "./pendingCreates.ts";

/** The Job's log may explain what happened, so it is kept for a while. */
const JOB_LIFETIME_SECONDS = 3_600;

const toHeader = ({ apiVersion, kind, metadata }: PendingObject) => ({ apiVersion, kind, metadata: { ...metadata } });

const explainFailure =
  ({ kind, metadata }: PendingObject) =>
  (error: unknown): never => {
    throw new Error(`A request for ${kind} ${metadata.name} failed (${describeApiError(error)}).`, { cause: error });
  };

/** @param resources the state's resources with decrypted secrets, because a kubeconfig may be a secret */
export function createPendingObjectClient(
  resources: readonly StateResource[],
  env: NodeJS.ProcessEnv,
  workDir: string,
): PendingObjectClient {
  const connect = ({ resource }: PendingObject): KubernetesObjectApi | undefined => {
    const provider = resources.find(({ urn }) => resource.provider?.startsWith(`${urn}::`));
    if (provider === undefined || readStoredText(provider.inputs, "renderYamlToDirectory")) return undefined;
    return createObjectApi(providerAccess(provider.inputs, env, workDir));
  };
  return {
    find: async (object) => {
      const found = await connect(object)
        ?.read(toHeader(object))
        .catch(ignoreStatus(404))
        .catch(explainFailure(object));
      if (found?.metadata === undefined) return undefined;
      const { uid, labels = {}, managedFields = [], deletionTimestamp } = found.metadata;
      const fieldManager = managedFields.find(({ manager }) => manager?.startsWith("pulumi-kubernetes"))?.manager;
      // Another stack's object with the same name differs in a label, such as the environment.
      const { labels: wanted = {} } = object.resource.inputs?.["metadata"] as { readonly labels?: object };
      const isOwn = Object.entries(wanted).every(([key, value]) => labels[key] === value);
      return uid && fieldManager && isOwn && !deletionTimestamp ? { uid, fieldManager } : undefined;
    },
    expireJob: async (job) => {
      const patch = { ...toHeader(job), spec: { ttlSecondsAfterFinished: JOB_LIFETIME_SECONDS } };
      await connect(job)
        ?.patch(patch, undefined, undefined, undefined, undefined, PatchStrategy.MergePatch)
        .catch(ignoreStatus(404))
        .catch(explainFailure(job));
    },
  };
}
