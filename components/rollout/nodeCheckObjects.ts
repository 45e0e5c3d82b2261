/**
 * Builds the Kubernetes objects that the preflight needs to check images and to replace stuck pods. See
 * components/rollout/job/preflight/images.ts and components/rollout/job/preflight/repair.ts.
 */
import type { types } from "@pulumi/kubernetes";
import { IMAGE_DOWNLOAD_MS, toSecondsRoundedUp } from "../shared/availability.ts";
import { SKIP_AWAIT_ANNOTATION, serviceAccountObject } from "../shared/commonObjects.ts";
import { shortDigest } from "../shared/digest.ts";
import { type AgentRuntime, agentPodSpec } from "../shared/jobs/agentPod.ts";
import { apiOnlyAgentRuntime, rbacRoleObjects, serviceAccountWithRoleObjects } from "../shared/jobs/apiAccount.ts";
import { agentJobObject, oneShotJobObject, oneShotJobSpec } from "../shared/jobs/contentJob.ts";
import type { Labels } from "../shared/labels.ts";
import { objectIds, type PlatformObject } from "../shared/objects.ts";
import { HARDENED_CONTAINER_SPEC, HARDENED_POD_SPEC, statelessPodPlacement } from "../shared/pod.ts";
import { applicationImageCheckObjects, listImageCheckDeployments, nodeImageCheck } from "./imageCheckObjects.ts";
import type { CheckedWorkload } from "./imageProbes.ts";
import { repairPodsCommand } from "./job/index.ts";
import type { KubernetesPreflightPlan } from "./job/preflight/nodeChecks.ts";
import type { PlannedStatefulSet } from "./job/preflight/nodePods.ts";
import { podTemplateFingerprint, templateMetadataKeys } from "./job/preflight/podTemplate.ts";

/** A StatefulSet of brokers, controllers or ZooKeeper members, with its final pod template. */
export type NodeSetTemplate = Omit<PlannedStatefulSet, "template" | "metadataKeys"> & CheckedWorkload;

export interface NodeCheckArgs {
  /** The name of the preflight's ServiceAccount and Role. */
  readonly name: string;
  readonly labels: Labels;
  readonly agent: AgentRuntime;
  /** The StatefulSets, in the order in which the deployment updates them. */
  readonly sets: readonly NodeSetTemplate[];
  /** The other workloads, such as Connect and the web UI. */
  readonly applications?: readonly CheckedWorkload[] | undefined;
  readonly imagePullSecrets: readonly string[] | undefined;
  readonly brokers: string;
  /** False if the stack overrides the rule `preflight`. */
  readonly checks: boolean;
  /** The deadline of the preflight Job, in milliseconds. */
  readonly deadline: number;
}

export interface NodeCheckObjects {
  readonly planned: KubernetesPreflightPlan;
  /** Objects that the preflight Job waits for. */
  readonly before: readonly PlatformObject[];
  /** Objects that the preflight Job does not wait for. */
  readonly after: readonly PlatformObject[];
}

/** The name prefix of the repair Job, and the name of its ServiceAccount and Role. */
const REPAIR_JOB_NAME = "kafka-repair";
const REPAIR_OVERHEAD_MS = 60_000;

/**
 * Returns the objects for the image check and the repair Job.
 * @param preflight the id of the preflight Job
 */
export function nodeCheckObjects(args: NodeCheckArgs, preflight: string): NodeCheckObjects {
  const sets = args.sets.map(({ initScript: _script, addedContainers: _added, ...set }) => ({
    ...set,
    template: podTemplateFingerprint(set.template),
    metadataKeys: templateMetadataKeys(set.template),
  }));
  const { imageCheck, deployment } = nodeImageCheck(args);
  const { labels, imagePullSecrets } = args;
  const account = serviceAccountWithRoleObjects(args, preflightRules(sets, listImageCheckDeployments(args)));
  // The Jobs run one after another, because a quota may have room for only one, and a kubelet downloads one image at a time.
  const agentImage = args.checks ? [agentImageJob(args)] : [];
  const applicationCheck = args.checks
    ? applicationImageCheckObjects(args, objectIds([...account, ...agentImage]))
    : [];
  const repairAccount = [
    { ...serviceAccountObject(REPAIR_JOB_NAME, labels, { imagePullSecrets }), id: "repair-account" },
    ...rbacRoleObjects({ name: REPAIR_JOB_NAME, labels, prefix: "repair-" }, repairRules(sets)),
  ];
  const repair = agentJobObject({
    id: "repair",
    labels,
    name: REPAIR_JOB_NAME,
    agent: apiOnlyAgentRuntime(args.agent, REPAIR_JOB_NAME),
    run: { ...repairPodsCommand.withInput({ sets }, args.deadline), brokers: args.brokers, inputs: {}, apiToken: true },
    subject: null,
    deadline: args.deadline + REPAIR_OVERHEAD_MS,
    after: [preflight, ...objectIds(repairAccount)],
  });
  return {
    planned: { sets, imageCheck },
    before: [...account, deployment, ...agentImage, ...applicationCheck],
    // The Job waits for the update of the StatefulSets, so they must not wait for the Job.
    // It needs no `replaceUnready`, because the deployment after an unfinished one renames every Job (see forceFullUpdate).
    after: [...repairAccount, { ...repair, annotations: SKIP_AWAIT_ANNOTATION }],
  };
}

type PolicyRule = types.input.rbac.v1.PolicyRule;

/** The names of revisions are not known in advance, and a StatefulSet may still have more pods than planned. */
const readRules = (sets: readonly PlannedStatefulSet[]): PolicyRule[] => [
  { apiGroups: [""], resources: ["pods"], verbs: ["get"] },
  { apiGroups: ["apps"], resources: ["controllerrevisions"], verbs: ["get"] },
  { apiGroups: ["apps"], resources: ["statefulsets"], resourceNames: sets.map(({ name }) => name), verbs: ["get"] },
];

const preflightRules = (sets: readonly PlannedStatefulSet[], imageChecks: string[]): PolicyRule[] => [
  ...readRules(sets),
  // The pod of the image check is found by its label.
  { apiGroups: [""], resources: ["pods"], verbs: ["list"] },
  { apiGroups: ["apps"], resources: ["deployments"], resourceNames: imageChecks, verbs: ["get"] },
  { apiGroups: ["apps"], resources: ["deployments/scale"], resourceNames: imageChecks, verbs: ["patch"] },
];

function repairRules(sets: readonly PlannedStatefulSet[]): PolicyRule[] {
  const pods = sets.flatMap(({ name, replicas }) => Array.from({ length: replicas }, (_, index) => `${name}-${index}`));
  return [...readRules(sets), { apiGroups: [""], resources: ["pods"], resourceNames: pods, verbs: ["delete"] }];
}

/**
 * The preflight itself runs in the agent's image, so it cannot report that this image is missing. This Job does nothing but start
 * that image. It runs again whenever its spec changes, and after an unfinished deployment. The deadline of its pod starts once a
 * Kubernetes node has accepted the pod, and the deadline of the preflight Job also applies.
 */
function agentImageJob({ agent, labels, deadline }: NodeCheckArgs): PlatformObject {
  const pod: types.input.core.v1.PodSpec = {
    ...HARDENED_POD_SPEC,
    ...statelessPodPlacement(agent.nodes),
    serviceAccountName: agent.serviceAccount,
    restartPolicy: "Never",
    activeDeadlineSeconds: toSecondsRoundedUp(IMAGE_DOWNLOAD_MS),
    // Additions to the Jobs may mount the volumes that all of them have. The kubelet ignores a volume that nothing mounts.
    volumes:
      agentPodSpec({ ...agent, login: undefined }, { role: "", args: [], brokers: "", inputs: {} }).volumes ?? [],
    containers: [
      {
        ...HARDENED_CONTAINER_SPEC,
        // Pulumi's error quotes this name, and it is the only text that a pod without an image can show.
        name: "check-the-setting-agent-image",
        image: agent.image,
        command: ["node", "--version"],
        resources: agent.resources,
      },
    ],
  };
  const spec = oneShotJobSpec(labels, pod, toSecondsRoundedUp(deadline));
  return oneShotJobObject({ id: "agent-image", labels, name: "kafka-agent-image", digest: shortDigest(spec), spec });
}
