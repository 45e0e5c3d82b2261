/** Watches the cluster during a trial, for what happens between two snapshots. */
import { EventEmitter } from "node:events";
import type { ApiClient } from "../../clouds/apiClient.ts";
import { isBroker, isNode, isOwnedBy, isReady, type LiveObject } from "./snapshot.ts";

/** A Ready broker, controller or ZooKeeper member was asked to stop. */
export interface PodStop {
  readonly pod: string;
  readonly uid: string;
  readonly time: number;
  /** For a broker, the other brokers that were not Ready then, with the time since which they were not. */
  readonly brokersDown: ReadonlyMap<string, number>;
}

/** The names of the Jobs and the CronJobs' runs end in a hash and in a number of minutes, respectively. */
const isScheduledRun = ({ metadata }: LiveObject): boolean => /-\d{8}$/.test(metadata.labels?.["job-name"] ?? "");

export class PodEvents extends EventEmitter<{ job: [pod: LiveObject]; stop: [stop: PodStop]; change: [] }> {
  readonly #stops: PodStop[] = [];
  readonly #readyUids = new Set<string>();
  readonly #jobPodUids = new Set<string>();
  readonly #downSince = new Map<string, number>();

  constructor(api: ApiClient, isOwnNamespace: (name: string) => boolean) {
    super();
    const watch = (path: string, onEvent: (object: LiveObject) => void): void => {
      api.watch(path, (object: LiveObject) => {
        if (isOwnNamespace(object.metadata.namespace ?? "")) onEvent(object);
        return Promise.resolve();
      });
    };
    watch("/api/v1/pods", (pod) => {
      this.#onPod(pod);
    });
    // Every deployment that changes something begins with a ConfigMap.
    watch("/api/v1/configmaps", () => this.emit("change"));
  }

  /** Returns the stops since the previous call. */
  takeStops(): PodStop[] {
    return this.#stops.splice(0);
  }

  /** Forgets the brokers that a deployment has removed. */
  keepBrokers(names: readonly string[]): void {
    for (const name of this.#downSince.keys()) if (!names.includes(name)) this.#downSince.delete(name);
  }

  #onPod(pod: LiveObject): void {
    const { name, uid, deletionTimestamp } = pod.metadata;
    if (isOwnedBy(pod, "Job") && !isScheduledRun(pod) && !this.#jobPodUids.has(uid)) {
      this.#jobPodUids.add(uid);
      this.emit("job", pod);
    }
    if (!isNode(pod)) return;
    if (isReady(pod)) {
      this.#readyUids.add(uid);
      this.#downSince.delete(name);
      return;
    }
    // A new broker has no replicas yet, so only a broker that has been Ready counts as down.
    if (!this.#readyUids.delete(uid)) return;
    if (deletionTimestamp !== undefined) {
      const stop = { pod: name, uid, time: Date.now(), brokersDown: new Map(isBroker(pod) ? this.#downSince : []) };
      this.#stops.push(stop);
      this.emit("stop", stop);
    }
    if (isBroker(pod)) this.#downSince.set(name, Date.now());
  }
}
