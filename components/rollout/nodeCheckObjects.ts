/** The objects with which the preflight checks images and replaces pods that are stuck, see preflight/images.ts and repair.ts. */
import type { types } from "@pulumi/kubernetes";
import { seconds } from "../shared/availability.ts";
import { shortDigest } from "../shared/digest.ts";
import type { AgentRuntime } from "../shared/jobs/agentPod.ts";
import { apiAccountObjects, apiRuntime } from "../shared/jobs/apiAccount.ts";
import { agentJobObject, jobObject, jobSpec } from "../shared/jobs/contentJob.ts";
import { IMAGE_CHECK, type Labels, selector, WITHOUT_MESH } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { withoutAwait } from "../shared/partObjects.ts";
import { anywhere, containerResources, hardenedContainer, hardenedPod } from "../shared/pod.ts";
import { repairRole } from "./job.ts";
import { imageSetting } from "./preflight/containerState.ts";
import { IMAGE_CHECK_LABEL } from "./preflight/images.ts";
import type { PlannedNodes } from "./preflight/nodeChecks.ts";
import type { PlannedSet } from "./preflight/nodePods.ts";
import { containersOf, type NodeTemplate, templateFingerprint } from "./preflight/podTemplate.ts";

/** A StatefulSet of brokers, controllers or ZooKeeper members, with its final pod template. */
export interface NodeSetTemplate extends Omit<PlannedSet, "template"> {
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
  readonly isNew: boolean;
  /** The deadline of the preflight Job, in milliseconds. */
  readonly deadline: number;
}

export interface NodeCheckObjects {
  readonly planned: PlannedNodes;
  /** Objects that the preflight Job waits for. */
  readonly before: readonly PlatformObject[];
  readonly after: readonly PlatformObject[];
}

/** Seconds in which a Kubernetes node must pull the agent's image. A new cluster may be pulling many other images at that time. */
const AGENT_PULL_SECONDS = { first: 300, later: 120 };
const REPAIR_OVERHEAD_MS = 60_000;

/** @param preflight the id of the preflight Job */
export function nodeCheckObjects(args: NodeCheckArgs, preflight: string): NodeCheckObjects {
  const sets = args.sets.map((set) => ({ ...set, template: templateFingerprint(set.template) }));
  const { imageCheck, deployment } = imageCheckOf(args);
  const repair = agentJobObject({
    id: "repair",
    labels: args.labels,
    name: "kafka-repair",
    agent: apiRuntime(args.agent, args.name),
    run: { ...repairRole.order({ sets }, args.deadline), brokers: args.brokers, inputs: {}, apiToken: true },
    subject: null,
    deadline: args.deadline + REPAIR_OVERHEAD_MS,
    after: [preflight],
  });
  return {
    planned: { sets, imageCheck },
    before: [...apiAccountObjects(args, permissions(sets)), deployment, ...(args.checks ? [agentImageJob(args)] : [])],
    // The Job waits for the update of the StatefulSets, so they must not wait for the Job.
    after: [{ ...repair, annotations: withoutAwait }],
  };
}

function permissions(sets: readonly PlannedSet[]): types.input.rbac.v1.PolicyRule[] {
  const pods = sets.flatMap(({ name, replicas }) => Array.from({ length: replicas }, (_, index) => `${name}-${index}`));
  const apps = { apiGroups: ["apps"] };
  return [
    // The names of revisions and of the image check's pod are not known in advance.
    { apiGroups: [""], resources: ["pods"], verbs: ["get", "list"] },
    { ...apps, resources: ["controllerrevisions"], verbs: ["get"] },
    { ...apps, resources: ["statefulsets"], resourceNames: sets.map(({ name }) => name), verbs: ["get"] },
    { ...apps, resources: ["deployments"], resourceNames: [IMAGE_CHECK], verbs: ["get"] },
    { ...apps, resources: ["deployments/scale"], resourceNames: [IMAGE_CHECK], verbs: ["patch"] },
    { apiGroups: [""], resources: ["pods"], resourceNames: pods, verbs: ["delete"] },
  ];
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
      resources: containerResources({ requests: { cpu: "0", memory: "0" }, limits: agent.resources.limits }),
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
 * that image, and runs again only when the image changes. The deadline of its pod starts once a Kubernetes node has accepted the pod.
 */
function agentImageJob({ agent, labels, isNew, deadline }: NodeCheckArgs): PlatformObject {
  const pod: types.input.core.v1.PodSpec = {
    ...hardenedPod,
    ...anywhere(agent.nodes),
    serviceAccountName: agent.serviceAccount,
    restartPolicy: "Never",
    activeDeadlineSeconds: isNew ? AGENT_PULL_SECONDS.first : AGENT_PULL_SECONDS.later,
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
