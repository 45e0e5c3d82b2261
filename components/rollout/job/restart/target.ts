/** Connects the restart loop to the pods of one role, to Kafka and to the Lease. */
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { describeError, isTransientError } from "../../../../kafka/client/retry.ts";
import type { ApiServerClient } from "../../../shared/runtime/apiServer.ts";
import { LeaseLostError, type OperationsLease } from "../../../shared/runtime/lease.ts";
import type { NodeRole } from "../../names.ts";
import { readEnsembleState } from "../preflight/ensemble.ts";
import { BrokerRestart } from "./brokers.ts";
import { returnLeadership } from "./leadership.ts";
import { ListenerSecretGuard, type ListenerSecretsContext } from "./listenerSecrets.ts";
import { type Choice, type Clock, type RestartTarget, WINDOW_CLOSED } from "./loop.ts";
import type { NodePod, PodJson, PodStatus } from "./nodePod.ts";
import { deletePod, evictPod, explainPodStatus, isEvictionUnsupported, readPod } from "./pods.ts";
import { findVoterBlockers, readControllerState, readLiveBrokerIds } from "./safety.ts";

/** A StatefulSet, whose pods are `<name>-0` to `<name>-<replicas - 1>`. */
export interface NodeSetRef {
  readonly name: string;
  readonly replicas: number;
  /** The node id of the first pod. Without it, Kafka is not asked about the pods. */
  readonly firstId?: number | undefined;
}

/** The pods of one role. */
export interface NodeGroup<Set extends NodeSetRef = NodeSetRef> {
  readonly role: NodeRole;
  /** The StatefulSets, in the order in which they restart. */
  readonly sets: readonly Set[];
  /** For ZooKeeper, the `host:port` at which each member answers four-letter commands. */
  readonly members?: readonly string[] | undefined;
  /** How long a pod may take to stop, to download its images and to start its server, in milliseconds. */
  readonly startTimeout: number;
  /** How many brokers may stop together. Defaults to 1. */
  readonly batchSize?: number | undefined;
}

export interface FoundPod<Set extends NodeSetRef = NodeSetRef> {
  readonly name: string;
  readonly set: Set;
  readonly ordinal: number;
  readonly pod: PodJson | undefined;
}

/** Decides in each round which pods must restart and which must become Ready. It returns one entry for each pod. */
export type PodSelector<Set extends NodeSetRef = NodeSetRef> = (
  pods: readonly FoundPod<Set>[],
) => Promise<readonly Pick<NodePod, "restartReason" | "required" | "mayStopUnready" | "isUrgent" | "isSkipped">[]>;

/** The maintenance window in which a restart must begin. */
export interface RestartWindow {
  /** Returns whether the window has closed before the restart has begun. */
  isMissed(): Promise<boolean>;
  /** Records that a running pod was stopped, so that the restart is finished at any time. */
  noteStop(): void;
}

export interface RestartContext extends Pick<ListenerSecretsContext, "readSidecar" | "nextHosts"> {
  readonly api: ApiServerClient;
  readonly cluster: KafkaClusterClient;
  readonly lease: OperationsLease;
  /** False if the stack overrides the rule `preflight`. */
  readonly checks: boolean;
  /** By default the restart may begin at any time. */
  readonly window?: RestartWindow | undefined;
  readonly say: (line: string) => void;
  /** Defaults to the system clock. */
  readonly clock?: Clock | undefined;
}

/** A kubelet that has just restarted reports healthy servers as not started. */
const NOT_SERVING_MS = 10_000;
/** Voters are not Ready during an election, and a broker that has just started is not yet registered. */
const NOT_READY_MS = 30_000;
/** A pod stays Ready for up to 20 s after its server has failed. */
const READINESS_DELAY_MS = 30_000;
/** A broker that has just started may reject a valid password. */
const PERMANENT_ERROR_MS = 60_000;
/** Lets clients and followers find the new leaders, so that one pause of a producer does not run into the next. */
const AFTER_ELECTION_MS = 1_000;

/** Returns the pods with the highest ordinal of each StatefulSet first. */
export const listPodRefs = <Set extends NodeSetRef>(sets: readonly Set[]): Omit<FoundPod<Set>, "pod">[] =>
  sets.flatMap((set) =>
    Array.from({ length: set.replicas }, (_, ordinal) => ({ name: `${set.name}-${ordinal}`, set, ordinal })).reverse(),
  );

export const findPods = <Set extends NodeSetRef>(
  api: ApiServerClient,
  sets: readonly Set[],
): Promise<FoundPod<Set>[]> =>
  Promise.all(listPodRefs(sets).map(async (ref) => ({ ...ref, pod: await readPod(api, ref.name) })));

export class NodeGroupTarget<Set extends NodeSetRef> implements RestartTarget {
  readonly #context: RestartContext;
  readonly #group: NodeGroup<Set>;
  readonly #select: PodSelector<Set>;
  /** The node id of each pod that Kafka can be asked about. */
  readonly #ids = new Map<string, number>();
  readonly #missingSince = new Map<string, number>();
  readonly #listenerSecrets: ListenerSecretGuard;
  /** Set if the pods are several brokers that Kafka can be asked about. */
  readonly #brokers: BrokerRestart | undefined;
  /** The pods as the current round has read them. */
  #found: readonly FoundPod<Set>[] = [];
  /** Whether this run has found a pod to restart, and therefore holds the Lease. */
  #hasWork = false;
  #rejectedSince: number | undefined;
  #electedAt = 0;
  /** Since when all pods have been Ready without an answer about the quorum. */
  #unconfirmedSince: number | undefined;

  constructor(context: RestartContext, group: NodeGroup<Set>, select: PodSelector<Set>) {
    this.#context = context;
    this.#group = group;
    this.#select = select;
    this.#listenerSecrets = new ListenerSecretGuard(context);
    for (const { name, set, ordinal } of listPodRefs(group.sets))
      if (set.firstId !== undefined) this.#ids.set(name, set.firstId + ordinal);
    const hasPeers = group.role === "brokers" && this.#ids.size > 1;
    this.#brokers = hasPeers ? new BrokerRestart(context.cluster, [...this.#ids.values()], context.say) : undefined;
  }

  async readPods(): Promise<NodePod[]> {
    const { api, lease } = this.#context;
    const found = await findPods(api, this.#group.sets);
    this.#found = found;
    const selected = await this.#select(found);
    // Hold the Lease while waiting too, because a rebalance would otherwise keep the replicas out of sync.
    if (selected.some(({ restartReason }) => restartReason !== undefined)) {
      await lease.confirm();
      this.#hasWork = true;
    }
    return Promise.all(
      found.map(async (each, index): Promise<NodePod> => {
        const pod = { name: each.name, ...(await this.#readStatus(each)), ...selected[index] };
        if (!pod.isReady) this.#unconfirmedSince = undefined;
        if (pod.restartReason === undefined || pod.isReady) return pod;
        // A server that runs beside a failing container still counts for its partitions, but never becomes Ready.
        // The only server of a role has no peer to catch up with.
        const isAlone = found.length === 1 && pod.isServing;
        const mayStopUnready = pod.mayStopUnready === true || pod.fault !== undefined || isAlone;
        return { ...pod, mayStopUnready, isDown: await this.#isDown(pod) };
      }),
    );
  }

  #readStatus({ name, set, pod }: FoundPod<Set>): Promise<PodStatus> {
    if (pod !== undefined) this.#missingSince.delete(name);
    else if (!this.#missingSince.has(name)) this.#missingSince.set(name, Date.now());
    return explainPodStatus(this.#context.api, { name, statefulSet: set.name }, pod, this.#missingSince.get(name));
  }

  /** A server that runs is down only if Kafka or ZooKeeper confirms that the cluster does without it. */
  async #isDown(pod: NodePod): Promise<boolean> {
    const { name, isServing, isBusy, fault, lastCrash, unreadySince = Date.now() } = pod;
    const unreadyFor = Date.now() - unreadySince;
    const hasExited = lastCrash !== undefined && isBusy === false;
    if (!isServing) return fault !== undefined || hasExited || unreadyFor >= NOT_SERVING_MS;
    if (unreadyFor < NOT_READY_MS) return false;
    if (this.#group.role !== "brokers") return fault === undefined;
    const id = this.#ids.get(name);
    const live = id === undefined ? undefined : await readLiveBrokerIds(this.#context.cluster).catch(() => undefined);
    return live?.every((other) => other !== id) ?? false;
  }

  async hasMissedWindow(): Promise<boolean> {
    return (await this.#context.window?.isMissed()) ?? false;
  }

  findRefusals(): Promise<ReadonlyMap<string, string>> {
    return this.#listenerSecrets.findRefusals(this.#found);
  }

  async choose(candidates: readonly NodePod[], pods: readonly NodePod[]): Promise<Choice> {
    const [first] = candidates;
    if (first === undefined) return { waiting: [] };
    const firstAlone = { batch: [first] };
    // Nothing can cover for the only pod of a role, and it may not accept the port or the password of the new settings.
    if (!this.#context.checks || pods.length === 1) return firstAlone;
    if (this.#group.role === "zookeeper") return this.#chooseMember(candidates, first);
    if (this.#ids.size === 0) return firstAlone;
    if (Date.now() - this.#electedAt < AFTER_ELECTION_MS) return { waiting: [] };
    try {
      const choice = await this.#chooseKafkaNodes(candidates, first, pods);
      this.#rejectedSince = undefined;
      this.#unconfirmedSince = undefined;
      return choice;
    } catch (error) {
      if (error instanceof LeaseLostError) throw error;
      if (this.#group.role === "controllers" && (await this.#mayRelyOnReadiness(pods))) return firstAlone;
      if (this.#group.role === "brokers" && this.#isPortClosed(error, pods)) {
        this.#context.say("All brokers are Ready, but refuse connections to the client port, so readiness decides.");
        return firstAlone;
      }
      this.#rejectedSince = isTransientError(error) ? undefined : (this.#rejectedSince ?? Date.now());
      if (Date.now() - (this.#rejectedSince ?? Date.now()) >= PERMANENT_ERROR_MS) throw error;
      return { waiting: [`Kafka does not show whether ${first.name} may stop: ${describeError(error)}`] };
    }
  }

  /**
   * Only brokers answer this Job, so while they are down, the controllers' readiness must decide. If brokers answer but
   * find no leader, the active controller may just have failed, which its pod does not show yet.
   */
  async #mayRelyOnReadiness(pods: readonly NodePod[]): Promise<boolean> {
    if (pods.some(({ isReady }) => !isReady)) return false;
    this.#unconfirmedSince ??= Date.now();
    if (Date.now() - this.#unconfirmedSince >= READINESS_DELAY_MS) return true;
    return (await readLiveBrokerIds(this.#context.cluster).catch(() => undefined)) === undefined;
  }

  /** If a deployment changes the client port, no broker listens on it until the first broker has restarted. */
  #isPortClosed(error: unknown, pods: readonly NodePod[]): boolean {
    const causes = describeError(error).split("; ");
    const isRefused = causes.every((cause) => cause.includes("ECONNREFUSED")) && pods.every(({ isReady }) => isReady);
    this.#unconfirmedSince = isRefused ? (this.#unconfirmedSince ?? Date.now()) : undefined;
    return Date.now() - (this.#unconfirmedSince ?? Date.now()) >= READINESS_DELAY_MS;
  }

  #idOf({ name }: NodePod): number {
    return this.#ids.get(name) ?? -1;
  }

  /** The active controller restarts last, so that there is only one election. */
  async #chooseKafkaNodes(candidates: readonly NodePod[], first: NodePod, pods: readonly NodePod[]): Promise<Choice> {
    const controllers = await readControllerState(this.#context.cluster);
    const followers = candidates.filter((pod) => this.#idOf(pod) !== controllers.leader);
    const [next = first] = followers;
    if (this.#brokers === undefined) {
      const waiting = findVoterBlockers(this.#idOf(next), controllers);
      return waiting.length > 0 ? { waiting } : { batch: [next] };
    }
    const set = this.#found.find(({ name }) => name === next.name)?.set;
    const podsOfSet = new Set(this.#found.flatMap((found) => (found.set === set ? found.name : [])));
    const isInSet = ({ name }: NodePod): boolean => podsOfSet.has(name);
    const hasRestarted = (pod: NodePod): boolean => pod.isReady && pod.restartReason === undefined && !pod.isSkipped;
    return this.#brokers.choose({
      candidates: (followers.length > 0 ? followers : [first])
        .filter(isInSet)
        .map((pod) => ({ pod, id: this.#idOf(pod) })),
      pendingIds: pods.filter(({ restartReason }) => restartReason !== undefined).map((pod) => this.#idOf(pod)),
      controllers,
      batchSize: this.#group.batchSize ?? 1,
      restartedIds: pods.filter((pod) => isInSet(pod) && hasRestarted(pod)).map((pod) => this.#idOf(pod)),
    });
  }

  async #chooseMember(candidates: readonly NodePod[], first: NodePod): Promise<Choice> {
    const { leader, silent } = await readEnsembleState(this.#group.members ?? []);
    const next = candidates.find(({ name }) => name !== leader) ?? first;
    const others = silent.filter((name) => name !== next.name);
    return others.length > 0 ? { waiting: others.map((name) => `${name} does not serve requests`) } : { batch: [next] };
  }

  async stop(pod: NodePod, joinsBatch: boolean): Promise<string | undefined> {
    const { api, lease, window } = this.#context;
    await lease.confirm();
    // The PodDisruptionBudget allows one eviction. That of the first pod has shown that no node drain is under way, and
    // now keeps drains out until the whole batch is Ready.
    if (joinsBatch) return deletePod(api, pod.name, pod.uid ?? "");
    if (pod.isDown === true) return this.#remove(pod);
    // The window may have closed while Kafka or the API server was slow to answer.
    if (await this.hasMissedWindow()) return WINDOW_CLOSED;
    const refusal = await this.#remove(pod);
    if (refusal === undefined) window?.noteStop();
    return refusal;
  }

  /** A PodDisruptionBudget protects pods that are not Ready too, so those are deleted. */
  async #remove({ name, uid = "", isReady }: NodePod): Promise<string | undefined> {
    const { api, checks } = this.#context;
    const evicts = isReady && checks;
    const answer = await (evicts ? evictPod : deletePod)(api, name, uid);
    const refusal = isEvictionUnsupported(answer) ? await deletePod(api, name, uid) : answer;
    if (refusal === undefined) this.#brokers?.noteStop();
    return refusal;
  }

  async isCatchingUp(): Promise<boolean> {
    return (await this.#brokers?.isCatchingUp(this.#hasWork)) ?? false;
  }

  async afterReturn(): Promise<void> {
    if (this.#brokers && (await returnLeadership(this.#context.cluster, this.#context.say)))
      this.#electedAt = Date.now();
  }
}
