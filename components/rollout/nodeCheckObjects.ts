/** The objects with which the preflight checks images and replaces pods that are stuck, see preflight/images.ts and repair.ts. */
import type { types } from "@pulumi/kubernetes";
import { seconds } from "../shared/availability.ts";
import { shortDigest } from "../shared/digest.ts";
import { type AgentRuntime, agentPod } from "../shared/jobs/agentPod.ts";
import { apiAccountObjects, apiRuntime, roleObjects } from "../shared/jobs/apiAccount.ts";
import { agentJobObject, jobObject, jobSpec } from "../shared/jobs/contentJob.ts";
import { IMAGE_CHECK, type Labels, selector, WITHOUT_MESH } from "../shared/labels.ts";
import { idsOf, type PlatformObject } from "../shared/objects.ts";
import { accountObject, withoutAwait } from "../shared/partObjects.ts";
import { anywhere, containerResources, hardenedContainer, hardenedPod } from "../shared/pod.ts";
import { repairRole } from "./job.ts";
import { imageSetting } from "./preflight/containerState.ts";
import { IMAGE_CHECK_LABEL } from "./preflight/images.ts";
import type { PlannedNodes } from "./preflight/nodeChecks.ts";
import type { PlannedSet } from "./preflight/nodePods.ts";
import { containersOf, metadataKeysOf, type NodeTemplate, templateFingerprint } from "./preflight/podTemplate.ts";

/** A StatefulSet of brokers, controllers or ZooKeeper members, with its final pod template. */
export interface NodeSetTemplate extends Omit<PlannedSet, "template" | "metadataKeys"> {
  readonly template: NodeTemplate;
}

export interface NodeCheckArgs {
  /** The name of the preflight's ServiceAccount and Role. */
  readonly name: string;
  readonly labels: Labels;
  readonly agent: AgentRuntime;
  /** In the order in which the deployment updates them. */
  readonly sets: readonly NodeSetTemplate[];
  readonly imagePullSecrets: readonly string[] | undefined;
  readonly brokers: string;
  /** False if the stack overrides the rule `preflight`. */
  readonly checks: boolean;
  /** The deadline of the preflight Job, in milliseconds. */
  readonly deadline: number;
}

export interface NodeCheckObjects {
  readonly planned: PlannedNodes;
  /** Objects that the preflight Job waits for. */
  readonly before: readonly PlatformObject[];
  readonly after: readonly PlatformObject[];
}

/** Seconds in which a Kubernetes node must pull the agent's image. `deploy up` reports a wrong name at the first failed pull. */
const AGENT_PULL_SECONDS = 600;
/** The name of the repair Job before its hash, and of its ServiceAccount and Role. */
const REPAIR = "kafka-repair";
const REPAIR_OVERHEAD_MS = 60_000;

/** @param preflight the id of the preflight Job */
export function nodeCheckObjects(args: NodeCheckArgs, preflight: string): NodeCheckObjects {
  const sets = args.sets.map((set) => ({
    ...set,
    template: templateFingerprint(set.template),
    metadataKeys: metadataKeysOf(set.template),
  }));
  const { imageCheck, deployment } = imageCheckOf(args);
  const { labels, imagePullSecrets } = args;
  const repairAccount = [
    { ...accountObject(REPAIR, labels, { imagePullSecrets }), id: "repair-account" },
    ...roleObjects({ name: REPAIR, labels, prefix: "repair-" }, repairRules(sets)),
  ];
  const repair = agentJobObject({
    id: "repair",
    labels,
    name: REPAIR,
    agent: apiRuntime(args.agent, REPAIR),
    run: { ...repairRole.order({ sets }, args.deadline), brokers: args.brokers, inputs: {}, apiToken: true },
    subject: null,
    deadline: args.deadline + REPAIR_OVERHEAD_MS,
    after: [preflight, ...idsOf(repairAccount)],
  });
  return {
    planned: { sets, imageCheck },
    before: [
      ...apiAccountObjects(args, preflightRules(sets)),
      deployment,
      ...(args.checks ? [agentImageJob(args)] : []),
    ],
    // The Job waits for the update of the StatefulSets, so they must not wait for the Job.
    // It needs no `replaceUnready`, because the deployment after an unfinished one renames every Job (see forceFullUpdate).
    after: [...repairAccount, { ...repair, annotations: withoutAwait }],
  };
}

type PolicyRule = types.input.rbac.v1.PolicyRule;

/** The names of revisions are not known in advance, and a StatefulSet may still have more pods than planned. */
const readRules = (sets: readonly PlannedSet[]): PolicyRule[] => [
  { apiGroups: [""], resources: ["pods"], verbs: ["get"] },
  { apiGroups: ["apps"], resources: ["controllerrevisions"], verbs: ["get"] },
  { apiGroups: ["apps"], resources: ["statefulsets"], resourceNames: sets.map(({ name }) => name), verbs: ["get"] },
];

const preflightRules = (sets: readonly PlannedSet[]): PolicyRule[] => [
  ...readRules(sets),
  // The pod of the image check is found by its label.
  { apiGroups: [""], resources: ["pods"], verbs: ["list"] },
  { apiGroups: ["apps"], resources: ["deployments"], resourceNames: [IMAGE_CHECK], verbs: ["get"] },
  { apiGroups: ["apps"], resources: ["deployments/scale"], resourceNames: [IMAGE_CHECK], verbs: ["patch"] },
];

function repairRules(sets: readonly PlannedSet[]): PolicyRule[] {
  const pods = sets.flatMap(({ name, replicas }) => Array.from({ length: replicas }, (_, index) => `${name}-${index}`));
  return [...readRules(sets), { apiGroups: [""], resources: ["pods"], resourceNames: pods, verbs: ["delete"] }];
}

function imageCheckOf({ sets, labels, agent, imagePullSecrets }: NodeCheckArgs) {
  const all = sets.flatMap(({ template }) =>
    containersOf(template).map(({ name, image, imagePullPolicy }) => ({
      image,
      imagePullPolicy,
      setting: imageSetting(template.metadata?.labels?.["app"] ?? "", name),
    })),
  );
  const distinct = all
    .filter(({ image }, index) => all.findIndex((other) => other.image === image) === index)
    .map((one, index) => ({ ...one, container: `image-${index}` }));
  // All nodes of a stack share the setting `scheduling`.
  const { nodeSelector = {} } = sets[0]?.template.spec ?? {};
  const { limits } = containerResources({ requests: { cpu: "0", memory: "0" }, limits: agent.resources.limits });
  const pod: types.input.core.v1.PodSpec = {
    ...hardenedPod,
    ...anywhere(agent.nodes),
    ...(Object.keys(nodeSelector).length > 0 ? { nodeSelector } : {}),
    // This account has no permissions, and the same pull secrets as the accounts of the nodes.
    serviceAccountName: agent.serviceAccount,
    terminationGracePeriodSeconds: 1,
    containers: distinct.map(({ container, image, imagePullPolicy }) => ({
      ...hardenedContainer,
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
  const selected = selector(IMAGE_CHECK);
  const ownLabels = { ...labels, ...selected, "app.kubernetes.io/name": IMAGE_CHECK };
  const podLabels = { ...ownLabels, ...WITHOUT_MESH.labels, [IMAGE_CHECK_LABEL]: digest };
  const deployment: PlatformObject = {
    kind: "Deployment",
    id: "images",
    name: IMAGE_CHECK,
    labels: ownLabels,
    // The preflight becomes a manager of the field `replicas`, and leaves it at 1 if it is killed.
    annotations: { ...withoutAwait, "pulumi.com/patchForce": "true" },
    body: {
      spec: {
        replicas: 0,
        revisionHistoryLimit: 0,
        strategy: { type: "Recreate" },
        selector: { matchLabels: selected },
        template: { metadata: { labels: podLabels, annotations: WITHOUT_MESH.annotations }, spec: pod },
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
    ...hardenedPod,
    ...anywhere(agent.nodes),
    serviceAccountName: agent.serviceAccount,
    restartPolicy: "Never",
    activeDeadlineSeconds: AGENT_PULL_SECONDS,
    // Additions to the Jobs may mount the volumes that all of them have. The kubelet ignores a volume that nothing mounts.
    volumes: agentPod({ ...agent, login: undefined }, { role: "", args: [], brokers: "", inputs: {} }).volumes ?? [],
    containers: [
      {
        ...hardenedContainer,
        // Pulumi's error quotes this name, and it is the only text that a pod without an image can show.
        name: "check-the-setting-agent-image",
        image: agent.image,
        command: ["node", "--version"],
        resources: agent.resources,
      },
    ],
  };
  const spec = jobSpec(labels, pod, seconds(deadline));
  return jobObject({ id: "agent-image", labels, name: "kafka-agent-image", digest: shortDigest(spec), spec });
}
