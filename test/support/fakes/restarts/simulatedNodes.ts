/**
 * Simulates the pods of one role, as the API server and Kafka report them, on a clock that advances only while the
 * restart loop sleeps. There is no PodDisruptionBudget and no stop gate, so only the loop can prevent an unsafe stop.
 */
import { mock } from "node:test";
import { type DeployedNodeSet, selectOutdatedPods } from "../../../../components/rollout/job/restart/outdated.ts";
import { type DeploymentRestartResult, restartGroups } from "../../../../components/rollout/job/restart/restart.ts";
import {
  listPodRefs,
  NodeGroupTarget,
  type PodSelector,
  type RestartContext,
} from "../../../../components/rollout/job/restart/target.ts";
import { type RollbackInput, restartOrRollBack } from "../../../../components/rollout/job/rollback/rollback.ts";
import type { NodeRole } from "../../../../components/rollout/names.ts";
import { CONFIG_REVISION_ANNOTATION } from "../../../../components/shared/api/nodeSetNames.ts";
import type {
  ApiObjectRef,
  ApiServerClient,
  ApiServerResponse,
} from "../../../../components/shared/runtime/apiServer.ts";
import { NO_LEASE, type OperationsLease } from "../../../../components/shared/runtime/lease.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { type NodeIdsByState, SimulatedKafka } from "./simulatedKafka.ts";
import { listSecret, podTemplate, SimulatedSet } from "./simulatedSets.ts";

const SECOND_MS = 1_000;
export const START_TIMEOUT_SECONDS = 900;
export const GRACE_SECONDS = 300;
/** The seconds that a pod takes to stop, to start and to catch up, and for which a killed server still looks healthy. */
const TIMES = { stop: 3, start: 5, catchUp: 3, killed: 10 };

const START_TIME = "2026-12-01T00:00:00Z";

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
  /** The server runs, but has not opened its port. */
  starting: [{ name: "kafka", started: false }],
  /** The kubelet has not created the container. */
  creating: [{ name: "kafka", started: false, state: { waiting: { reason: "ContainerCreating" } } }],
  /** The pod's Kubernetes node is dead, so its status is frozen, and it never stops. */
  "node-dead": [STARTED],
  crashing: [{ name: "kafka", ...CRASH }],
  /** The server has crashed for the first time. */
  crashed: [{ name: "kafka", started: false, state: CRASH.lastState }],
  /** Somebody has killed the server, and the kubelet has noticed that. */
  terminated: [{ name: "kafka", started: false, state: { terminated: { exitCode: 137 } } }],
  /** The pod's Kubernetes node has been reset, and is back. */
  "node-reset": [{ name: "kafka", started: false, state: { terminated: { exitCode: 255, reason: "Unknown" } } }],
  /** The server has crashed at the start of the simulation, and is healthy again. */
  recovered: [
    {
      ...STARTED,
      restartCount: 1,
      state: { running: {} },
      lastState: { terminated: { exitCode: 1, finishedAt: START_TIME } },
    },
  ],
  unpullable: [{ name: "kafka", state: { waiting: { reason: "ImagePullBackOff", message: "manifest unknown" } } }],
  unschedulable: [],
  /** The API server rejects the pod, so it does not exist. */
  rejected: [],
  stopping: [STARTED],
};
export type PodState = keyof typeof CONTAINERS;

const READY: readonly PodState[] = ["healthy", "killed", "recovered"];
const IN_SYNC: readonly PodState[] = [...READY, "sidecar-crashing"];
const REGISTERED: readonly PodState[] = [...IN_SYNC, "lagging"];

interface SimulatedPod {
  readonly name: string;
  readonly set: string;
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
  readonly at: number;
  /** The other pods that share a partition with it, and were not healthy at that moment. */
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
  readonly batchSize?: number;
  /** By default the loop runs without the rollback around it. */
  readonly rollback?: RollbackInput;
  /** The uid of the Job. */
  readonly job?: string;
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
  now = Date.parse(START_TIME);
  readonly role: NodeRole;
  readonly sets: readonly DeployedNodeSet[];
  readonly stops: PodStop[] = [];
  readonly lines: string[] = [];
  /** The number of stops before each return of the leadership. */
  readonly leadershipReturns: number[] = [];
  onLeadership: () => unknown = () => undefined;
  readonly kafka = new SimulatedKafka();
  readonly statefulSets: ReadonlyMap<string, SimulatedSet>;
  /** The pod template in the repair's list. */
  listed = podTemplate("old");
  /** The state that a pod reaches if it is created from the new template. */
  newPods: PodState = "healthy";
  /** The active controller. By default it belongs to another role. */
  leader = 999;
  /** The error with which every request to Kafka fails. */
  kafkaError: Error | undefined;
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
  readonly #podsByName: ReadonlyMap<string, SimulatedPod>;
  /** It is computed once for each state of the pods, because a large cluster gets many requests in one second. */
  #ids: NodeIdsByState | undefined;
  readonly #planned: { readonly at: number; readonly action: () => void }[] = [];

  /** All pods that exist before the deployment are healthy, and have the old template. */
  constructor(sets: readonly DeployedNodeSet[] = [changedSet("kafka", 3)], role: NodeRole = "brokers") {
    this.sets = sets;
    this.role = role;
    this.#pods = listPodRefs(sets).map(({ name, set, ordinal }) => ({
      name,
      set: set.name,
      id: (set.firstId ?? 0) + ordinal,
      uid: `first-${name}`,
      revision: ordinal < set.existing ? "old" : "new",
      outcome: "healthy",
      createdAt: ordinal < set.existing ? this.now - 60 * 86_400 * SECOND_MS : this.now,
      deletedAt: undefined,
      fault: undefined,
    }));
    this.#podsByName = new Map(this.#pods.map((pod) => [pod.name, pod]));
    this.statefulSets = new Map(sets.map(({ name }) => [name, new SimulatedSet()]));
  }

  get stopped(): string[] {
    return this.stops.map(({ name }) => name);
  }

  /** The pods that the loop has stopped in the same second. */
  get batches(): string[][] {
    return [...Map.groupBy(this.stops, ({ at }) => at).values()].map((stops) => stops.map(({ name }) => name));
  }

  get unhealthy(): string[] {
    return this.#pods.filter((pod) => this.#state(pod) !== "healthy").map(({ name }) => name);
  }

  /** The pods that have the old template. */
  get outdated(): string[] {
    return this.#pods.filter(({ revision }) => revision === "old").map(({ name }) => name);
  }

  /** Gives a healthy pod a fault, which ends after some seconds or with the pod. A killed server then keeps crashing. */
  break(name: string, state: PodState, seconds = Number.POSITIVE_INFINITY): this {
    const pod = this.#podsByName.get(name);
    this.#ids = undefined;
    if (pod && (this.#state(pod) === "healthy" || pod.createdAt === this.now))
      pod.fault = { state, from: this.now, until: this.now + seconds * SECOND_MS };
    return this;
  }

  /** Deletes a pod without any check. */
  lose(name: string): this {
    const pod = this.#podsByName.get(name);
    if (pod) pod.deletedAt ??= this.now;
    this.#ids = undefined;
    return this;
  }

  /** Evicts a pod as a node drain does, if the PodDisruptionBudget allows it. */
  drain(name: string): this {
    return this.#pods.every((pod) => READY.includes(this.#state(pod))) ? this.lose(name) : this;
  }

  after(seconds: number, action: () => void): this {
    this.#planned.push({ at: this.now + seconds * SECOND_MS, action });
    return this;
  }

  advance(seconds: number): this {
    for (let second = 0; second < seconds; second++) {
      this.now += SECOND_MS;
      this.#ids = undefined;
      for (const pod of this.#pods) {
        if (pod.deletedAt === undefined || this.now - pod.deletedAt < TIMES.stop * SECOND_MS) continue;
        if (this.#isOnDeadNode(pod)) continue;
        const { template: revision, config } = this.statefulSets.get(pod.set) ?? new SimulatedSet();
        const isNew = revision === "new" || config === "new";
        const successor = { uid: `${pod.name}-${this.now}`, revision, outcome: isNew ? this.newPods : "healthy" };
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
        (this.intercept(`${method} ${ref.name ?? ref.plural}${ref.query?.["dryRun"] ? " as a dry run" : ""}`) ??
          this.#answer(method, ref, body)) as ApiServerResponse<T>,
      ),
  };

  context(checks = true, lease = NO_LEASE): RestartContext {
    const call = (target: { readonly host?: string }, name: string, ...args: unknown[]) =>
      Promise.resolve().then(() => {
        if (this.kafkaError) throw this.kafkaError;
        return this.kafka.answer(this.#idsByState(), this.leader, target.host, name, args);
      });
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
  async run(options: SimulatedRun = {}): Promise<DeploymentRestartResult & { readonly seconds: number }> {
    const { seconds = 3_600, checks = true, lease, window, batchSize, rollback, job = "job" } = options;
    const { select = selectOutdatedPods(this.api, this.sets) } = options;
    const sleep = (): Promise<void> => {
      this.advance(1);
      return Promise.resolve();
    };
    const context = { ...this.context(checks, lease), window, clock: { now: () => this.now, sleep } };
    const [start, deadline] = [this.now, this.now + seconds * SECOND_MS];
    const group = { role: this.role, sets: this.sets, startTimeout: START_TIMEOUT_SECONDS * SECOND_MS, batchSize };
    // The real method sleeps on the system clock.
    const afterReturn = mock.method(NodeGroupTarget.prototype, "afterReturn", () => {
      this.leadershipReturns.push(this.stops.length);
      this.onLeadership();
      return Promise.resolve();
    });
    const result = await this.withClock(() =>
      rollback
        ? restartOrRollBack({ ...context, job }, group, rollback, deadline)
        : restartGroups(context, [group], () => select, deadline),
    ).finally(() => {
      afterReturn.mock.restore();
    });
    return { ...result, seconds: (this.now - start) / SECOND_MS };
  }

  #isOnDeadNode({ fault }: SimulatedPod): boolean {
    return fault?.state === "node-dead" && this.now < fault.until;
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
    if (plural === "secrets") return found(listSecret([...this.statefulSets.keys()], this.listed));
    if (query?.["dryRun"]) return found(body as object);
    const live = this.statefulSets.get(name?.replace(/-config$/, "") ?? "");
    if (live && method === "PATCH") live.apply(body as never);
    if (live) {
      const replicas = this.sets.find((set) => set.name === name)?.replicas;
      const status = {
        observedGeneration: live.generation,
        updateRevision: live.template,
        replicas,
        ...this.setStatus,
      };
      const volumeClaimTemplates = this.newClaims.map((claim) => ({ metadata: { name: claim } }));
      const template = { spec: { containers: this.containers[live.template] } };
      return found({ metadata: live.metadata, spec: { replicas, volumeClaimTemplates, template }, status });
    }
    if (name === undefined) return found({ items: this.removedPods.map((metadata) => ({ metadata })) });
    const pod = this.#podsByName.get(name);
    if (pod === undefined || this.#state(pod) === "rejected") return found(undefined);
    if (method === "GET") return found(this.#toJson(pod));
    if (!JSON.stringify(body).includes(`"preconditions":{"uid":"${pod.uid}"}`)) return { code: 409, body: {} };
    const partners = this.kafka.partnersOf(pod.id, this.#idsByState());
    const unhealthy = this.#pods.flatMap((other) =>
      other !== pod && partners.has(other.id) && this.#state(other) !== "healthy" ? other.name : [],
    );
    const how = method === "POST" ? "evicted" : "deleted";
    this.stops.push({ name: pod.name, how, state: this.#state(pod), at: this.now, unhealthy });
    this.lose(name);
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
        annotations: { [CONFIG_REVISION_ANNOTATION]: revision },
        ...(deletedAt !== undefined && {
          deletionTimestamp: formatTime(deletedAt + GRACE_SECONDS * SECOND_MS),
          deletionGracePeriodSeconds: GRACE_SECONDS,
        }),
      },
      spec: {
        nodeName: `host-${pod.id}`,
        containers: this.containers[revision],
        volumes: (revision === "new" ? this.newClaims : []).map((name) => ({ name, persistentVolumeClaim: {} })),
      },
      status: {
        podIP: pod.name,
        conditions: [
          { type: "Ready", status: READY.includes(state) ? "True" : "False", lastTransitionTime },
          { type: "ContainersReady", status: READY.includes(state) || this.#isOnDeadNode(pod) ? "True" : "False" },
          { type: "PodScheduled", status: state === "unschedulable" ? "False" : "True", message: "Insufficient cpu" },
        ],
        containerStatuses: CONTAINERS[state].map((container) => ({ ...running, ...container })),
      },
    };
  }

  #idsByState(): NodeIdsByState {
    const idsIn = (states: readonly PodState[]): number[] =>
      this.#pods.filter((pod) => states.includes(this.#state(pod))).map(({ id }) => id);
    this.#ids ??= {
      all: this.#pods.map(({ id }) => id),
      registered: idsIn(REGISTERED),
      inSync: new Set(idsIn(IN_SYNC)),
      caughtUp: idsIn(["healthy", "sidecar-crashing"]),
      killed: idsIn(["killed"]),
    };
    return this.#ids;
  }
}
