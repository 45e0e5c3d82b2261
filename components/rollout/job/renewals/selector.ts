/** Selects the pods whose servers started before their certificate was renewed, for the restart loop. */

import { TransientError } from "../../../../kafka/client/retry.ts";
import { HOUR_MS } from "../../../../kafka/values/units.ts";
import { formatWindowTime, isWindowOpen, type Maintenance, nextWindowStart } from "../../../maintenance/windows.ts";
import { type ApiServerClient, bodyOrUndefined } from "../../../shared/runtime/apiServer.ts";
import type { FoundPod, PodSelector } from "../restart/target.ts";
import {
  type CertificateRestartTiming,
  type CertManagerCertificate,
  findStaleCertificates,
  isRestartUrgent,
  type NodeSetCertificateState,
  type StaleCertificateNode,
  type StatefulSetCertificateRef,
  serverStartTime,
} from "./nodes.ts";

/** The CronJob runs when a window opens, and then at least at this interval. */
const RUN_INTERVAL_MS = HOUR_MS;

export const formatTime = (milliseconds: number): string =>
  new Date(milliseconds).toISOString().replace(/\.\d+Z$/, "Z");

export class StaleCertificateSelector {
  readonly #api: ApiServerClient;
  readonly #sets: readonly StatefulSetCertificateRef[];
  readonly #timing: CertificateRestartTiming;
  /** The latest finding for each pod name. */
  readonly #stale = new Map<string, StaleCertificateNode | undefined>();
  /** The uid of the first pod of each name whose restart was due. */
  readonly #firstDue = new Map<string, string>();
  readonly #maintenance: Maintenance | undefined;
  /** The time at which each server started, including those of the roles that this run has finished. */
  readonly #started = new Map<string, number>();
  #hasStoppedPod = false;
  #awaitedWindow: string | undefined;

  constructor(
    api: ApiServerClient,
    sets: readonly StatefulSetCertificateRef[],
    timing: CertificateRestartTiming,
    maintenance?: Maintenance,
  ) {
    this.#api = api;
    this.#sets = sets;
    this.#timing = timing;
    this.#maintenance = maintenance;
  }

  /** The start of the maintenance window for which due restarts wait, if any do. */
  get awaitedWindow(): string | undefined {
    return this.#awaitedWindow;
  }

  /** The nodes that used an old certificate when they were last read, whether or not their restart is due. */
  get older(): StaleCertificateNode[] {
    return [...this.#stale.values()].filter((node) => node !== undefined);
  }

  /** A selected pod does not have to be Ready, because its old certificate may be the cause. */
  readonly select: PodSelector = async (pods) => {
    const sets = await this.#readSets(pods);
    const { older, unknown } = findStaleCertificates(sets, this.#timing);
    if (unknown.length > 0) throw new TransientError(unknown.join("; "));
    this.#recordRestarts(pods);
    return pods.map(({ name }) => {
      const node = older.find((stale) => stale.name === name);
      this.#stale.set(name, node);
      if (node === undefined || node.due > Date.now()) return {};
      const { found } = sets.find(({ certificate }) => certificate.name === node.certificate)?.certificate ?? {};
      this.#awaitedWindow = this.#findWindowToAwait(node, found);
      if (this.#awaitedWindow !== undefined) return {};
      if (node.uid !== (this.#firstDue.get(name) ?? node.uid))
        throw new Error(
          `${name} was restarted but still appears older than its certificate; check that the clocks are synchronised`,
        );
      this.#firstDue.set(name, node.uid);
      const restartReason = `${node.certificate} was renewed, and the server has been running since ${formatTime(node.started)}`;
      return { restartReason, mayStopUnready: true, isUrgent: isRestartUrgent(found, Date.now()) };
    });
  };

  #recordRestarts(pods: readonly FoundPod[]): void {
    for (const { name, pod } of pods) {
      const started = serverStartTime(pod);
      if (started !== undefined) this.#started.set(name, started);
      const selected = this.#firstDue.get(name);
      const isStopped = pod?.metadata.uid !== selected || pod?.metadata.deletionTimestamp !== undefined;
      if (selected !== undefined && isStopped) this.#hasStoppedPod = true;
    }
  }

  #findWindowToAwait({ due }: StaleCertificateNode, found: CertManagerCertificate | undefined): string | undefined {
    const [maintenance, now] = [this.#maintenance, new Date(Date.now())];
    if (maintenance === undefined || this.#hasStoppedPod || isWindowOpen(maintenance, now)) return undefined;
    // An earlier run has begun this restart if a server started in a window, after a run that found the restart due. A server
    // that started at another time has crashed or was drained, which is no reason to restart the others.
    const firstRun = Math.min(nextWindowStart(maintenance, new Date(due))?.getTime() ?? due, due + RUN_INTERVAL_MS);
    const hasBegun = [...this.#started.values()].some(
      (at) => at >= firstRun && isWindowOpen(maintenance, new Date(at)),
    );
    const start = hasBegun ? undefined : nextWindowStart(maintenance, now);
    return start === undefined || isRestartUrgent(found, start.getTime())
      ? undefined
      : formatWindowTime(maintenance, start);
  }

  #readSets(pods: readonly FoundPod[]): Promise<NodeSetCertificateState[]> {
    const sets = this.#sets.filter(({ name }) => pods.some(({ set }) => set.name === name));
    return Promise.all(
      sets.map(async ({ name: setName, certificate: name }) => {
        const ref = { api: "apis/cert-manager.io/v1", plural: "certificates", name };
        const found = bodyOrUndefined(await this.#api.send<CertManagerCertificate>("GET", ref), `certificate ${name}`);
        return { certificate: { name, found }, nodes: pods.filter(({ set }) => set.name === setName) };
      }),
    );
  }
}
