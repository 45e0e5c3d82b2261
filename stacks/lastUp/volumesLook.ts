/** What a namespace still has of a stack that was taken down. The provider can read only what is there, so the API server is asked here. */
import { homedir } from "node:os";
import zlib from "node:zlib";
import type { ConfigurationOptions, KubeConfig, RequestContext, ResponseContext } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import type { DrawnValues } from "../../components/shared/drawn.ts";

export interface Remains {
  /** What the Secret beside the volumes says; undefined where there is none. */
  readonly drawn?: DrawnValues | undefined;
  /** Names of all claims in the namespace. */
  readonly claims: readonly string[];
}

export type Look = (settings: Pick<Settings, "kubernetes" | "namespace">, secret: string) => Promise<Remains>;

const MILLISECONDS = 10_000;
/** Whoever may see nothing in a namespace may put no stack there either: it is still to be made, and its rights with it. */
const NOT_THERE: readonly unknown[] = [403, 404];

/** @throws Error where the API server gives no answer */
export const lookInCluster: Look = async ({ kubernetes, namespace: { name: namespace } }, secret) => {
  requireNode();
  const { CoreV1Api } = await import("@kubernetes/client-node");
  const core = (await load(kubernetes)).makeApiClient(CoreV1Api);
  const soon = await limited();
  const [found, claims] = await Promise.all([
    answer(core.readNamespacedSecret({ namespace, name: secret }, soon), [404]).catch(asForbidden),
    answer(core.listNamespacedPersistentVolumeClaim({ namespace }, soon)),
  ]);
  // Such as with the role `view`: what is not seen may be there.
  if (found === FORBIDDEN && (claims?.items ?? []).length > 0) throw new Error(`no right to read Secret ${secret}`);
  if (found === FORBIDDEN) return { claims: [] };
  const drawn = Object.entries(found?.data ?? {}).map(([key, value]) => [key, Buffer.from(value, "base64").toString()]);
  return {
    ...(found === undefined ? {} : { drawn: Object.fromEntries(drawn) as DrawnValues }),
    claims: (claims?.items ?? []).map(({ metadata }) => metadata?.name ?? ""),
  };
};

/**
 * Comes before all that loads Kubernetes' client: it doesn't load in an older Node, and what fails to load ends the whole program there.
 * @throws Error that names both releases
 */
export function requireNode(): void {
  if (!("createZstdDecompress" in zlib))
    throw new Error(`Node.js ${process.versions.node} can't ask it, 22.19 and later can`);
}

const FORBIDDEN = Symbol("forbidden");
function asForbidden(error: unknown): typeof FORBIDDEN {
  if ((error as { code?: unknown }).code === 403) return FORBIDDEN;
  throw error;
}

/** Ends a request that gets no answer: the program waits for it otherwise, whoever has given up on it. */
export async function limited(): Promise<ConfigurationOptions> {
  const { Observable } = await import("@kubernetes/client-node");
  return {
    middlewareMergeStrategy: "append",
    middleware: [
      {
        pre: (request: RequestContext) => {
          request.setSignal(AbortSignal.timeout(MILLISECONDS));
          return new Observable(Promise.resolve(request));
        },
        post: (response: ResponseContext) => new Observable(Promise.resolve(response)),
      },
    ],
  };
}

/** The cluster that the provider takes, too. */
export async function load({ kubeconfig, context }: Settings["kubernetes"]): Promise<KubeConfig> {
  const [{ KubeConfig: Config }, { loadKubeconfig }] = await Promise.all([
    import("@kubernetes/client-node"),
    import("../apiServer/kubeconfig.ts"),
  ]);
  const files = (kubeconfig ?? process.env["KUBECONFIG"] ?? "").replace(/^~(?=[/\\])/, homedir());
  // The provider takes a kubeconfig's text for one, too, in YAML or JSON.
  if (files !== "" && !/[\n{]/.test(files))
    return loadKubeconfig({ kubeconfig: files, ...(context ? { context } : {}) });
  const config = new Config();
  if (files === "") config.loadFromDefault();
  else config.loadFromString(files);
  if (context !== null) config.setCurrentContext(context);
  return config;
}

export async function answer<T>(asked: Promise<T>, notThere = NOT_THERE): Promise<T | undefined> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => {
      reject(new Error(`no answer within ${MILLISECONDS / 1000} s`));
    }, MILLISECONDS);
  });
  try {
    return await Promise.race([asked, late]);
  } catch (error) {
    if (notThere.includes((error as { code?: unknown }).code)) return undefined;
    throw error;
  } finally {
    clearTimeout(timer);
  }
}
