/**
 * A Kubernetes client for the objects in the teams' namespaces. It reads requests and writes answers and credentials.
 */
import type { V1ConfigMap, V1ObjectMeta, V1Secret } from "@kubernetes/client-node";
import type { ApiJson } from "../../shared/runtime/apiObjects.ts";

import { type ApiServerClient, bodyOrUndefined, responseBodyOrThrow } from "../../shared/runtime/apiServer.ts";
import type { ApiWatchOptions } from "../../shared/runtime/apiWatch.ts";
import { TEAM_REQUEST_LABEL } from "../request/serving.ts";

export type RequestObjectMetadata = ApiJson<
  V1ObjectMeta,
  "name" | "namespace" | "uid" | "resourceVersion" | "creationTimestamp"
>;
type DataObject = ApiJson<V1ConfigMap | V1Secret> & { readonly metadata: RequestObjectMetadata };
type Kind = "configmaps" | "secrets";
/** A patch for an object's data, in which null removes a key. */
export type ObjectDataPatch = Readonly<Record<string, string | null>>;

export interface TeamRequestEvent {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly type: "Normal" | "Warning";
  readonly reason: string;
  readonly message: string;
}

export interface TeamObjectsClient {
  /** Lists the metadata of the ConfigMaps that have the request label. */
  list(namespace: string): Promise<readonly RequestObjectMetadata[]>;
  /**
   * Watches the ConfigMaps that have the request label, until the connection ends. Without it, requests are only polled.
   * @param answerConfigMap is left out, because a team could label it, and each answer would then cause another round
   */
  readonly watch?: (namespace: string, answerConfigMap: string, options: ApiWatchOptions) => Promise<void>;
  /** Returns the data of a request, or undefined if it has been deleted. */
  request(namespace: string, name: string): Promise<Readonly<Record<string, string>> | undefined>;
  /** Returns the data of an object, or undefined if the object does not exist. */
  read(kind: Kind, name: string, namespace?: string): Promise<Readonly<Record<string, string>> | undefined>;
  patch(kind: Kind, name: string, data: ObjectDataPatch, namespace?: string): Promise<void>;
  event(event: TeamRequestEvent): Promise<void>;
}

const MAX_EVENT_MESSAGE_LENGTH = 1_000;

/**
 * Creates the client for one platform.
 * @param platform the value of the request label
 */
export function createTeamObjectsClient({ send, watch }: ApiServerClient, platform: string): TeamObjectsClient {
  const api = "api/v1";
  const objectRef = (kind: Kind, name: string, namespace: string | undefined) => ({
    api,
    plural: kind,
    name,
    ...(namespace === undefined ? {} : { namespace }),
  });
  const describeObject = (kind: Kind, name: string, namespace = "the platform") => `${kind} ${name} of ${namespace}`;
  const labelSelector = `${TEAM_REQUEST_LABEL}=${platform}`;
  return {
    ...(watch && {
      watch: (namespace, answerConfigMap, options) => {
        const query = { labelSelector, fieldSelector: `metadata.name!=${answerConfigMap}` };
        return watch({ api, plural: "configmaps", namespace, query }, options);
      },
    }),
    list: async (namespace) => {
      const place = { api, plural: "configmaps", namespace, query: { labelSelector }, metadataOnly: true };
      // This function is released, so a caller's own client may pass on the null items of an empty metadata list.
      const response = await send<{ items: readonly { metadata: RequestObjectMetadata }[] | null }>("GET", place);
      return (responseBodyOrThrow(response, `requests in ${namespace}`).items ?? []).map(({ metadata }) => metadata);
    },
    // A field selector is used instead of a GET by name, so that the `list` permission is enough.
    request: async (namespace, name) => {
      const place = { api, plural: "configmaps", namespace, query: { fieldSelector: `metadata.name=${name}` } };
      const { items } = responseBodyOrThrow(
        await send<{ items: readonly DataObject[] }>("GET", place),
        `request ${name}`,
      );
      const [found] = items;
      return found && (found.data ?? {});
    },
    read: async (kind, name, namespace) => {
      const found = bodyOrUndefined(
        await send<DataObject>("GET", objectRef(kind, name, namespace)),
        describeObject(kind, name, namespace),
      );
      return found && (found.data ?? {});
    },
    patch: async (kind, name, data, namespace) => {
      responseBodyOrThrow(
        await send("PATCH", objectRef(kind, name, namespace), { data }),
        describeObject(kind, name, namespace),
      );
    },
    event: async ({ namespace, name, uid, type, reason, message }) => {
      const at = new Date();
      const time = at.toISOString().replace(/\.\d+Z$/, "Z");
      const body = {
        metadata: { namespace, name: `${name}.${at.getTime().toString(16)}` },
        involvedObject: { apiVersion: "v1", kind: "ConfigMap", namespace, name, uid },
        type,
        reason,
        message: message.slice(0, MAX_EVENT_MESSAGE_LENGTH),
        firstTimestamp: time,
        lastTimestamp: time,
        count: 1,
        source: { component: "kafka-requests" },
      };
      responseBodyOrThrow(await send("POST", { api, plural: "events", namespace }, body), `an event on ${name}`);
    },
  };
}
