/** The changes that OpenShift, a service mesh and a policy engine make to the objects of a namespace. */
import { cacheFolder } from "../../../local/cache.ts";
import { daemonPath } from "../../../local/cluster/daemons.ts";
import { CONTAINERD_SOCKET } from "../../../local/layout.ts";
import { runHostCommand } from "../../../local/run.ts";
import { EMBEDDED_IMAGE_NAMES } from "../../../local/versions.ts";
import type { AdmissionRequest } from "../cluster/webhook.ts";

export const ASSIGNED_USER_ID = 1_000_700_000;
export const MESH_CONTAINER = "mesh-proxy";
export const POLICY_LABEL = "policy.test/revision";

interface Metadata {
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
}

interface Container {
  name: string;
  image: string;
}

interface Pod {
  metadata?: Metadata;
  spec: {
    containers: Container[];
    initContainers?: Container[];
    tolerations?: { key?: string }[];
    restartPolicy?: string;
    securityContext?: object;
  };
}

const rule = (group: string, resources: string[], operations = ["CREATE", "UPDATE"]) => ({
  apiGroups: [group],
  apiVersions: ["v1"],
  resources,
  operations,
});

export const POD_RULE = rule("", ["pods"], ["CREATE"]);
export const ADMISSION_RULES = [
  POD_RULE,
  rule("", ["services", "configmaps", "secrets", "serviceaccounts"]),
  rule("apps", ["statefulsets", "deployments"]),
  rule("batch", ["cronjobs"]),
  // The template of a Job is immutable.
  rule("batch", ["jobs"], ["CREATE"]),
];

/** Like OpenShift's `restricted-v2`, rejects a pod that chooses its ids, and gives the namespace's ids to the others. */
export function assignUser({ object }: AdmissionRequest): void {
  const { spec } = object as unknown as Pod;
  if (/"(?:runAsUser|runAsGroup|fsGroup)"/.test(JSON.stringify(spec))) throw new Error("the pod chooses its own ids");
  spec.securityContext = { ...spec.securityContext, runAsUser: ASSIGNED_USER_ID, fsGroup: ASSIGNED_USER_ID };
}

/**
 * Adds a proxy that runs until it is stopped, and ignores the labels with which Jobs opt out. The proxy is a native
 * sidecar in the pods of Jobs and in pods that ask for one. In other pods, it is the first container.
 */
export function injectProxy({ object }: AdmissionRequest, isNativeInJobs: boolean): void {
  const { metadata, spec } = object as unknown as Pod;
  const proxy = {
    name: MESH_CONTAINER,
    image: EMBEDDED_IMAGE_NAMES.node,
    command: ["sh", "-c", "trap 'echo the proxy has stopped; exit 143' TERM; sleep infinity & wait"],
    terminationMessagePolicy: "FallbackToLogsOnError",
    resources: { requests: { cpu: "1m", memory: "4Mi" }, limits: { cpu: "500m", memory: "32Mi" } },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
  };
  const isNative =
    spec.restartPolicy === "Always"
      ? metadata?.annotations?.["sidecar.istio.io/nativeSidecar"] === "true"
      : isNativeInJobs;
  if (isNative)
    spec.initContainers = [{ ...proxy, restartPolicy: "Always" } as Container, ...(spec.initContainers ?? [])];
  else spec.containers.unshift(proxy);
}

/** Replaces the registry, and completes a short name as a container runtime does. */
function mirroredImage(image: string, revision: number): string {
  const path = image.replace(/^[^/]+\.[^/]+\//, "");
  return `mirror-${revision}.test/${path.includes("/") ? path : `library/${path}`}`;
}

/** Gives the local cluster's images the names under which a revision of the policy refers to them. */
export async function tagMirroredImages(revision: number): Promise<void> {
  const ctr = (...args: string[]) =>
    runHostCommand(daemonPath(cacheFolder(), "ctr"), [
      "--address",
      CONTAINERD_SOCKET,
      "--namespace",
      "k8s.io",
      "images",
      ...args,
    ]);
  const names = (await ctr("list", "-q")).split("\n").filter((name) => /\/(?:kafka|node):[^@]+$/.test(name));
  for (const name of names.filter((each) => !each.startsWith("mirror-")))
    await ctr("tag", "--force", name, mirroredImage(name, revision));
}

function mark(owner: { metadata?: Metadata }, revision: number): void {
  const added = { [POLICY_LABEL]: String(revision) };
  const { labels, annotations } = owner.metadata ?? {};
  owner.metadata = { ...owner.metadata, labels: { ...labels, ...added }, annotations: { ...annotations, ...added } };
}

/**
 * Adds a label, an annotation and a toleration, and rewrites images. Like a policy that pins digests, it leaves an image
 * alone that it has already rewritten, so a new revision affects only what is applied again.
 */
export function applyPolicy({ object }: AdmissionRequest, revision: number): void {
  mark(object, revision);
  const { template, jobTemplate } = (object.spec ?? {}) as {
    template?: Pod;
    jobTemplate?: { spec: { template: Pod } };
  };
  const pod = object.kind === "Pod" ? (object as unknown as Pod) : (template ?? jobTemplate?.spec.template);
  if (pod === undefined) return;
  mark(pod, revision);
  const { containers, initContainers = [], tolerations = [] } = pod.spec;
  for (const container of [...containers, ...initContainers].filter(({ image }) => !image.startsWith("mirror-")))
    container.image = mirroredImage(container.image, revision);
  const toleration = { key: `policy.test/pool-${revision}`, operator: "Exists" };
  if (!tolerations.some(({ key }) => key === toleration.key)) pod.spec.tolerations = [...tolerations, toleration];
}
