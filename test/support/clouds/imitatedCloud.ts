/** A real Kubernetes control plane whose nodes, disks and load balancers are only objects. README.md shows its use. */
import { ADMISSION_RULES, type AdmissionRule } from "./admission.ts";
import { type ApiClient, manifestPath } from "./apiClient.ts";
import { ControlPlane } from "./controlPlane.ts";
import {
  assignLoadBalancer,
  type JobHook,
  type LoadBalancerMode,
  type NodeJson,
  type PodJson,
  runKubelets,
  runProvisioner,
  type ServiceJson,
  ZONE_LABEL,
} from "./infrastructure.ts";
import { OPENSHIFT_SECURITY_GROUP, runOpenShiftControllers, SECURITY_CONTEXT_CONSTRAINTS_CRD } from "./openshift.ts";
import { runRouter, serveRouteApi } from "./openshiftRoutes.ts";
import { PLATFORMS, type PlatformName, type StorageClassSpec } from "./platforms.ts";

export type Deployer = "admin" | "tenant";

export interface NodeOptions {
  /** Defaults to 8. */
  readonly cpu?: string;
  /** Defaults to 32Gi. */
  readonly memory?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly { readonly key: string; readonly value?: string; readonly effect: string }[];
}

const DEFAULT_ZONES = { "zone-a": 2, "zone-b": 2, "zone-c": 2 };
const RBAC_GROUP = "rbac.authorization.k8s.io";
const STORAGE_CLASSES = "/apis/storage.k8s.io/v1/storageclasses";
const FILLER_PODS = "/api/v1/namespaces/kube-system/pods";

export class ImitatedCloud {
  /** A client for the user `admin`. */
  readonly api: ApiClient;
  /** Lets a test slow down, observe or fail the Jobs. */
  onJobStep: JobHook = () => Promise.resolve();
  readonly #controlPlane: ControlPlane;
  #platform: PlatformName = "plain";
  #loadBalancers: LoadBalancerMode = "ip";

  private constructor(controlPlane: ControlPlane) {
    const api = controlPlane.client("admin");
    this.#controlPlane = controlPlane;
    this.api = api;
    runKubelets(api, (pod) => this.onJobStep(pod));
    runProvisioner(api);
    runOpenShiftControllers(api, () => this.#platform === "openshift");
    runRouter(api);
    api.watch("/api/v1/services", (service: ServiceJson) => assignLoadBalancer(api, service, this.#loadBalancers));
  }

  /** Starts a separate control plane, which the caller must stop. The tests of this tier use {@link sharedCloud}. */
  static async start(platform: PlatformName = "plain"): Promise<ImitatedCloud> {
    const controlPlane = new ControlPlane();
    try {
      await controlPlane.start();
      const cloud = new ImitatedCloud(controlPlane);
      // The Helm chart of cert-manager gives these rights to the administrators of namespaces.
      await cloud.api.apply({
        apiVersion: `${RBAC_GROUP}/v1`,
        kind: "ClusterRole",
        metadata: { name: "cert-manager-edit", labels: { [`${RBAC_GROUP}/aggregate-to-admin`]: "true" } },
        rules: [
          {
            apiGroups: ["cert-manager.io"],
            resources: ["certificates", "certificaterequests", "issuers"],
            verbs: ["*"],
          },
        ],
      });
      await cloud.imitate(platform);
      return cloud;
    } catch (error) {
      await controlPlane.stop();
      throw error;
    }
  }

  stop(): Promise<void> {
    return this.#controlPlane.stop();
  }

  kubeconfigPath(user: Deployer = "admin"): string {
    return this.#controlPlane.kubeconfigPath(user);
  }

  /**
   * Turns the cluster into a platform, with empty nodes and only that platform's StorageClasses and admission rules.
   * @param zones the number of nodes in each zone
   */
  async imitate(name: PlatformName, zones: Readonly<Record<string, number>> = DEFAULT_ZONES): Promise<void> {
    const platform = PLATFORMS[name];
    this.#platform = name;
    this.#loadBalancers = platform.loadBalancers;
    await this.api.delete(FILLER_PODS);
    await this.api.delete("/api/v1/nodes");
    for (const [zone, count] of Object.entries(zones)) await this.addNodes(zone, count);
    await this.api.delete(STORAGE_CLASSES);
    for (const storageClass of platform.storageClasses) await this.addStorageClass(storageClass);
    await this.#serveOpenShiftGroup(name === "openshift");
    await serveRouteApi(this.api, name === "openshift");
    await this.#enforce(platform.admission);
  }

  /** Adds nodes, named `<zone>-1`, `<zone>-2` and so on. They have no address, so logs and `exec` fail at once. */
  async addNodes(zone: string, count: number, options: NodeOptions = {}): Promise<void> {
    const { cpu = "8", memory = "32Gi", labels, taints } = options;
    const capacity = { cpu, memory, "ephemeral-storage": "100Gi", pods: "110" };
    const existing = (await this.#nodesIn(zone)).length;
    for (let number = existing + 1; number <= existing + count; number += 1) {
      const name = `${zone}-${number}`;
      await this.api.send("POST", "/api/v1/nodes", {
        metadata: {
          name,
          labels: {
            "kubernetes.io/hostname": name,
            "kubernetes.io/arch": "amd64",
            "kubernetes.io/os": "linux",
            [ZONE_LABEL]: zone,
            ...labels,
          },
        },
        spec: { taints },
        status: { capacity, allocatable: capacity, conditions: [{ type: "Ready", status: "True" }] },
      });
    }
  }

  /** Fills the zone's present nodes with pods that request all their cores. */
  async fillZone(zone: string): Promise<void> {
    for (const { metadata, status } of await this.#nodesIn(zone)) {
      const resources = { requests: { cpu: status?.allocatable?.["cpu"] } };
      await this.api.send("POST", FILLER_PODS, {
        metadata: { name: `filler-${metadata.name}`, labels: { fills: zone } },
        spec: { nodeName: metadata.name, containers: [{ name: "filler", image: "filler", resources }] },
      });
    }
  }

  /** Undoes {@link fillZone}. */
  async freeZone(zone: string): Promise<void> {
    await this.api.delete(`${FILLER_PODS}?labelSelector=fills%3D${zone}`);
  }

  /** Returns the zone of each pod by the pod's name. It is undefined for a pod that has no node. */
  async podZones(namespace: string): Promise<Record<string, string | undefined>> {
    const nodes = await this.api.list<NodeJson>("/api/v1/nodes");
    const zones = new Map(nodes.map(({ metadata }) => [metadata.name, metadata.labels[ZONE_LABEL]]));
    const pods = await this.pods(namespace);
    return Object.fromEntries(pods.map(({ metadata, spec }) => [metadata.name, zones.get(spec.nodeName ?? "")]));
  }

  pods(namespace: string): Promise<PodJson[]> {
    return this.api.list(`/api/v1/namespaces/${namespace}/pods`);
  }

  async addStorageClass(spec: StorageClassSpec): Promise<void> {
    const annotations = spec.isDefault ? { "storageclass.kubernetes.io/is-default-class": "true" } : {};
    await this.api.send("POST", STORAGE_CLASSES, {
      metadata: { name: spec.name, annotations },
      provisioner: spec.provisioner ?? "disk.example.com",
      volumeBindingMode: spec.binding ?? "WaitForFirstConsumer",
      allowVolumeExpansion: spec.canExpand ?? true,
    });
  }

  /** Sets the kind of address that new and pending load balancers get. */
  async setLoadBalancers(mode: LoadBalancerMode): Promise<void> {
    this.#loadBalancers = mode;
    for (const service of await this.api.list<ServiceJson>("/api/v1/services")) {
      await assignLoadBalancer(this.api, service, mode);
    }
  }

  /** Creates a namespace unless it exists. With `tenant`, that user gets the ClusterRole `admin` in the namespace. */
  async createNamespace(name: string, administrator: Deployer = "admin"): Promise<void> {
    await this.api.apply({ apiVersion: "v1", kind: "Namespace", metadata: { name } });
    await this.waitUntil(`the namespace ${name}`, () =>
      this.api.exists(`/api/v1/namespaces/${name}/serviceaccounts/default`),
    );
    if (administrator === "admin") return;
    await this.api.apply({
      apiVersion: `${RBAC_GROUP}/v1`,
      kind: "RoleBinding",
      metadata: { name: "tenant", namespace: name },
      roleRef: { apiGroup: RBAC_GROUP, kind: "ClusterRole", name: "admin" },
      subjects: [{ apiGroup: RBAC_GROUP, kind: "User", name: "tenant" }],
    });
  }

  /** Deletes a namespace. Its objects go away in the background, which takes about ten seconds. */
  async deleteNamespace(name: string): Promise<void> {
    await this.api.delete(`/api/v1/namespaces/${name}`);
  }

  /** Polls until `isDone` returns true, and fails if a process of the control plane exits. */
  waitUntil(what: string, isDone: () => Promise<boolean>): Promise<void> {
    return this.#controlPlane.waitUntil(what, isDone);
  }

  #nodesIn(zone: string): Promise<NodeJson[]> {
    return this.api.list(`/api/v1/nodes?labelSelector=${encodeURIComponent(`${ZONE_LABEL}=${zone}`)}`);
  }

  async #serveOpenShiftGroup(isServed: boolean): Promise<void> {
    if (isServed) await this.api.apply(SECURITY_CONTEXT_CONSTRAINTS_CRD);
    else await this.api.delete(manifestPath(SECURITY_CONTEXT_CONSTRAINTS_CRD));
    await this.waitUntil(`a change of the API group ${OPENSHIFT_SECURITY_GROUP}`, async () => {
      const isListed = (await this.api.send("GET", "/apis")).includes(OPENSHIFT_SECURITY_GROUP);
      return isListed === isServed && (await this.api.exists(`/apis/${OPENSHIFT_SECURITY_GROUP}/v1`)) === isServed;
    });
  }

  async #enforce(rules: readonly AdmissionRule[]): Promise<void> {
    for (const rule of ADMISSION_RULES) {
      for (const object of rule.objects) {
        await (rules.includes(rule) ? this.api.apply(object) : this.api.delete(manifestPath(object)));
      }
    }
    const containers = [{ name: "probe", image: "probe", resources: { requests: { cpu: "1m" } } }];
    for (const rule of ADMISSION_RULES) {
      const { spec, marker } = rule.probe;
      const pod = { metadata: { name: "probe" }, spec: { containers, ...spec } };
      await this.waitUntil(`a change of the admission rule ${rule.objects[0]?.metadata.name ?? ""}`, async () => {
        const answer = await this.#controlPlane
          .client("controllers")
          .send("POST", "/api/v1/namespaces/default/pods?dryRun=All", pod)
          .catch(String);
        return answer.includes(marker) === rules.includes(rule);
      });
    }
  }
}

let shared: Promise<ImitatedCloud> | undefined;

/**
 * Returns the control plane that all test files of this process share, turned into a platform. It ends with the
 * process. The previous test must have removed its stacks.
 */
export async function sharedCloud(
  platform: PlatformName = "plain",
  zones?: Readonly<Record<string, number>>,
): Promise<ImitatedCloud> {
  shared ??= ImitatedCloud.start();
  const cloud = await shared;
  await cloud.imitate(platform, zones);
  return cloud;
}
