/**
 * Simulates three combined nodes second by second, as the API server and Kafka report them. The StatefulSet recreates
 * pods and claims, a deleted claim remains while a pod uses it, and replicas and voters take time to catch up. The
 * simulation records each time that a volume is lost while another node is behind.
 */

import type { VolumeReplacementInput, VolumeReplacementReport } from "../../../components/newVolumes/job/input.ts";
import { createBrokerVolumeClient } from "../../../components/newVolumes/job/kubernetes.ts";
import { runVolumeReplacementJob } from "../../../components/newVolumes/job/replace.ts";
import type { ApiObjectRef, ApiServerClient, ApiServerResponse } from "../../../components/shared/runtime/apiServer.ts";
import { NO_LEASE } from "../../../components/shared/runtime/lease.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";

export const NEW_VOLUMES_INPUT: VolumeReplacementInput = {
  action: "replace",
  set: "kafka",
  replicas: 3,
  votes: true,
  class: "gp3",
  sizes: { data: "1Gi" },
};

interface Claim {
  uid: string;
  class: string;
  size: string;
  isDeleted: boolean;
}

interface Node {
  readonly id: number;
  podUid: string;
  /** The simulated second at which the node's pod was evicted. */
  evictedAt: number | undefined;
  /** The simulated second at which the node's pod was created. */
  startedAt: number;
  claim: Claim;
  /** Whether the test keeps the node out of sync although its pod is Ready. */
  lags: boolean;
}

/**
 * Delays in seconds. `stop` counts from the eviction, and the others from the start of the new pod. The voter is
 * replaced last, after the pod has become Ready.
 */
const TIMES = { stop: 1, register: 1, sync: 2, removeVoter: 12, addVoter: 25 };

export class VolumeReplacementCluster {
  /** Why brokers must keep running for the sake of a listener's certificate, by pod name. */
  readonly refusals = new Map<string, string>();
  now = 1000;
  readonly nodes: Node[] = [0, 1, 2].map((id) => ({
    id,
    podUid: `old-${id}`,
    evictedAt: undefined,
    startedAt: 0,
    claim: { uid: `old-${id}`, class: "standard", size: "2Gi", isDeleted: false },
    lags: false,
  }));
  topics = [{ name: "orders", replicas: [0, 1, 2], minIsr: 2, bytes: 2 ** 20 }];
  template = { class: "gp3", size: "1Gi" };
  isMoving = false;
  budgetAllows = true;
  lease = NO_LEASE;
  /** A broker whose stale metadata shows every replica as in sync. */
  staleBroker: number | undefined;
  /** The nodes that have lost their volume, in the order of the losses. */
  readonly lost: number[] = [];
  /** Descriptions of the losses that happened while another node was out of sync or was not yet a voter again. */
  readonly harms: string[] = [];
  /** Runs before and after every request to the API server. It may throw, or change the cluster. */
  onRequest: (request: string) => void = () => undefined;

  #age = ({ startedAt }: Node) => this.now - startedAt;
  #isUp = (node: Node) => node.evictedAt === undefined && this.#age(node) >= TIMES.register;
  #isReady = (node: Node) => node.evictedAt === undefined && this.#age(node) >= TIMES.sync;
  #inSync = (node: Node) => this.#isReady(node) && !node.lags;
  votes = (node: Node) => this.#age(node) >= TIMES.addVoter;

  tick(): void {
    this.now += 1;
    for (const node of this.nodes.filter(({ evictedAt = Infinity }) => this.now - evictedAt >= TIMES.stop)) {
      if (node.claim.isDeleted) {
        const others = this.nodes.filter((one) => one !== node && !(this.#inSync(one) && this.votes(one)));
        this.harms.push(...others.map(({ id }) => `${node.id} lost its volume while ${id} was behind`));
        this.lost.push(node.id);
        node.claim = { ...this.template, uid: `claim-${this.now}`, isDeleted: false };
      }
      Object.assign(node, { podUid: `pod-${this.now}`, evictedAt: undefined, startedAt: this.now });
    }
  }

  /** @param seconds the timeout of the volume replacement, in simulated seconds */
  run(order: Partial<VolumeReplacementInput> = {}, seconds = 600, clusterId = "own"): Promise<VolumeReplacementReport> {
    const whole = { ...NEW_VOLUMES_INPUT, ...order };
    const sleep = () => {
      this.tick();
      return Promise.resolve();
    };
    const send = (method: string, place: ApiObjectRef, body?: unknown) => {
      const request = `${method} ${place.name ?? ""}${place.query ? " dry" : ""}`;
      this.onRequest(request);
      const answer = this.#answer(method, place, body);
      this.onRequest(`after ${request}`);
      return Promise.resolve(answer);
    };
    const call = (target: { readonly host?: string }, name: string) => Promise.resolve(this.#kafka(target.host, name));
    const run = {
      cluster: { call } as unknown as KafkaClusterClient,
      brokers: createBrokerVolumeClient({ namespace: "kafka", send } as ApiServerClient, whole),
      clusterId,
      findRefusals: () => Promise.resolve(this.refusals),
      lease: this.lease,
      deadline: (this.now + seconds) * 1000,
      say: () => undefined,
      clock: { now: () => this.now * 1000, sleep },
    };
    return runVolumeReplacementJob(run, whole);
  }

  #answer(method: string, { plural, name = "", query }: ApiObjectRef, body: unknown): ApiServerResponse<object> {
    const ok = (found: object) => ({ code: 200, body: found });
    const spec = (of: { class: string; size: string }) => ({
      storageClassName: of.class,
      resources: { requests: { storage: of.size } },
    });
    const node = this.nodes.find(({ id }) => name.endsWith(`kafka-${id}`));
    if (node === undefined) {
      const volumeClaimTemplates = [{ metadata: { name: "data" }, spec: spec(this.template) }];
      return ok({
        metadata: { generation: 1 },
        spec: { replicas: 3, updateStrategy: { type: "OnDelete" }, volumeClaimTemplates },
      });
    }
    const metadata = (uid: string, isDeleted: boolean) => ({ uid, ...(isDeleted ? { deletionTimestamp: "now" } : {}) });
    const { claim, podUid } = node;
    if (method === "GET" && plural === "pods") {
      const status = { conditions: [{ type: "Ready", status: this.#age(node) >= TIMES.sync ? "True" : "False" }] };
      return ok({ metadata: metadata(podUid, node.evictedAt !== undefined), spec: { nodeName: "host" }, status });
    }
    if (method === "GET") return ok({ metadata: metadata(claim.uid, claim.isDeleted), spec: spec(claim) });
    if (!JSON.stringify(body).includes(`"uid":"${method === "DELETE" ? claim.uid : podUid}"`))
      return { code: 409, body: { message: "Precondition failed" } };
    if (method === "DELETE") claim.isDeleted = true;
    else if (!this.budgetAllows) return { code: 429, body: { message: "disruption budget" } };
    else if (query?.["dryRun"] !== "All") node.evictedAt ??= this.now;
    return ok({});
  }

  #kafka(host: string | undefined, name: string): unknown {
    const { nodes, topics } = this;
    const each = (partition: (topic: (typeof topics)[number]) => object) =>
      topics.map((topic) => ({ name: topic.name, partitions: [{ partitionIndex: 0, ...partition(topic) }] }));
    if (name === "DescribeLogDirs") return { results: [{ topics: each(({ bytes }) => ({ partitionSize: bytes })) }] };
    if (name === "DescribeConfigs")
      return {
        results: topics.map((one) => ({ resourceName: one.name, errorCode: 0, configs: [{ value: one.minIsr }] })),
      };
    if (name === "ListPartitionReassignments")
      return {
        errorCode: 0,
        topics: this.isMoving ? each(({ replicas }) => ({ replicas, removingReplicas: [] })) : [],
      };
    if (name === "DescribeQuorum") {
      const currentVoters = nodes
        .filter((node) => this.#age(node) < TIMES.removeVoter || this.votes(node))
        .map((node) => ({
          replicaId: node.id,
          lastCaughtUpTimestamp: BigInt((this.votes(node) ? this.now : node.startedAt) * 1000),
        }));
      return { errorCode: 0, topics: [{ partitions: [{ leaderId: 0, currentVoters }] }] };
    }
    const isStale = Number(host ?? this.staleBroker) === this.staleBroker;
    return {
      clusterId: "own",
      brokers: nodes.filter(this.#isUp).map(({ id }) => ({ nodeId: id, host: String(id), port: 9092 })),
      topics: each(({ replicas }) => {
        const isrNodes = nodes
          .filter((node) => replicas.includes(node.id) && (isStale || this.#inSync(node)))
          .map(({ id }) => id);
        return { replicaNodes: replicas, isrNodes, leaderId: isrNodes[0] ?? -1 };
      }),
    };
  }
}
