/** The objects of teams' namespaces that requests come from, and that answers and logins go to. */

import { type ApiServer, accepted, acceptedOrNone } from "../../shared/runtime/apiServer.ts";
import { REQUEST_LABEL } from "../request/serving.ts";

export interface Metadata {
  readonly name: string;
  readonly namespace: string;
  readonly uid: string;
  readonly resourceVersion: string;
  readonly creationTimestamp: string;
  readonly deletionTimestamp?: string;
}
interface DataObject {
  readonly metadata: Metadata;
  readonly data?: Readonly<Record<string, string>>;
}
type Kind = "configmaps" | "secrets";
/** Null takes a key away. */
export type DataPatch = Readonly<Record<string, string | null>>;

export interface EventOf {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly type: "Normal" | "Warning";
  readonly reason: string;
  readonly message: string;
}

export interface TeamObjects {
  /** ConfigMaps with the label of requests, without their texts. */
  list(namespace: string): Promise<readonly Metadata[]>;
  /** Data of a request; undefined where it is gone. */
  request(namespace: string, name: string): Promise<Readonly<Record<string, string>> | undefined>;
  /** @returns undefined where there is none */
  read(kind: Kind, name: string, namespace?: string): Promise<Readonly<Record<string, string>> | undefined>;
  patch(kind: Kind, name: string, data: DataPatch, namespace?: string): Promise<void>;
  event(event: EventOf): Promise<void>;
}

const LONGEST_MESSAGE = 1_000;

/** @param platform value of the label */
export function teamObjects({ send }: ApiServer, platform: string): TeamObjects {
  const api = "api/v1";
  const of = (kind: Kind, name: string, namespace: string | undefined) => ({
    api,
    plural: kind,
    name,
    ...(namespace === undefined ? {} : { namespace }),
  });
  const called = (kind: Kind, name: string, namespace = "the platform") => `${kind} ${name} of ${namespace}`;
  return {
    list: async (namespace) => {
      const query = { labelSelector: `${REQUEST_LABEL}=${platform}` };
      const place = { api, plural: "configmaps", namespace, query, metadataOnly: true };
      // Of metadata alone an empty list comes as null.
      const answer = await send<{ items: readonly { metadata: Metadata }[] | null }>("GET", place);
      return (accepted(answer, `requests in ${namespace}`).items ?? []).map(({ metadata }) => metadata);
    },
    // The right to list them is all that it takes.
    request: async (namespace, name) => {
      const place = { api, plural: "configmaps", namespace, query: { fieldSelector: `metadata.name=${name}` } };
      const { items } = accepted(await send<{ items: readonly DataObject[] }>("GET", place), `request ${name}`);
      const [found] = items;
      return found && (found.data ?? {});
    },
    read: async (kind, name, namespace) => {
      const found = acceptedOrNone(
        await send<DataObject>("GET", of(kind, name, namespace)),
        called(kind, name, namespace),
      );
      return found && (found.data ?? {});
    },
    patch: async (kind, name, data, namespace) => {
      accepted(await send("PATCH", of(kind, name, namespace), { data }), called(kind, name, namespace));
    },
    event: async ({ namespace, name, uid, type, reason, message }) => {
      const at = new Date();
      const time = at.toISOString().replace(/\.\d+Z$/, "Z");
      const body = {
        metadata: { namespace, name: `${name}.${at.getTime().toString(16)}` },
        involvedObject: { apiVersion: "v1", kind: "ConfigMap", namespace, name, uid },
        type,
        reason,
        message: message.slice(0, LONGEST_MESSAGE),
        firstTimestamp: time,
        lastTimestamp: time,
        count: 1,
        source: { component: "kafka-requests" },
      };
      accepted(await send("POST", { api, plural: "events", namespace }, body), `an event on ${name}`);
    },
  };
}
