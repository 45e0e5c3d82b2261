/**
 * Builds the Kubernetes objects that the preflight needs to check images and to replace stuck pods. See
 * components/rollout/job/preflight/images.ts and components/rollout/job/preflight/repair.ts.
 */
import type { types } from "@pulumi/kubernetes";
import { toSecondsRoundedUp } from "../shared/availability.ts";
import { SKIP_AWAIT_ANNOTATION, serviceAccountObject } from "../shared/commonObjects.ts";
import { shortDigest } from "../shared/digest.ts";
import { type AgentRuntime, agentPodSpec } from "../shared/jobs/agentPod.ts";
import { apiOnlyAgentRuntime, rbacRoleObjects, serviceAccountWithRoleObjects } from "../shared/jobs/apiAccount.ts";
import { agentJobObject, oneShotJobObject, oneShotJobSpec } from "../shared/jobs/contentJob.ts";
import {
  appSelector,
  IMAGE_CHECK_APP,
  IMAGE_CHECK_LABEL,
  type Labels,
  SERVICE_MESH_OPT_OUT,
} from "../shared/labels.ts";
import { objectIds, type PlatformObject } from "../shared/objects.ts";
import {
  containerResources,
  HARDENED_CONTAINER_SPEC,
  HARDENED_POD_SPEC,
  statelessPodPlacement,
} from "../shared/pod.ts";
import { repairPodsCommand } from "./job/index.ts";
import { imageSettingPath } from "./job/preflight/containerState.ts";
import type { KubernetesPreflightPlan } from "./job/preflight/nodeChecks.ts";
import type { PlannedStatefulSet } from "./job/preflight/nodePods.ts";
import {
  type NodePodTemplate,
  podTemplateFingerprint,
  templateContainers,
  templateMetadataKeys,
} from "./job/preflight/podTemplate.ts";

/** A StatefulSet of brokers, controllers or ZooKeeper members, with its final pod template. */
export interface NodeSetTemplate extends Omit<PlannedStatefulSet, "template" | "metadataKeys"> {
  readonly template: NodePodTemplate;
}

export interface NodeCheckArgs {
  /** The name of the preflight's ServiceAccount and Role. */
  readonly name: string;
  readonly labels: Labels;
  readonly agent: AgentRuntime;
  /** The StatefulSets, in the order in which the deployment updates them. */
  readonly sets: readonly NodeSetTemplate[];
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
  readonly after: readonly PlatformObject[];
}

/** Seconds in which a Kubernetes node must pull the agent's image. `up` reports a wrong name at the first failed pull. */
const AGENT_PULL_SECONDS = 600;
/** The name prefix of the repair Job, and the name of its ServiceAccount and Role. */
const REPAIR_JOB_NAME = "kafka-repair";
const REPAIR_OVERHEAD_MS = 60_000;

/**
 * Returns the objects for the image check and the repair Job.
 * @param preflight the id of the preflight Job
 */
export function nodeCheckObjects(args: NodeCheckArgs, preflight: string): NodeCheckObjects {
  const sets = args.sets.map((set) => ({
    ...set,
    template: podTemplateFingerprint(set.template),
    metadataKeys: templateMetadataKeys(set.template),
  }));
  const { imageCheck, deployment } = buildImageCheck(args);
  const { labels, imagePullSecrets } = args;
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
    before: [
      ...serviceAccountWithRoleObjects(args, preflightRules(sets)),
      deployment,
      ...(args.checks ? [agentImageJob(args)] : []),
    ],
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

const preflightRules = (sets: readonly PlannedStatefulSet[]): PolicyRule[] => [
  ...readRules(sets),
  // The pod of the image check is found by its label.
  { apiGroups: [""], resources: ["pods"], verbs: ["list"] },
  { apiGroups: ["apps"], resources: ["deployments"], resourceNames: [IMAGE_CHECK_APP], verbs: ["get"] },
  { apiGroups: ["apps"], resources: ["deployments/scale"], resourceNames: [IMAGE_CHECK_APP], verbs: ["patch"] },
];

function repairRules(sets: readonly PlannedStatefulSet[]): PolicyRule[] {
  const pods = sets.flatMap(({ name, replicas }) => Array.from({ length: replicas }, (_, index) => `${name}-${index}`));
  return [...readRules(sets), { apiGroups: [""], resources: ["pods"], resourceNames: pods, verbs: ["delete"] }];
}

function buildImageCheck({ sets, labels, agent, imagePullSecrets }: NodeCheckArgs) {
  const allImages = sets.flatMap(({ template }) =>
    templateContainers(template).map(({ name, image, imagePullPolicy }) => ({
      image,
      imagePullPolicy,
      setting: imageSettingPath(template.metadata?.labels?.["app"] ?? "", name),
    })),
  );
  const distinct = allImages
    .filter(({ image }, index) => allImages.findIndex((other) => other.image === image) === index)
    .map((entry, index) => ({ ...entry, container: `image-${index}` }));
  // The first StatefulSet has the selector of `scheduling`, because only pools can differ, and they follow the controllers.
  const { nodeSelector = {} } = sets[0]?.template.spec ?? {};
  const { limits } = containerResources({ requests: { cpu: "0", memory: "0" }, limits: agent.resources.limits });
  // A template lists pull Secrets only if `additions` has some, and then it also lists those of its account.
  const ownSecrets = new Set(
    sets.flatMap(({ template }) => template.spec.imagePullSecrets ?? []).map(({ name }) => name),
  );
  const pod: types.input.core.v1.PodSpec = {
    ...HARDENED_POD_SPEC,
    ...statelessPodPlacement(agent.nodes),
    ...(Object.keys(nodeSelector).length > 0 ? { nodeSelector } : {}),
    ...(ownSecrets.size > 0 ? { imagePullSecrets: [...ownSecrets].map((name) => ({ name })) } : {}),
    // This account has no permissions, and the same pull secrets as the accounts of the nodes.
    serviceAccountName: agent.serviceAccount,
    terminationGracePeriodSeconds: 1,
    containers: distinct.map(({ container, image, imagePullPolicy }) => ({
      ...HARDENED_CONTAINER_SPEC,
      name: container,
      image,
      ...(imagePullPolicy === undefined ? {} : { imagePullPolicy }),
      // The kubelet pulls an image before it looks for the command. Nothing runs, so the image needs no shell.
      command: ["/only-the-pull-is-checked"],
      // Without requests, the pod fits into a full quota and onto a full Kubernetes node.
      resources: { requests: { cpu: "0", memory: "0", "ephemeral-storage": "0" }, limits },
    })),
  };
  const digest = shortDigest({ pod, imagePullSecrets });
  // With its own `app` label, the pod gets neither the network access of the agent nor the additions that are meant for Jobs.
  const selectorLabels = appSelector(IMAGE_CHECK_APP);
  const deploymentLabels = { ...labels, ...selectorLabels, "app.kubernetes.io/name": IMAGE_CHECK_APP };
  const podLabels = { ...deploymentLabels, ...SERVICE_MESH_OPT_OUT.labels, [IMAGE_CHECK_LABEL]: digest };
  const deployment: PlatformObject = {
    kind: "Deployment",
    id: "images",
    name: IMAGE_CHECK_APP,
    labels: deploymentLabels,
    // The preflight becomes a manager of the field `replicas`, and leaves it at 1 if it is killed.
    annotations: { ...SKIP_AWAIT_ANNOTATION, "pulumi.com/patchForce": "true" },
    body: {
      spec: {
        replicas: 0,
        revisionHistoryLimit: 0,
        strategy: { type: "Recreate" },
        selector: { matchLabels: selectorLabels },
        template: { metadata: { labels: podLabels, annotations: SERVICE_MESH_OPT_OUT.annotations }, spec: pod },
      },
    },
  };
  const images = distinct.map(({ container, image, setting }) => ({ container, image, setting }));
  return { imageCheck: { digest, images, nodeSelector }, deployment };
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
    activeDeadlineSeconds: AGENT_PULL_SECONDS,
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
