/** The requests that the repair sends to the API server. */
import { gunzipSync } from "node:zlib";
import { HOUR_MS } from "../../../kafka/values/units.ts";
import { formatLabelSelector, type Labels } from "../../shared/labels.ts";
import { type ApiServerClient, bodyOrUndefined, responseBodyOrThrow } from "../../shared/runtime/apiServer.ts";
import {
  DEPLOYMENT_MARKER_NAME,
  listSecretName,
  PAUSE_CONFIG_MAP_NAME,
  PAUSE_REASON_KEY,
  REPAIR_NAME,
  REVISION_KEY,
} from "../names.ts";
import type { LiveObject } from "./compare.ts";
import { findDeploymentStart } from "./marker.ts";
import {
  describeObject,
  LIST_FORMAT,
  LIST_KEY,
  type ListedObject,
  type Manifest,
  type ObjectAddress,
  type ObjectList,
  PARTS_KEY,
} from "./objectList.ts";
import {
  describeRepair,
  extendRepairReport,
  parseRepairReport,
  REPORT_KEY,
  type Repair,
  type RepairReport,
} from "./report.ts";

export type DataObject = LiveObject & { readonly data?: Readonly<Record<string, string>> };

const MAX_DEPLOYMENT_HOURS = 6;
/** Kubernetes rejects an Event with a longer message. */
const MAX_EVENT_MESSAGE_LENGTH = 1024;

const coreAddress = ({ namespace }: ApiServerClient, kind: "ConfigMap" | "Secret", name: string): ObjectAddress => ({
  api: "api/v1",
  plural: `${kind.toLowerCase()}s`,
  kind,
  namespace,
  name,
});

export const readObject = async (api: ApiServerClient, address: ObjectAddress): Promise<DataObject | undefined> =>
  bodyOrUndefined(await api.send<DataObject>("GET", address), describeObject(address));

/** Returns the names of the pods that have these labels, and that are not being deleted. */
export async function listRunningPods(api: ApiServerClient, namespace: string, labels: Labels): Promise<string[]> {
  const labelSelector = formatLabelSelector(labels);
  const ref = { api: "api/v1", plural: "pods", namespace, query: { labelSelector }, metadataOnly: true };
  const { items } = responseBodyOrThrow(await api.send<{ items: readonly LiveObject[] }>("GET", ref), "the pods");
  return items.flatMap(({ metadata }) => (metadata.deletionTimestamp ? [] : metadata.name));
}

/** Applies a manifest as Pulumi does. If it has a `resourceVersion`, the API server rejects it after any other write. */
export async function applyObject(
  api: ApiServerClient,
  address: ObjectAddress,
  manifest: object,
  query: { readonly fieldManager: string; readonly dryRun?: "All" },
): Promise<LiveObject> {
  const ref = { ...address, query: { ...query, force: "true" }, isApply: true };
  return responseBodyOrThrow(await api.send<LiveObject>("PATCH", ref, manifest), describeObject(address));
}

/**
 * Replaces a Service's ports without becoming their field manager. A port with a second manager would stay when a
 * later deployment removes it.
 */
export async function replacePorts(
  api: ApiServerClient,
  address: ObjectAddress,
  live: LiveObject,
  ports: readonly object[],
): Promise<LiveObject> {
  const patch = async ({ metadata: { resourceVersion } }: LiveObject, metadata: object, spec: object) => {
    const ref = { ...address, query: { fieldManager: REPAIR_NAME } };
    const response = await api.send<LiveObject>("PATCH", ref, { metadata: { resourceVersion, ...metadata }, spec });
    return responseBodyOrThrow(response, describeObject(address));
  };
  const patched = await patch(live, {}, { ports });
  const managedFields = patched.metadata.managedFields?.filter(({ manager }) => manager !== REPAIR_NAME);
  return patch(patched, { managedFields }, {});
}

const readListPart = async (api: ApiServerClient, part: number): Promise<DataObject> => {
  const address = coreAddress(api, "Secret", listSecretName(part));
  const secret = await readObject(api, address);
  if (secret !== undefined) return secret;
  throw new Error(`${describeObject(address)} is missing, so nothing can be repaired. Run \`up --refresh\`.`);
};

const decode = ({ data }: DataObject, key: string): Buffer => Buffer.from(data?.[key] ?? "", "base64");

/** The first Secret of the list. */
export interface ListHead {
  readonly revision: string;
  readonly secret: DataObject;
}

export async function readListHead(api: ApiServerClient): Promise<ListHead> {
  const secret = await readListPart(api, 0);
  return { revision: decode(secret, REVISION_KEY).toString(), secret };
}

export async function readListedObjects(api: ApiServerClient, { secret }: ListHead): Promise<readonly ListedObject[]> {
  const count = Number(decode(secret, PARTS_KEY).toString());
  const others = await Promise.all(Array.from({ length: count - 1 }, (_, index) => readListPart(api, index + 1)));
  try {
    const compressed = Buffer.concat([secret, ...others].map((part) => decode(part, LIST_KEY)));
    const { format, objects } = JSON.parse(gunzipSync(compressed).toString()) as { format: unknown } & Omit<
      ObjectList,
      "format"
    >;
    if (format === LIST_FORMAT) return objects;
  } catch {
    // The parser's message may quote the list, which contains passwords.
  }
  throw new Error(
    `The list in Secret ${listSecretName(0)} is unreadable, so nothing can be repaired. Run \`up --refresh\`.`,
  );
}

/**
 * Returns why the repair must not write now, or undefined if it may.
 * @throws Error if a deployment has been unfinished for so long that somebody must be alerted
 */
export async function findReasonToWait(api: ApiServerClient, { revision }: ListHead): Promise<string | undefined> {
  const [pause, marker] = await Promise.all(
    [PAUSE_CONFIG_MAP_NAME, DEPLOYMENT_MARKER_NAME].map((name) => readObject(api, coreAddress(api, "ConfigMap", name))),
  );
  if (pause !== undefined) return `the stack is paused (${pause.data?.[PAUSE_REASON_KEY] ?? "no reason was given"})`;
  // A missing marker is in the list like any other object.
  if ((marker?.data?.[REVISION_KEY] ?? revision) === revision) return undefined;
  if (Date.now() - findDeploymentStart(marker) < MAX_DEPLOYMENT_HOURS * HOUR_MS) return "a deployment has not finished";
  throw new Error(
    `Nothing has been repaired for more than ${MAX_DEPLOYMENT_HOURS} hours, because a deployment has not finished. Unless it is still running, run \`up --refresh\`.`,
  );
}

export async function recordEvent(api: ApiServerClient, object: LiveObject, repair: Repair): Promise<void> {
  const { apiVersion, kind, metadata } = object;
  const { namespace = api.namespace, name, uid } = metadata;
  const event = {
    metadata: { generateName: `${REPAIR_NAME}-` },
    involvedObject: { apiVersion, kind, namespace, name, uid },
    type: "Warning",
    reason: "Repaired",
    message: describeRepair(repair).slice(0, MAX_EVENT_MESSAGE_LENGTH),
    firstTimestamp: repair.time,
    lastTimestamp: repair.time,
    count: 1,
    source: { component: REPAIR_NAME },
  };
  const response = await api.send("POST", { api: "api/v1", plural: "events", namespace }, event);
  responseBodyOrThrow(response, `the Event for ${repair.object}`);
}

export const readReport = async (api: ApiServerClient): Promise<RepairReport> =>
  parseRepairReport((await readObject(api, coreAddress(api, "ConfigMap", REPAIR_NAME)))?.data);

/** Adds a run to the report, unless it has nothing new. Kubernetes deletes the report together with the list. */
export async function saveReport(api: ApiServerClient, { secret }: ListHead, run: RepairReport): Promise<void> {
  const address = coreAddress(api, "ConfigMap", REPAIR_NAME);
  const earlier = await readReport(api);
  const text = JSON.stringify(extendRepairReport(earlier, run));
  if (text === JSON.stringify(earlier)) return;
  const { name, uid, labels } = secret.metadata;
  const ownerReferences = [{ apiVersion: "v1", kind: "Secret", name, uid }];
  const metadata = { name: REPAIR_NAME, ...(labels && { labels }), ownerReferences };
  const report: Manifest = { apiVersion: "v1", kind: "ConfigMap", metadata, data: { [REPORT_KEY]: text } };
  await applyObject(api, address, report, { fieldManager: REPAIR_NAME });
}
