/** An in-memory API server with the StatefulSets of the nodes and the Deployment of the image check. */
import type { V1ContainerStatus } from "@kubernetes/client-node";
import type { PlannedStatefulSet } from "../../../components/rollout/job/preflight/nodePods.ts";
import { type NodePodTemplate, podTemplateFingerprint } from "../../../components/rollout/job/preflight/podTemplate.ts";
import { IMAGE_CHECK_LABEL } from "../../../components/shared/labels.ts";
import type { ApiJson } from "../../../components/shared/runtime/apiObjects.ts";
import type { ApiObjectRef, ApiServerClient, ApiServerResponse } from "../../../components/shared/runtime/apiServer.ts";

const template = (memory: string): NodePodTemplate => ({
  spec: { containers: [{ name: "kafka", image: "kafka:1", resources: { limits: { memory } } }] },
});

const annotated = (base: NodePodTemplate, key: string): NodePodTemplate => ({
  ...base,
  metadata: { annotations: { [key]: "1" } },
});

/** The deployment under test always leads to the template `good`. */
export const REVISIONS = {
  good: template("1Gi"),
  bad: template("100Mi"),
  /** The good template after `kubectl rollout restart`. */
  restarted: annotated(template("1Gi"), "kubectl.kubernetes.io/restartedAt"),
  /** The good template with an annotation that the deployment may be about to remove. */
  annotated: annotated(template("1Gi"), "example.com/scrape"),
};
type Revision = keyof typeof REVISIONS;

const CRASH = {
  restartCount: 3,
  state: { waiting: { reason: "CrashLoopBackOff" } },
  lastState: { terminated: { reason: "OOMKilled", exitCode: 137 } },
};
const restartedAfter = (reason: string, restartCount: number, finishedAt: string): ApiJson<V1ContainerStatus> => ({
  name: "kafka",
  started: false,
  restartCount,
  state: { running: {} },
  lastState: { terminated: { reason, exitCode: 137, startedAt: "2026-01-01T00:00:00Z", finishedAt } },
});
const STATES = {
  /** No Kubernetes node accepts the pod. */
  pending: [],
  /** The server ran for a month, lost power, and now recovers its logs. */
  recovering: [restartedAfter("Unknown", 2, "2026-02-01T00:00:00Z")],
  "killed-at-start": [restartedAfter("OOMKilled", 1, "2026-01-01T00:00:03Z")],
  "without-secret": [{ name: "kafka", started: false, state: { waiting: { reason: "CreateContainerConfigError" } } }],
  ready: [{ name: "kafka", started: true }],
  /** The server runs, but is not in sync or has no quorum. */
  unready: [{ name: "kafka", started: true }],
  starting: [{ name: "kafka", started: false }],
  crashing: [{ name: "kafka", started: false, ...CRASH }],
  "sidecar-crashing": [
    { name: "kafka", started: true },
    { name: "sidecar", started: false, ...CRASH },
  ],
} satisfies Record<string, ApiJson<V1ContainerStatus>[]>;

/** A pod's revision and state, such as "bad crashing". */
export type FakePod = `${Revision} ${keyof typeof STATES}`;
export type FakeStatefulSets = Partial<Record<PlannedStatefulSet["role"], readonly FakePod[]>>;

export interface FakePool {
  readonly name: string;
  readonly firstId: number;
  readonly pods: readonly FakePod[];
  /** The revision that the StatefulSet has now. Defaults to that of its last pod. */
  readonly applied?: Revision;
}

export interface FakeNodePods {
  readonly api: ApiServerClient;
  readonly planned: PlannedStatefulSet[];
  /** The revision that the StatefulSets have now. */
  applied: Revision;
  readonly deleted: string[];
  /** Each number of replicas that the image check has asked for. */
  readonly scaled: number[];
  /** The status of the image check's pod while it is scaled up, or undefined if it has no pod. */
  checkStatus: () => object | undefined;
  /** The digest in the template of that pod. */
  checkDigest: string;
  /** Why the API server rejects that pod. */
  rejection: string | undefined;
}

/**
 * Each StatefulSet is named after its role, and that of a pool `brokers-<name>`.
 * @param pools the pools, which are updated after the other StatefulSets
 */
export function fakeNodePods(sets: FakeStatefulSets, pools: readonly FakePool[] = []): FakeNodePods {
  const roles = (["zookeeper", "controllers", "brokers"] as const).filter((role) => sets[role] !== undefined);
  const all = [
    ...roles.map((role) => ({ name: role, role, pods: sets[role] ?? [], pool: undefined, applied: undefined })),
    ...pools.map(({ name, firstId, pods: own, applied = own.at(-1)?.split(" ")[0] as Revision | undefined }) => ({
      name: `brokers-${name}`,
      role: "brokers" as const,
      pods: own,
      pool: { name, firstId },
      applied,
    })),
  ];
  const pods = new Map<string, FakePod>(
    all.flatMap((set) => set.pods.map((pod, index) => [`${set.name}-${index}`, pod] as const)),
  );

  function podOf(name: string): object | undefined {
    const pod = pods.get(name);
    if (pod === undefined) return undefined;
    const [revision, state] = pod.split(" ") as [Revision, keyof typeof STATES];
    return {
      metadata: { name, uid: `uid-${name}`, labels: { "controller-revision-hash": revision } },
      status: {
        conditions: [
          { type: "Ready", status: state === "ready" ? "True" : "False" },
          { type: "PodScheduled", status: state === "pending" ? "False" : "True" },
        ],
        containerStatuses: STATES[state].map((status) => ({ ...status, imageID: "sha256:1" })),
      },
    };
  }

  function read({ plural, name = "" }: ApiObjectRef): object | undefined {
    if (plural === "controllerrevisions") return { data: { spec: { template: REVISIONS[name as Revision] } } };
    if (plural === "deployments") {
      const conditions = fake.rejection ? [{ type: "ReplicaFailure", status: "True", message: fake.rejection }] : [];
      const metadata = { labels: { [IMAGE_CHECK_LABEL]: fake.checkDigest } };
      return { spec: { replicas: fake.scaled.at(-1) ?? 0, template: { metadata } }, status: { conditions } };
    }
    if (plural === "statefulsets") {
      const set = all.find((one) => one.name === name);
      const [replicas, applied] = [set?.pods.length, set?.applied ?? fake.applied];
      const status = { observedGeneration: 1, updateRevision: applied };
      return { metadata: { generation: 1 }, spec: { replicas, template: REVISIONS[applied] }, status };
    }
    if (name !== "") return podOf(name);
    const status = fake.scaled.at(-1) === 1 ? fake.checkStatus() : undefined;
    return { items: status ? [{ metadata: { name: "check", uid: "check" }, status }] : [] };
  }

  function answer(method: string, place: ApiObjectRef, body: unknown): object | undefined {
    if (method === "GET") return read(place);
    if (method === "PATCH") fake.scaled.push((body as { spec: { replicas: number } }).spec.replicas);
    if (method === "DELETE" && place.name !== undefined) {
      fake.deleted.push(place.name);
      pods.set(place.name, `${fake.applied} starting`);
    }
    return {};
  }

  const fake: FakeNodePods = {
    api: {
      namespace: "kafka",
      send: <T>(method: string, place: ApiObjectRef, body?: unknown) => {
        const found = answer(method, place, body);
        return Promise.resolve({ code: found ? 200 : 404, body: found ?? {} } as ApiServerResponse<T>);
      },
    },
    planned: all.map(({ name, role, pool, pods: { length } }) => ({
      name,
      role,
      pool,
      replicas: length,
      votes: role !== "brokers" || roles.length === 1,
      template: podTemplateFingerprint(REVISIONS.good),
      metadataKeys: { labels: [], annotations: [] },
    })),
    applied: "bad",
    deleted: [],
    scaled: [],
    checkStatus: () => undefined,
    checkDigest: "0123abcd",
    rejection: undefined,
  };
  return fake;
}
