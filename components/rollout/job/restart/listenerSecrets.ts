/**
 * Keeps a broker running while a listener's Secret is unusable. A running broker retains the last good certificate,
 * whereas a new pod could only present the nodes' certificate, which the listener's clients reject.
 */
import type { V1PodSpec, V1StatefulSet } from "@kubernetes/client-node";
import { describeError } from "../../../../kafka/client/retry.ts";
import { sidecarHttpGet } from "../../../brokers/job/sidecar/http.ts";
import {
  type ListenerSecretFiles,
  type ListenerSecretProblem,
  parseListenerProblems,
  SIDECAR_CONTRACT,
} from "../../../brokers/sidecarContract.ts";
import type { ApiJson } from "../../../shared/runtime/apiObjects.ts";
import { type ApiServerClient, bodyOrUndefined } from "../../../shared/runtime/apiServer.ts";
import type { PodJson } from "./nodePod.ts";
import { isPodOutdated } from "./revision.ts";

const SIDECAR_TIMEOUT_MS = 5_000;

/** Returns the body of the state of the sidecar at this address. */
export type SidecarStateReader = (host: string) => Promise<string>;

const readSidecarState: SidecarStateReader = (host) =>
  sidecarHttpGet({ host, port: SIDECAR_CONTRACT.port }, SIDECAR_CONTRACT.paths.state, SIDECAR_TIMEOUT_MS);

/** The advertised hosts, by the listener's name in Kafka and then by pod name. */
export type ListenerHosts = Readonly<Record<string, Readonly<Record<string, string>>>>;

export interface ListenerSecretsContext {
  /** The hosts that new pods advertise. Only a deployment knows them, and other callers assume that they do not change. */
  readonly nextHosts?: ListenerHosts | undefined;
  readonly api: ApiServerClient;
  readonly say: (line: string) => void;
  /** By default the sidecar is asked on its port. */
  readonly readSidecar?: SidecarStateReader | undefined;
}

interface BrokerPod {
  readonly name: string;
  readonly set: { readonly name: string };
  readonly pod: PodJson | undefined;
}

interface InspectedBroker {
  readonly name: string;
  /** The Secrets that the pod's successor would mount. */
  readonly nextSecrets: readonly ListenerSecretFiles[];
  readonly isOutdated: boolean;
  /** The listeners with a Secret that the pod has now. It is empty unless the sidecar answers. */
  readonly listeners: readonly string[];
  /** Undefined if the sidecar does not tell. */
  readonly problems: readonly ListenerSecretProblem[] | undefined;
}

function listSecrets(spec: ApiJson<V1PodSpec> | undefined): ListenerSecretFiles[] {
  const variables = (spec?.containers ?? []).flatMap(({ env = [] }) => env);
  const { value = "[]" } = variables.find(({ name }) => name === SIDECAR_CONTRACT.listenerSecrets) ?? {};
  return JSON.parse(value) as ListenerSecretFiles[];
}

const describeProblem = (pod: string, { listener, secret, reason }: ListenerSecretProblem): string =>
  `listener ${listener} of ${pod} cannot use Secret ${secret}: ${reason}`;

export class ListenerSecretGuard {
  readonly #context: ListenerSecretsContext;
  /** The pods whose silence has been reported. */
  readonly #silent = new Set<string>();

  constructor(context: ListenerSecretsContext) {
    this.#context = context;
  }

  /** Returns the reason for each broker that must keep running, by the name of its pod. */
  async findRefusals(pods: readonly BrokerPod[]): Promise<Map<string, string>> {
    const brokers = await this.#inspect(pods);
    const refusals = new Map<string, string>();
    for (const broker of brokers) {
      const [problem] = broker.nextSecrets.flatMap(
        (files) =>
          predictProblem(broker, files, brokers, this.#context.nextHosts?.[files.listener]?.[broker.name]) ?? [],
      );
      if (problem === undefined) continue;
      const remedy = "Fix the Secret and wait two minutes for the brokers to see it, or specify another Secret";
      refusals.set(broker.name, `${broker.name} must keep running, because ${problem}. ${remedy}`);
    }
    return refusals;
  }

  /**
   * Returns one line for each listener on which some brokers present the fallback and others a valid certificate. It
   * looks at all brokers, so that the result is the same if a failed scale-up is deployed again.
   */
  async findGaps(pods: readonly BrokerPod[]): Promise<string[]> {
    const brokers = await this.#inspect(pods);
    const gaps = new Map<string, string>();
    for (const { name, problems = [] } of brokers)
      for (const problem of problems.filter(({ serves }) => serves === "fallback")) {
        const peer = brokers.find((other) => servesValidly(other, problem.listener));
        if (peer === undefined) continue;
        const gap = `Its clients can connect to ${peer.name}, but not to ${name}`;
        const remedy = "Fix the Secret and wait two minutes for the brokers to see it";
        gaps.set(problem.listener, `${describeProblem(name, problem)}. ${gap}. ${remedy}`);
      }
    return [...gaps.values()];
  }

  /** Returns one line for each listener and Secret that some broker has a problem with. */
  async describeProblems(pods: readonly BrokerPod[]): Promise<string[]> {
    const lines = (await this.#inspect(pods)).flatMap(({ name, problems = [] }) =>
      problems.map((problem) => [`${problem.listener} ${problem.secret}`, describeProblem(name, problem)] as const),
    );
    return [...new Map(lines).values()];
  }

  /** It sends no request at all for a stack whose listeners use no existing Secret. */
  async #inspect(pods: readonly BrokerPod[]): Promise<InspectedBroker[]> {
    if (pods.every(({ pod }) => listSecrets(pod?.spec).length === 0)) return [];
    const names = [...new Set(pods.map(({ set }) => set.name))];
    const sets = new Map(await Promise.all(names.map(async (name) => [name, await this.#readSet(name)] as const)));
    const brokers = pods.map(async ({ name, set, pod }): Promise<InspectedBroker> => {
      const { spec, status } = sets.get(set.name) ?? {};
      const nextSecrets = listSecrets(spec?.template?.spec);
      const isOutdated = pod !== undefined && isPodOutdated(pod, status?.updateRevision);
      // The network policies close the sidecar's port to this Job once the last such listener is removed.
      const host = nextSecrets.length > 0 && listSecrets(pod?.spec).length > 0 ? pod?.status?.podIP : undefined;
      const problems = host === undefined ? undefined : await this.#readProblems(name, host);
      const isAnswering = host !== undefined && !this.#silent.has(name);
      const listeners = isAnswering ? listSecrets(pod?.spec).map(({ listener }) => listener) : [];
      return { name, nextSecrets, isOutdated, listeners, problems };
    });
    return Promise.all(brokers);
  }

  async #readSet(name: string): Promise<ApiJson<V1StatefulSet> | undefined> {
    const ref = { api: "apis/apps/v1", plural: "statefulsets", name };
    return bodyOrUndefined(await this.#context.api.send<ApiJson<V1StatefulSet>>("GET", ref), `StatefulSet ${name}`);
  }

  /** A sidecar that does not answer must not prevent a restart, which may be what repairs it. */
  async #readProblems(name: string, host: string): Promise<InspectedBroker["problems"]> {
    const { readSidecar = readSidecarState, say } = this.#context;
    try {
      const body = await readSidecar(host);
      this.#silent.delete(name);
      return parseListenerProblems(body);
    } catch (error) {
      if (!this.#silent.has(name))
        say(`The sidecar of ${name} does not show whether its listeners' Secrets are usable: ${describeError(error)}`);
      this.#silent.add(name);
      return undefined;
    }
  }
}

/** A sidecar of an earlier release reports no problems, but its broker would not have started without a certificate. */
const servesValidly = ({ listeners, problems = [] }: InspectedBroker, listener: string): boolean =>
  listeners.includes(listener) && problems.every((each) => each.listener !== listener || each.serves === "previous");

/** Returns why the broker's successor could not use this Secret, unless the listener has no valid certificate to lose. */
function predictProblem(
  { name, isOutdated, problems }: InspectedBroker,
  { listener, secret }: ListenerSecretFiles,
  brokers: readonly InspectedBroker[],
  nextHost: string | undefined,
): string | undefined {
  const own = problems?.find((problem) => problem.listener === listener);
  if (own !== undefined && own.serves !== "previous") return undefined;
  // The new template may advertise the very hosts that the certificate is for.
  const changesHost = isOutdated && own?.missingHost !== undefined && (nextHost ?? own.missingHost) !== own.missingHost;
  if (own?.secret === secret && !changesHost) return describeProblem(name, own);
  if (problems !== undefined && !isOutdated) return undefined;
  // This pod cannot speak for its successor, but the pods that already have the new template can.
  for (const peer of brokers.filter((other) => !other.isOutdated)) {
    const found = peer.problems?.find((problem) => problem.listener === listener && problem.secret === secret);
    if (found) return describeProblem(peer.name, found);
  }
  return undefined;
}
