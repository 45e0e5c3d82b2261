/** Builds the marker that begins a deployment, and the list and the CronJob that end it. */
import type { PlatformContext } from "../context.ts";
import { toSecondsRoundedUp } from "../shared/availability.ts";
import { combineDeferredStrings, deferred, type StringInput } from "../shared/deferred.ts";
import { agentPodSpec } from "../shared/jobs/agentPod.ts";
import { apiOnlyAgentRuntime } from "../shared/jobs/apiAccount.ts";
import { oneShotJobSpec } from "../shared/jobs/contentJob.ts";
import { cronJobSpec } from "../shared/jobs/cronJob.ts";
import { type ComponentSpec, objectIds, type PlatformObject } from "../shared/objects.ts";
import { repairAccountObjects } from "./account.ts";
import { restoreObjectsCommand } from "./job/index.ts";
import { LIST_KEY, PARTS_KEY } from "./job/objectList.ts";
import { DEPLOYMENT_MARKER_NAME, listSecretName, REPAIR_NAME, REVISION_ANNOTATION, REVISION_KEY } from "./names.ts";
import { listRepairTargets } from "./targets.ts";

const SCHEDULE = "*/2 * * * *";
const TIMEOUT_MS = 60_000;
/** The time that the pod needs to find a Kubernetes node and to pull its image, and that a long list takes. */
const JOB_OVERHEAD_MS = 240_000;

/** The key of the deferred value with one part of the list, in base64. stacks/objectList.ts provides the values. */
export const listPartDeferredKey = (part: number): string => `object list ${part}`;

/** The key of the deferred value that differs between deployments. It depends on all objects, so no component knows it. */
export const REVISION_DEFERRED_KEY = "deployment revision";
const revision = deferred(REVISION_DEFERRED_KEY);

export const deploymentMarkerObjects = (context: PlatformContext): PlatformObject[] => [
  {
    kind: "ConfigMap",
    id: "marker",
    name: DEPLOYMENT_MARKER_NAME,
    labels: context.labels("kafka-agent"),
    body: { data: { [REVISION_KEY]: revision } },
  },
];

export function repairObjects(context: PlatformContext, earlier: readonly ComponentSpec[]): PlatformObject[] {
  const { stack, rollout, agent, brokers } = context;
  const labels = context.labels("kafka-agent");
  const parts = Array.from({ length: rollout.objectListParts ?? 1 }, (_, part) => part);
  const account = repairAccountObjects(context, listRepairTargets(stack, earlier), parts.map(listSecretName));
  const listSecret = (
    part: number,
    data: Readonly<Record<string, StringInput>>,
    after: readonly PlatformObject[],
  ): PlatformObject => ({
    kind: "Secret",
    id: `list-${part}`,
    name: listSecretName(part),
    labels,
    ...(part === 0 && { annotations: { [REVISION_ANNOTATION]: revision } }),
    body: { data: { ...data, [LIST_KEY]: deferred(listPartDeferredKey(part)) } },
    after: objectIds(after),
  });
  const prerequisites = [...account, ...parts.slice(1).map((part) => listSecret(part, {}, []))];
  const pod = agentPodSpec(apiOnlyAgentRuntime(agent, REPAIR_NAME), {
    ...restoreObjectsCommand.withInput({}, TIMEOUT_MS),
    brokers,
    inputs: {},
    apiToken: true,
  });
  const job = oneShotJobSpec(labels, pod, toSecondsRoundedUp(TIMEOUT_MS + JOB_OVERHEAD_MS));
  return [
    ...prerequisites,
    // The repair acts on the list as soon as this Secret has the revision of the marker.
    listSecret(
      0,
      { [REVISION_KEY]: combineDeferredStrings([revision], btoa), [PARTS_KEY]: btoa(String(parts.length)) },
      prerequisites,
    ),
    // `destroy` deletes in the opposite order, so the CronJob is gone before any object that it would restore.
    {
      kind: "CronJob",
      id: "schedule",
      name: REPAIR_NAME,
      labels,
      body: { spec: cronJobSpec(SCHEDULE, job) },
      after: ["list-0"],
    },
  ];
}
