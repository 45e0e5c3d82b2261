/**
 * Simulates the pods of one role, as the API server and Kafka report them, on a clock that advances only while the
 * restart loop sleeps. There is no PodDisruptionBudget and no stop gate, so only the loop can prevent an unsafe stop.
 */
import { type RestartResult, runRestartLoop } from "../../../components/rollout/job/restart/loop.ts";
import { type DeployedNodeSet, selectOutdatedPods } from "../../../components/rollout/job/restart/outdated.ts";
import {
  listPodRefs,
  NodeGroupTarget,
  type PodSelector,
  type RestartContext,
} from "../../../components/rollout/job/restart/target.ts";
import type { NodeRole } from "../../../components/rollout/names.ts";
import type { ApiObjectRef, ApiServerClient, ApiServerResponse } from "../../../components/shared/runtime/apiServer.ts";
import { NO_LEASE, type OperationsLease } from "../../../components/shared/runtime/lease.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { TransientError } from "../../../kafka/client/retry.ts";

const SECOND_MS = 1_000;
export const START_TIMEOUT_SECONDS = 900;
/** The seconds that a pod takes to stop, to start and to catch up, and for which a killed server still looks healthy. */
const TIMES = { stop: 3, start: 5, catchUp: 3, killed: 10 };

const STARTED = { name: "kafka", started: true };
const CRASH = {
  started: false,
  restartCount: 3,
  state: { waiting: { reason: "CrashLoopBackOff" } },
  lastState: { terminated: { exitCode: 1, message: "Unrecognized VM option" } },
};
const CONTAINERS = {
  healthy: [STARTED],
  /** The server is dead, but neither the kubelet nor Kafka has noticed yet. */
  killed: [STARTED],
  /** The server is registered, but is not in sync. */
  lagging: [STARTED],
  /** The server runs, but Kafka does not list it. */
  fenced: [STARTED],
  "sidecar-crashing": [STARTED, { name: "sidecar", ...CRASH }],
  starting: [{ name: "kafka", started: false }],
  crashing: [{ name: "kafka", ...CRASH }],
  unpullable: [{ name: "kafka", state: { waiting: { reason: "ImagePullBackOff", message: "manifest unknown" } } }],
  unschedulable: [],
  /** The API server rejects the pod, so it does not exist. */
  rejected: [],
  stopping: [STARTED],
};
export type PodState = keyof typeof CONTAINERS;

const READY: readonly PodState[] = ["healthy", "killed"];
const IN_SYNC: readonly PodState[] = [...READY, "sidecar-crashing"];
const REGISTERED: readonly PodState[] = [...IN_SYNC, "lagging"];

interface SimulatedPod {
  readonly name: string;
  readonly id: number;
  uid: string;
  revision: string;
  /** The state that the pod reaches once it has started. */
  outcome: PodState;
  createdAt: number;
  deletedAt: number | undefined;
  fault: { readonly state: PodState; readonly from: number; readonly until: number } | undefined;
}

export interface PodStop {
  readonly name: string;
  readonly how: "evicted" | "deleted";
  readonly state: PodState;
  /** The other pods that were not healthy at that moment. */
  readonly unhealthy: readonly string[];
}

export interface SimulatedRun {
  /** The time limit. */
  readonly seconds?: number;
  readonly checks?: boolean;
  readonly lease?: OperationsLease;
  readonly window?: RestartContext["window"];
  /** By default the outdated pods restart, as in a deployment. */
  readonly select?: PodSelector<DeployedNodeSet>;
}

/** A StatefulSet whose template the deployment has changed. */
export const changedSet = (name: string, replicas: number, firstId = 0): DeployedNodeSet => ({
  name,
  replicas,
  firstId,
  existing: replicas,
  restart: "changed",
});

const formatTime = (milliseconds: number): string => new Date(milliseconds).toISOString();

export class SimulatedNodes {
  now = Date.parse("2026-12-01T00:00:00Z");
  readonly role: NodeRole;
  readonly sets: readonly DeployedNodeSet[];
  readonly stops: PodStop[] = [];
  readonly lines: string[] = [];
  /** The pods for which the loop has called `afterReturn`, in order. */
  readonly returned: string[] = [];
  /** The state that a pod reaches if it is created from the new template. */
  newPods: PodState = "healthy";
  /** The active controller. By default it belongs to another role. */
  leader = 999;
  /** The error with which every request to Kafka fails. */
  kafkaError: Error | undefined;
  /** Whether a reassignment is still copying the partition to broker 0. */
  isReassigning = false;
  /** The events of every object. */
  events: readonly { readonly type: string; readonly reason: string; readonly message: string }[] = [];
  /** The fields that replace those of the StatefulSets' status. */
  setStatus: object = {};
  /** The metadata of the pods that a scale-down removes. */
  removedPods: readonly { readonly name: string; readonly deletionTimestamp?: string }[] = [];
  /** The claim templates of the StatefulSets. Only pods of the new template have these volumes. */
  newClaims: readonly string[] = [];
  /** The containers in the old and the new pod template. */
  containers: Readonly<Record<string, readonly object[]>> = {};
  /** Returns the body of a sidecar's state. */
  sidecarState: (pod: string, isOutdated: boolean) => string = () => "{}";
  /** The hosts that the new pod template advertises. */
  nextHosts: RestartContext["nextHosts"];
  /** The status of every Certificate. */
  certificate: object | undefined;
  /** Returns the response that replaces the simulated one, for a request such as `POST kafka-2`. */
  intercept: (request: string) => ApiServerResponse<object> | undefined = () => undefined;
  readonly #pods: readonly SimulatedPod[];
  readonly #planned: { readonly at: number; readonly action: () => void }[] = [];

  /** All pods that exist before the deployment are healthy, and have the old template. */
  constructor(sets: readonly DeployedNodeSet[] = [changedSet("kafka", 3)], role: NodeRole = "brokers") {
    this.sets = sets;
    this.role = role;
    this.#pods = listPodRefs(sets).map(({ name, set, ordinal }) => ({
      name,
      id: (set.firstId ?? 0) + ordinal,
      uid: `first-${name}`,
      revision: ordinal < set.existing ? "old" : "new",
      outcome: "healthy",
      createdAt: ordinal < set.existing ? this.now - 60 * 86_400 * SECOND_MS : this.now,
      deletedAt: undefined,
      fault: undefined,
    }));
  }

  get stopped(): string[] {
    return this.stops.map(({ name }) => name);
  }

  get outdated(): string[] {
    return this.#pods.filter(({ revision }) => revision === "old").map(({ name }) => name);
  }

  /** Gives a healthy pod a fault, which ends after some seconds or with the pod. A killed server then keeps crashing. */
  break(name: string, state: PodState, seconds = Number.POSITIVE_INFINITY): this {
    const pod = this.#pods.find((each) => each.name === name);
    if (pod && (this.#state(pod) === "healthy" || pod.createdAt === this.now))
      pod.fault = { state, from: this.now, until: this.now + seconds * SECOND_MS };
    return this;
  }

  after(seconds: number, action: () => void): this {
    this.#planned.push({ at: this.now + seconds * SECOND_MS, action });
    return this;
  }

  advance(seconds: number): this {
    for (let second = 0; second < seconds; second++) {
      this.now += SECOND_MS;
      for (const pod of this.#pods) {
        if (pod.deletedAt === undefined || this.now - pod.deletedAt < TIMES.stop * SECOND_MS) continue;
        const successor = { uid: `${pod.name}-${this.now}`, revision: "new", outcome: this.newPods };
        Object.assign(pod, successor, { createdAt: this.now, deletedAt: undefined, fault: undefined });
      }
      for (const { at, action } of this.#planned) if (at === this.now) action();
    }
    return this;
  }

  readonly api: ApiServerClient = {
    namespace: "kafka",
    send: <T>(method: string, ref: ApiObjectRef, body?: unknown) =>
      Promise.resolve(
        (this.intercept(`${method} ${ref.name ?? ref.plural}`) ??
          this.#answer(method, ref, body)) as ApiServerResponse<T>,
      ),
  };

  context(checks = true, lease = NO_LEASE): RestartContext {
    const call = (target: { readonly host?: string }, name: string) =>
      Promise.resolve().then(() => this.#kafka(target.host, name));
    const cluster = { call } as unknown as KafkaClusterClient;
    // A pod's address is its name.
    const readSidecar = (pod: string) =>
      Promise.resolve().then(() => this.sidecarState(pod, this.outdated.includes(pod)));
    const { api, nextHosts } = this;
    return { api, cluster, lease, checks, readSidecar, nextHosts, say: (line) => this.lines.push(line) };
  }

  /** Runs `body` while `Date.now` returns the simulated time. */
  async withClock<T>(body: () => Promise<T>): Promise<T> {
    const original = Object.getOwnPropertyDescriptor(Date, "now") ?? {};
    Date.now = () => this.now;
    try {
      return await body();
    } finally {
      Object.defineProperty(Date, "now", original);
    }
  }

  /** @returns the result of the loop, and the simulated seconds that it took */
  async run(options: SimulatedRun = {}): Promise<RestartResult & { readonly seconds: number }> {
    const { seconds = 3_600, checks = true, lease, select = selectOutdatedPods(this.api, this.sets) } = options;
    const context = { ...this.context(checks, lease), window: options.window };
    const [start, startTimeout] = [this.now, START_TIMEOUT_SECONDS * SECOND_MS];
    const target = new NodeGroupTarget(context, { role: this.role, sets: this.sets, startTimeout }, select);
    // The real method sleeps on the system clock.
    target.afterReturn = ({ name }) => {
      this.returned.push(name);
      return Promise.resolve();
    };
    const sleep = (): Promise<void> => {
      this.advance(1);
      return Promise.resolve();
    };
    const timing = { deadline: start + seconds * SECOND_MS, startTimeout, clock: { now: () => this.now, sleep } };
    const result = await this.withClock(() => runRestartLoop(target, { ...timing, checks, say: context.say }));
    return { ...result, seconds: (this.now - start) / SECOND_MS };
  }

  #state({ deletedAt, fault, outcome, createdAt }: SimulatedPod): PodState {
    if (deletedAt !== undefined) return "stopping";
    if (fault && this.now < fault.until)
      return fault.state === "killed" && this.now - fault.from >= TIMES.killed * SECOND_MS ? "crashing" : fault.state;
    if (outcome === "unschedulable" || outcome === "rejected") return outcome;
    const age = (this.now - createdAt) / SECOND_MS;
    if (age < TIMES.start) return "starting";
    return outcome === "healthy" && age < TIMES.start + TIMES.catchUp ? "lagging" : outcome;
  }

  #answer(method: string, { plural, name, query }: ApiObjectRef, body: unknown): ApiServerResponse<object> {
    const found = (object: object | undefined) => ({ code: object ? 200 : 404, body: object ?? {} });
    if (plural === "certificates") return found(this.certificate && { status: this.certificate });
    if (plural === "events") {
      const selector = query?.["fieldSelector"] ?? "";
      const events = this.events.filter(
        ({ type, reason }) => selector.includes(`type=${type}`) || selector.includes(`reason=${reason}`),
      );
      return found({ items: events.map((event) => ({ ...event, lastTimestamp: formatTime(this.now) })) });
    }
    if (plural === "statefulsets") {
      const replicas = this.sets.find((set) => set.name === name)?.replicas;
      const status = { observedGeneration: 2, updateRevision: "new", replicas, ...this.setStatus };
      const volumeClaimTemplates = this.newClaims.map((claim) => ({ metadata: { name: claim } }));
      const template = { spec: { containers: this.containers["new"] } };
      return found({ metadata: { generation: 2 }, spec: { replicas, volumeClaimTemplates, template }, status });
    }
    if (name === undefined) return found({ items: this.removedPods.map((metadata) => ({ metadata })) });
    const pod = this.#pods.find((each) => each.name === name);
    if (pod === undefined || this.#state(pod) === "rejected") return found(undefined);
    if (method === "GET") return found(this.#toJson(pod));
    if (!JSON.stringify(body).includes(`"preconditions":{"uid":"${pod.uid}"}`)) return { code: 409, body: {} };
    const unhealthy = this.#pods.filter((other) => other !== pod && this.#state(other) !== "healthy");
    const how = method === "POST" ? "evicted" : "deleted";
    this.stops.push({ name: pod.name, how, state: this.#state(pod), unhealthy: unhealthy.map((other) => other.name) });
    pod.deletedAt ??= this.now;
    return found({});
  }

  #toJson(pod: SimulatedPod): object {
    const { uid, revision, createdAt, deletedAt, fault } = pod;
    const state = this.#state(pod);
    const lastTransitionTime = formatTime(fault?.from ?? createdAt);
    const running = { state: { running: { startedAt: formatTime(createdAt) } } };
    return {
      metadata: {
        uid,
        creationTimestamp: formatTime(createdAt),
        labels: { "controller-revision-hash": revision },
        ...(deletedAt !== undefined && { deletionTimestamp: formatTime(deletedAt) }),
      },
      spec: {
        containers: this.containers[revision],
        volumes: (revision === "new" ? this.newClaims : []).map((name) => ({ name, persistentVolumeClaim: {} })),
      },
      status: {
        podIP: pod.name,
        conditions: [
          { type: "Ready", status: READY.includes(state) ? "True" : "False", lastTransitionTime },
          { type: "PodScheduled", status: state === "unschedulable" ? "False" : "True", message: "Insufficient cpu" },
        ],
        containerStatuses: CONTAINERS[state].map((container) => ({ ...running, ...container })),
      },
    };
  }

  #kafka(host: string | undefined, request: string): unknown {
    if (this.kafkaError) throw this.kafkaError;
    const idsIn = (states: readonly PodState[]): number[] =>
      this.#pods.filter((pod) => states.includes(this.#state(pod))).map(({ id }) => id);
    const ids = this.#pods.map(({ id }) => id);
    const killed = idsIn(["killed"]);
    if (killed.includes(Number(host))) throw new TransientError("connect ECONNREFUSED");
    if (request === "DescribeQuorum") {
      const caughtUp = [this.leader, ...idsIn(["healthy", "sidecar-crashing"])];
      const currentVoters = (ids.includes(this.leader) ? ids : [this.leader]).map((replicaId) => ({
        replicaId,
        lastCaughtUpTimestamp: caughtUp.includes(replicaId) ? BigInt(this.now) : -1n,
      }));
      const leaderId = killed.includes(this.leader) ? -1 : this.leader;
      return { errorCode: 0, topics: [{ partitions: [{ leaderId, currentVoters }] }] };
    }
    const isrNodes = idsIn(IN_SYNC).filter((id) => !this.isReassigning || id !== 0);
    const partitions = [{ partitionIndex: 0, leaderId: isrNodes[0] ?? -1, replicaNodes: ids, isrNodes }];
    return {
      brokers: idsIn(REGISTERED).map((nodeId) => ({ nodeId, host: String(nodeId), port: 9092 })),
      topics: [{ name: "orders", partitions }],
    };
  }
}
