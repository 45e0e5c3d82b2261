/** A small client for the API server of an imitated or local cluster, which sends and receives plain JSON. */

import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { KubeConfig } from "@kubernetes/client-node";

/** The API server answered with an error status. */
export class ApiStatusError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/** Any Kubernetes object that can be applied. */
export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly [field: string]: unknown };
  readonly [field: string]: unknown;
}

/** Only kinds with a regular English plural are supported. */
export function collectionPath(
  { apiVersion, kind }: Pick<Manifest, "apiVersion" | "kind">,
  namespace?: string,
): string {
  const plural = `${kind.toLowerCase().replace(/y$/, "ie").replace(/ss$/, "sse")}s`;
  const group = apiVersion.includes("/") ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
  return `${group}${namespace === undefined ? "" : `/namespaces/${namespace}`}/${plural}`;
}

export const manifestPath = (object: Pick<Manifest, "apiVersion" | "kind" | "metadata">): string =>
  `${collectionPath(object, object.metadata.namespace)}/${object.metadata.name}`;

/** Returns a `catch` handler that ignores the given statuses. */
export const ignoreStatus =
  (...statuses: readonly number[]) =>
  (error: unknown): undefined => {
    if (error instanceof ApiStatusError && statuses.includes(error.status)) return undefined;
    throw error;
  };

/** Polls until `isDone` returns true. The limit is generous, because tests share the machine. */
export async function waitUntil(what: string, isDone: () => Promise<boolean>, seconds = 180): Promise<void> {
  const deadline = Date.now() + seconds * 1000;
  while (!(await isDone())) {
    if (Date.now() > deadline) throw new Error(`Waited ${seconds} s for ${what}.`);
    await sleep(250);
  }
}

export class ApiClient {
  readonly #server: URL;
  readonly #ca: string;
  readonly #token: string;
  readonly #agent: Agent;
  #isClosed = false;

  constructor(server: URL, ca: string, token: string) {
    this.#server = server;
    this.#ca = ca;
    this.#token = token;
    // The API server closes a connection after 90 idle seconds, and a request that is sent at that moment fails.
    this.#agent = new Agent({ ca, keepAlive: true, timeout: 30_000 });
  }

  /** Returns a client for a kubeconfig whose user has a token. The caller must close it. */
  static fromKubeconfig(path: string): ApiClient {
    const kubeconfig = new KubeConfig();
    kubeconfig.loadFromFile(path);
    const { server = "", caData = "" } = kubeconfig.getCurrentCluster() ?? {};
    return new ApiClient(new URL(server), atob(caData), kubeconfig.getCurrentUser()?.token ?? "");
  }

  /** Returns a client with the rights of a ServiceAccount. The caller must close it. */
  async asServiceAccount(namespace: string, name: string): Promise<ApiClient> {
    const answer = await this.send("POST", `/api/v1/namespaces/${namespace}/serviceaccounts/${name}/token`, {
      spec: {},
    });
    return new ApiClient(this.#server, this.#ca, (JSON.parse(answer) as { status: { token: string } }).status.token);
  }

  async get<T>(path: string): Promise<T> {
    return JSON.parse(await this.send("GET", path)) as T;
  }

  async list<T>(path: string): Promise<T[]> {
    return (await this.get<{ items: T[] }>(path)).items;
  }

  async exists(path: string): Promise<boolean> {
    return (await this.send("GET", path).catch(ignoreStatus(404))) !== undefined;
  }

  /** Creates or updates an object with server-side apply, and takes over fields that others manage. */
  async apply(object: Manifest, manager = "imitated-cloud"): Promise<void> {
    const path = `${manifestPath(object)}?force=true&fieldManager=${encodeURIComponent(manager)}`;
    await this.send("PATCH", path, object, "application/apply-patch+yaml");
  }

  /** Sends a JSON merge patch. */
  async patch(path: string, patch: object): Promise<void> {
    await this.send("PATCH", path, patch, "application/merge-patch+json");
  }

  /** Deletes an object or a collection without a grace period. A missing object is not an error. */
  async delete(path: string): Promise<void> {
    await this.send("DELETE", path, { gracePeriodSeconds: 0 }).catch(ignoreStatus(404));
  }

  /**
   * @returns the body of the response
   * @throws ApiStatusError if the status is not 2xx
   */
  async send(method: string, path: string, body?: object, contentType = "application/json"): Promise<string> {
    const response = await this.#open(method, path, body, contentType);
    const answer = await text(response);
    const status = response.statusCode ?? 0;
    if (status >= 300) throw new ApiStatusError(status, `${method} ${path} answered ${status}: ${answer}`);
    return answer;
  }

  /**
   * Calls `reconcile` for each object of a collection, and again after each change, until the client is closed. After a
   * failure the watch starts again from the current objects, so `reconcile` must be idempotent.
   */
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters
  watch<T>(path: string, reconcile: (object: T) => Promise<void>): void {
    const follow = async (): Promise<void> => {
      const response = await this.#open("GET", `${path}?watch=true`, undefined, "application/json");
      try {
        // The kind may be installed later.
        if (response.statusCode === 404) return;
        for await (const line of createInterface({ input: response })) {
          const { type, object } = JSON.parse(line) as { type: string; object: T };
          // The object may have been changed or deleted since the event, and then another event follows.
          if (type === "ADDED" || type === "MODIFIED") await reconcile(object).catch(ignoreStatus(404, 409));
        }
      } finally {
        response.destroy();
      }
    };
    void (async () => {
      while (!this.#isClosed) {
        await follow().catch((error: unknown) => {
          if (!this.#isClosed) console.error(`The imitation's watch of ${path} starts again: ${String(error)}`);
        });
        await sleep(1000, undefined, { ref: false });
      }
    })();
  }

  /** Ends all watches and connections. */
  close(): void {
    this.#isClosed = true;
    this.#agent.destroy();
  }

  #open(method: string, path: string, body: object | undefined, contentType: string): Promise<IncomingMessage> {
    const payload = body === undefined ? "" : JSON.stringify(body);
    const headers = {
      authorization: `Bearer ${this.#token}`,
      "content-type": contentType,
      "content-length": Buffer.byteLength(payload),
    };
    return new Promise((resolve, reject) => {
      request(this.#server, { agent: this.#agent, method, path, headers }, resolve).on("error", reject).end(payload);
    });
  }
}
