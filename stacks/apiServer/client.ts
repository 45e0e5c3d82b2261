/**
 * The Kubernetes API client that the CLI and the Pulumi program share. Every request has a timeout and is retried after
 * a transient failure. If the response to an earlier attempt was lost, a `create` may therefore return 409 and a
 * `delete` may return 404. Creating a client is cheap, because all clients share their connections and credentials.
 */
import {
  ApiException,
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
import { METADATA_ONLY_ACCEPT } from "../../components/shared/runtime/https.ts";
import { discardCredential } from "./credentials.ts";
import { type KubeconfigSource, loadKubeconfig } from "./kubeconfig.ts";
import { type ApiRetryOptions, ApiTimeoutError, retryApiRequest } from "./retry.ts";

export interface KubernetesClient {
  readonly kubeconfig: KubeConfig;
  readonly core: CoreV1Api;
  readonly apps: AppsV1Api;
  readonly batch: BatchV1Api;
  readonly networking: NetworkingV1Api;
  readonly policy: PolicyV1Api;
  readonly rbac: RbacAuthorizationV1Api;
  readonly custom: CustomObjectsApi;
  /** Lists objects with nothing but their metadata. The API server leaves out the rest, so no Secret's data is sent. */
  readonly metadata: Pick<CoreV1Api, "listNamespacedSecret" | "listNamespacedConfigMap" | "listNamespacedService">;
  /**
   * Requests the row that `kubectl get` prints for a Secret, without the object. Even the metadata alone could contain
   * the data, because `kubectl apply` copies the whole Secret into an annotation.
   */
  readonly readSecretRow: (secret: { readonly namespace: string; readonly name: string }) => Promise<unknown>;
  /** Sends a ConfigMap by server-side apply. Unlike a plain creation, that can be permitted for a single name. */
  readonly applyConfigMap: CoreV1Api["patchNamespacedConfigMap"];
}

export interface KubernetesClientOptions extends ApiRetryOptions {
  /** The timeout of one attempt. The default is one minute, which is the API server's own limit for a request. */
  readonly timeoutMs?: number;
}

type Method = (parameters: unknown, options: ConfigurationOptions) => Promise<unknown>;
type RequestEdit = (request: RequestContext) => void;

export function createKubernetesClient(
  access: KubeconfigSource,
  { timeoutMs = 60_000, ...retries }: KubernetesClientOptions = {},
): KubernetesClient {
  const kubeconfig = loadKubeconfig(access);
  const withRetries = <Api extends object>(api: Api, edit?: RequestEdit): Api =>
    new Proxy(api, {
      get: (_, name) => (parameters: unknown) => {
        const method = (api[name as keyof Api] as Method).bind(api);
        const send = () => withTimeout((options) => method(parameters, options), timeoutMs, edit);
        return retryApiRequest(() => withRenewedCredential(kubeconfig, send), retries);
      },
    });
  const metadataOnly = withRetries(kubeconfig.makeApiClient(CoreV1Api), (request) => {
    request.setHeaderParam("Accept", METADATA_ONLY_ACCEPT);
  });
  const rowsOnly = withRetries(kubeconfig.makeApiClient(CoreV1Api), (request) => {
    request.setHeaderParam("Accept", "application/json;as=Table;g=meta.k8s.io;v=v1");
    request.setQueryParam("includeObject", "None");
  });
  const applying = withRetries(kubeconfig.makeApiClient(CoreV1Api), (request) => {
    request.setHeaderParam("Content-Type", "application/apply-patch+yaml");
  });
  return {
    kubeconfig,
    core: withRetries(kubeconfig.makeApiClient(CoreV1Api)),
    apps: withRetries(kubeconfig.makeApiClient(AppsV1Api)),
    batch: withRetries(kubeconfig.makeApiClient(BatchV1Api)),
    networking: withRetries(kubeconfig.makeApiClient(NetworkingV1Api)),
    policy: withRetries(kubeconfig.makeApiClient(PolicyV1Api)),
    rbac: withRetries(kubeconfig.makeApiClient(RbacAuthorizationV1Api)),
    custom: withRetries(kubeconfig.makeApiClient(CustomObjectsApi)),
    metadata: {
      listNamespacedSecret: (query) => metadataOnly.listNamespacedSecret(query).then(withItems),
      listNamespacedConfigMap: (query) => metadataOnly.listNamespacedConfigMap(query).then(withItems),
      listNamespacedService: (query) => metadataOnly.listNamespacedService(query).then(withItems),
    },
    readSecretRow: (secret) => rowsOnly.readNamespacedSecret(secret),
    applyConfigMap: (request) => applying.patchNamespacedConfigMap(request),
  };
}

/** A 401 means that the API server has not acted on the request, so even a write can be sent again. */
function withRenewedCredential<T>(kubeconfig: KubeConfig, send: () => Promise<T>): Promise<T> {
  const sentAt = performance.now();
  return send().catch((error: unknown) => {
    if (error instanceof ApiException && error.code === 401 && discardCredential(kubeconfig, sentAt)) return send();
    throw error;
  });
}

/** In a metadata-only response, the API server writes an empty list as null. */
const withItems = <List extends { readonly items: unknown }>(list: List): List =>
  Object.assign(list, { items: list.items ?? [] });

/**
 * Aborts a request after a timeout, because an open request would keep the process alive. The timeout includes the time
 * that a credential plugin takes, in case the plugin hangs.
 */
function withTimeout<T>(
  request: (options: ConfigurationOptions) => Promise<T>,
  timeoutMs: number,
  edit?: RequestEdit,
): Promise<T> {
  const signal = AbortSignal.timeout(timeoutMs);
  const pre = (context: RequestContext) => {
    context.setSignal(signal);
    edit?.(context);
    return new Observable(Promise.resolve(context));
  };
  const post = (context: ResponseContext) => new Observable(Promise.resolve(context));
  return new Promise((resolve, reject) => {
    signal.addEventListener("abort", () => {
      reject(new ApiTimeoutError(`no answer within ${timeoutMs / 1000} s`));
    });
    request({ middlewareMergeStrategy: "append", middleware: [{ pre, post }] }).then(resolve, reject);
  });
}
