/** The API server, asked with the pod's own token about objects of a namespace, by default the pod's own. */

import { TransientError } from "../../../kafka/client/retry.ts";
import { API_ACCESS } from "../../../kafka/paths.ts";
import { accessFile, apiRequest, send } from "./https.ts";

/** An object, or all of a kind. */
export interface ObjectRef {
  /** Default that of the pod. */
  readonly namespace?: string;
  /** Group and version as in a path: `api/v1`, `apis/cert-manager.io/v1`. */
  readonly api: string;
  readonly plural: string;
  /** Left out for all of them. */
  readonly name?: string;
  readonly subresource?: string;
  /** Which of them, such as `{ labelSelector: "app=kafka" }`. */
  readonly query?: Readonly<Record<string, string>>;
  /** Asks for names, labels and the like alone, however large the objects are. */
  readonly metadataOnly?: boolean;
}

export interface Answer<T> {
  readonly code: number;
  readonly body: T & { readonly message?: string };
}

export interface ApiServer {
  readonly namespace: string;
  /**
   * @returns whatever it answered, refusals too
   * @throws TransientError where it did not answer in JSON, or not at all
   */
  readonly send: <T>(method: keyof typeof CONTENT, place: ObjectRef, body?: unknown) => Promise<Answer<T>>;
}

const TIMEOUT = 10_000;
const METADATA = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";
/** What the body of a request is. */
const CONTENT = {
  GET: undefined,
  PATCH: "application/merge-patch+json",
  POST: "application/json",
  DELETE: "application/json",
} as const;

/**
 * @param env where Kubernetes says how to reach the API server
 * @throws Error where the pod has no token
 */
export function ownApi(env: NodeJS.ProcessEnv, access = API_ACCESS): ApiServer {
  const namespace = accessFile(access, "namespace");
  const ask = async <T>(method: keyof typeof CONTENT, place: ObjectRef, body?: unknown): Promise<Answer<T>> => {
    const content = CONTENT[method];
    const sent = body === undefined ? undefined : JSON.stringify(body);
    const { url, ...options } = apiRequest(env, access, pathOf(place, namespace), {
      accept: place.metadataOnly === true ? METADATA : "application/json",
      ...(content === undefined ? {} : { "content-type": content }),
      // Node states no length for a DELETE, whose body, and so its preconditions, would then be ignored.
      ...(sent === undefined ? {} : { "content-length": String(Buffer.byteLength(sent)) }),
    });
    const { code, text } = await send(url, { ...options, method, body: sent, timeout: TIMEOUT }).catch(
      (error: unknown) => {
        throw new TransientError(`the API server: ${(error as Error).message}`);
      },
    );
    try {
      return { code, body: JSON.parse(text) as Answer<T>["body"] };
    } catch {
      throw new TransientError(`the API server answered ${code} without JSON`);
    }
  };
  return { namespace, send: ask };
}

function pathOf({ api, namespace, plural, name, subresource, query }: ObjectRef, own: string): string {
  const parts = [
    api,
    "namespaces",
    namespace ?? own,
    plural,
    name === undefined ? name : encodeURIComponent(name),
    subresource,
  ];
  return `/${parts.filter((part) => part !== undefined).join("/")}${query ? `?${new URLSearchParams(query).toString()}` : ""}`;
}

/**
 * What was answered, unless that is a refusal.
 * @param what is asked about, in words: `claim data-kafka-0`
 * @throws TransientError where another try may help; Error with the API server's own words where none does
 */
export function accepted<T>({ code, body }: Answer<T>, what: string): T {
  if (code < 300) return body;
  const message = `${what}: the API server answered ${code} ${body.message ?? ""}`.trimEnd();
  throw code === 429 || code >= 500 || code === 409 ? new TransientError(message) : new Error(message);
}

/** The same, and undefined where there is no such object. */
export const acceptedOrNone = <T>(answer: Answer<T>, what: string): T | undefined =>
  answer.code === 404 ? undefined : accepted(answer, what);
