/** Builds the Deployments with which Jobs check images. See components/rollout/job/preflight/images.ts. */
import { isDeepStrictEqual } from "node:util";
import type { types } from "@pulumi/kubernetes";
import { IMAGE_DOWNLOAD_MS } from "../shared/availability.ts";
import { SKIP_AWAIT_ANNOTATION } from "../shared/commonObjects.ts";
import { shortDigest } from "../shared/digest.ts";
import type { AgentRuntime } from "../shared/jobs/agentPod.ts";
import { apiOnlyAgentRuntime } from "../shared/jobs/apiAccount.ts";
import { agentJobObject } from "../shared/jobs/contentJob.ts";
import { JOB_OVERHEAD_MS } from "../shared/jobs/rebalance.ts";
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
  emptyDirVolume,
  HARDENED_CONTAINER_SPEC,
  HARDENED_POD_SPEC,
  HOSTNAME_LABEL,
  statelessPodPlacement,
} from "../shared/pod.ts";
import { type CheckedWorkload, type ImageProbe, listImageProbes } from "./imageProbes.ts";
import { checkImagesCommand } from "./job/index.ts";
import type { ImageCheckSpec } from "./job/preflight/images.ts";
import { ROLLOUT_ACCOUNT } from "./names.ts";

interface CheckedNodeSet extends CheckedWorkload {
  /** Whether the set is the default pool of brokers, and has pods. */
  readonly isDefaultPool?: boolean;
}

export interface ImageCheckArgs {
  /** The name of the preflight's ServiceAccount. */
  readonly name: string;
  readonly labels: Labels;
  readonly agent: AgentRuntime;
  readonly imagePullSecrets: readonly string[] | undefined;
  readonly brokers: string;
  /** The StatefulSets of the nodes, in the order in which the deployment updates them. */
  readonly sets: readonly CheckedNodeSet[];
  /** The other workloads, such as Connect and the web UI. */
  readonly applications?: readonly CheckedWorkload[] | undefined;
}

type PodSpec = types.input.core.v1.PodSpec;

export interface ImageCheck {
  readonly imageCheck: ImageCheckSpec;
  readonly deployment: PlatformObject;
}

/** The pods that one Deployment of the image check stands for. */
interface CheckTarget {
  readonly id: string;
  readonly name: string;
  readonly workloads: readonly CheckedWorkload[];
  readonly probes: readonly ImageProbe[];
  readonly nodeSelector: Labels;
  /** Defaults to the tolerations of the agent. */
  readonly tolerations?: PodSpec["tolerations"];
  /** The `app` label of the pods whose Kubernetes nodes the check prefers. */
  readonly preferredApp?: string;
}

const appOf = ({ template }: CheckedWorkload): string => template.metadata?.labels?.["app"] ?? "";

/** Returns the pod whose placement the check copies. If all brokers are in pools, it is the controllers' pod. */
const modelPodOf = ({
  sets,
}: ImageCheckArgs): (CheckedWorkload["template"]["spec"] & Pick<PodSpec, "tolerations">) | undefined =>
  (sets.find(({ isDefaultPool }) => isDefaultPool) ?? sets[0])?.template.spec;

const nodeSelectorOf = (args: ImageCheckArgs): Labels => modelPodOf(args)?.nodeSelector ?? {};

export function nodeImageCheck(args: ImageCheckArgs): ImageCheck {
  const { sets } = args;
  return buildImageCheck(args, {
    id: "images",
    name: IMAGE_CHECK_APP,
    workloads: sets,
    probes: listImageProbes(sets),
    nodeSelector: nodeSelectorOf(args),
    tolerations: modelPodOf(args)?.tolerations,
    // A single broker would otherwise be down while its Kubernetes node downloads the image.
    preferredApp: sets.map(appOf).at(-1) ?? "",
  });
}

/** Returns the permissions that the preflight's account needs for the check. */
export function imageCheckRules(args: ImageCheckArgs): types.input.rbac.v1.PolicyRule[] {
  const resourceNames = [IMAGE_CHECK_APP, ...applicationTargets(args).map(({ name }) => name)];
  return [
    // The pod of the check is found by its label.
    { apiGroups: [""], resources: ["pods"], verbs: ["list"] },
    { apiGroups: ["apps"], resources: ["deployments"], resourceNames, verbs: ["get"] },
    { apiGroups: ["apps"], resources: ["deployments/scale"], resourceNames, verbs: ["patch"] },
  ];
}

/** An application with its own node selector may need another CPU architecture, so it gets its own Deployment. */
function applicationTargets(args: ImageCheckArgs): CheckTarget[] {
  const { agent, applications = [] } = args;
  const needsCheck = ({ image, needs }: ImageProbe): boolean =>
    image !== agent.image || Object.keys(needs).some((need) => need !== "node");
  // Otherwise the Job would run again whenever a pod that only runs the agent is added or removed.
  const checked = applications.filter((workload) => listImageProbes([workload]).some(needsCheck));
  const groupOf = (workload: CheckedWorkload): string =>
    isDeepStrictEqual(workload.template.spec.nodeSelector ?? {}, nodeSelectorOf(args))
      ? "applications"
      : appOf(workload);
  return [...new Set(checked.map(groupOf))].map((group) => {
    const workloads = checked.filter((workload) => groupOf(workload) === group);
    return {
      id: group === "applications" ? "application-images" : `${group}-images`,
      name: `${IMAGE_CHECK_APP}-${group}`,
      workloads,
      probes: listImageProbes(workloads).filter(needsCheck),
      nodeSelector: workloads[0]?.template.spec.nodeSelector ?? {},
    };
  });
}

/**
 * Returns the Deployments and the Job that check the images of the applications, or nothing if all of them only run the agent.
 * The preflight Job does not do this, because a new plugin or web UI must not depend on Kafka being fit for a rolling restart.
 * @param after the ids of the objects that the Job waits for, including the preflight's account and its permissions
 */
export function applicationImageCheckObjects(args: ImageCheckArgs, after: readonly string[]): PlatformObject[] {
  const { name, labels, agent, brokers } = args;
  const built = applicationTargets(args).map((target) => ({ name: target.name, ...buildImageCheck(args, target) }));
  if (built.length === 0) return [];
  const deployments = built.map(({ deployment }) => deployment);
  const checks = built.map((check) => ({ ...check.imageCheck, deployment: check.name }));
  const job = agentJobObject({
    id: "application-check",
    labels,
    name: "kafka-application-images",
    agent: apiOnlyAgentRuntime(agent, name),
    run: {
      ...checkImagesCommand.withInput({ checks }),
      brokers,
      inputs: {},
      apiToken: true,
      usesLease: name === ROLLOUT_ACCOUNT,
    },
    subject: null,
    deadline: checks.length * IMAGE_DOWNLOAD_MS + JOB_OVERHEAD_MS,
    after: [...after, ...objectIds(deployments)],
  });
  return [...deployments, job];
}

function buildImageCheck(args: ImageCheckArgs, target: CheckTarget): ImageCheck {
  const { labels, imagePullSecrets } = args;
  const { id, name, workloads, probes, nodeSelector } = target;
  const pod = imageCheckPod(args.agent, target);
  const digest = shortDigest({ pod, imagePullSecrets });
  // With its own `app` label, the pod gets neither the network access of the agent nor the additions that are meant for Jobs.
  const selectorLabels = appSelector(IMAGE_CHECK_APP);
  const deploymentLabels = { ...labels, ...selectorLabels, "app.kubernetes.io/name": IMAGE_CHECK_APP };
  const podLabels = { ...deploymentLabels, ...SERVICE_MESH_OPT_OUT.labels, [IMAGE_CHECK_LABEL]: digest };
  const deployment: PlatformObject = {
    kind: "Deployment",
    id,
    name,
    labels: deploymentLabels,
    // The Job becomes a manager of the field `replicas`, and leaves it at 1 if it is killed.
    annotations: { ...SKIP_AWAIT_ANNOTATION, "pulumi.com/patchForce": "true" },
    body: {
      spec: {
        replicas: 0,
        revisionHistoryLimit: 0,
        strategy: { type: "Recreate" },
        // All Deployments of the check have this selector. Each manages only the ReplicaSets that it owns.
        selector: { matchLabels: selectorLabels },
        template: { metadata: { labels: podLabels, annotations: SERVICE_MESH_OPT_OUT.annotations }, spec: pod },
      },
    },
  };
  const images = probes.map(({ image, setting, needs, tools, command: [program = ""] }, index) => ({
    container: containerName(index),
    image,
    setting,
    needs,
    tools,
    program,
  }));
  const apps = [...new Set(workloads.map(appOf))];
  return { imageCheck: { digest, images, apps, nodeSelector }, deployment };
}

const containerName = (index: number): string => `image-${index}`;

function preferNodesOf(app: string): types.input.core.v1.Affinity {
  const podAffinityTerm = { labelSelector: { matchLabels: appSelector(app) }, topologyKey: HOSTNAME_LABEL };
  return { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] } };
}

function imageCheckPod(agent: AgentRuntime, target: CheckTarget): PodSpec {
  const { workloads, probes, nodeSelector, tolerations, preferredApp } = target;
  const { limits } = containerResources({ requests: { cpu: "0", memory: "0" }, limits: agent.resources.limits });
  // A template lists pull Secrets only if `additions` has some, and then it also lists those of its account.
  const ownSecrets = new Set(
    workloads.flatMap(({ template }) => template.spec.imagePullSecrets ?? []).map(({ name }) => name),
  );
  const volumes = new Set(probes.flatMap(({ mounts }) => mounts).map(({ name }) => name));
  return {
    ...HARDENED_POD_SPEC,
    ...statelessPodPlacement(agent.nodes),
    ...(Object.keys(nodeSelector).length > 0 ? { nodeSelector } : {}),
    ...(tolerations === undefined ? {} : { tolerations }),
    ...(preferredApp === undefined ? {} : { affinity: preferNodesOf(preferredApp) }),
    ...(ownSecrets.size > 0 ? { imagePullSecrets: [...ownSecrets].map((name) => ({ name })) } : {}),
    ...(volumes.size > 0 ? { volumes: [...volumes].map((name) => emptyDirVolume(name)) } : {}),
    // This account has no permissions, and the same pull secrets as the accounts of the checked pods.
    serviceAccountName: agent.serviceAccount,
    terminationGracePeriodSeconds: 1,
    containers: probes.map(({ image, imagePullPolicy, command, workingDir, mounts }, index) => ({
      ...HARDENED_CONTAINER_SPEC,
      name: containerName(index),
      image,
      ...(imagePullPolicy === undefined ? {} : { imagePullPolicy }),
      command: [...command],
      ...(workingDir === undefined ? {} : { workingDir }),
      ...(mounts.length > 0 ? { volumeMounts: [...mounts] } : {}),
      // Without requests, the pod fits into a full quota and onto a full Kubernetes node.
      resources: { requests: { cpu: "0", memory: "0", "ephemeral-storage": "0" }, limits },
    })),
  };
}
