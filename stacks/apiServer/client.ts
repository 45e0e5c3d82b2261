/**
 * The one client of the API server for commands and for the Pulumi program. Every request has a time limit, and is repeated after a
 * transient failure: so a `create` may answer 409 and a `delete` 404, where the answer to an earlier attempt was lost.
 */
import {
  AppsV1Api,
  BatchV1Api,
  type ConfigurationOptions,
  CoreV1Api,
  CustomObjectsApi,
  type KubeConfig,
  NetworkingV1Api,
  Observable,
  PolicyV1Api,
  RbacAuthorizationV1Api,
  type RequestContext,
  type ResponseContext,
} from "@kubernetes/client-node";
import { type ClusterAccess, loadKubeconfig } from "./kubeconfig.ts";
import { NoAnswerError, type Retries, retried } from "./retry.ts";

export interface ApiServer {
  readonly kubeconfig: KubeConfig;
  readonly core: CoreV1Api;
  readonly apps: AppsV1Api;
  readonly batch: BatchV1Api;
  readonly networking: NetworkingV1Api;
  readonly policy: PolicyV1Api;
  readonly rbac: RbacAuthorizationV1Api;
  readonly custom: CustomObjectsApi;
}

export interface ClientOptions extends Retries {
  /** Time limit of one attempt. Default a minute, as long as the API server itself works on a request. */
  readonly timeoutMs?: number;
}

type Method = (parameters: unknown, options: ConfigurationOptions) => Promise<unknown>;

export function apiServer(access: ClusterAccess, { timeoutMs = 60_000, ...retries }: ClientOptions = {}): ApiServer {
  const kubeconfig = loadKubeconfig(access);
  const guarded = <Api extends object>(api: Api): Api =>
    new Proxy(api, {
      get: (_, name) => (parameters: unknown) => {
        const method = (api[name as keyof Api] as Method).bind(api);
        return retried(() => withTimeout((options) => method(parameters, options), timeoutMs), retries);
      },
    });
  return {
    kubeconfig,
    core: guarded(kubeconfig.makeApiClient(CoreV1Api)),
    apps: guarded(kubeconfig.makeApiClient(AppsV1Api)),
    batch: guarded(kubeconfig.makeApiClient(BatchV1Api)),
    networking: guarded(kubeconfig.makeApiClient(NetworkingV1Api)),
    policy: guarded(kubeconfig.makeApiClient(PolicyV1Api)),
    rbac: guarded(kubeconfig.makeApiClient(RbacAuthorizationV1Api)),
    custom: guarded(kubeconfig.makeApiClient(CustomObjectsApi)),
  };
}

/** The signal closes the connection, which would keep the process alive; the limit also covers a credential plugin that hangs. */
function withTimeout<T>(request: (options: ConfigurationOptions) => Promise<T>, timeoutMs: number): Promise<T> {
  const signal = AbortSignal.timeout(timeoutMs);
  const pre = (context: RequestContext) => {
    context.setSignal(signal);
    return new Observable(Promise.resolve(context));
  };
  const post = (context: ResponseContext) => new Observable(Promise.resolve(context));
  return new Promise((resolve, reject) => {
    signal.addEventListener("abort", () => {
      reject(new NoAnswerError(`no answer within ${timeoutMs / 1000} s`));
    });
    request({ middlewareMergeStrategy: "append", middleware: [{ pre, post }] }).then(resolve, reject);
  });
}
