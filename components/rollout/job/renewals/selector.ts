/** Selects the pods whose servers started before their certificate was renewed, for the restart loop. */
import { TransientError } from "../../../../kafka/client/retry.ts";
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
} from "./nodes.ts";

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

  constructor(api: ApiServerClient, sets: readonly StatefulSetCertificateRef[], timing: CertificateRestartTiming) {
    this.#api = api;
    this.#sets = sets;
    this.#timing = timing;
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
    return pods.map(({ name }) => {
      const node = older.find((stale) => stale.name === name);
      this.#stale.set(name, node);
      if (node === undefined || node.due > Date.now()) return {};
      if (node.uid !== (this.#firstDue.get(name) ?? node.uid))
        throw new Error(
          `${name} was restarted but still appears older than its certificate; check that the clocks are synchronised`,
        );
      this.#firstDue.set(name, node.uid);
      const restartReason = `${node.certificate} was renewed, and the server has been running since ${formatTime(node.started)}`;
      const { found } = sets.find(({ certificate }) => certificate.name === node.certificate)?.certificate ?? {};
      return { restartReason, mayStopUnready: true, isUrgent: isRestartUrgent(found, Date.now()) };
    });
  };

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
