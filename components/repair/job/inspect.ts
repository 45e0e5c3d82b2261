/** Finds out what one listed object needs. It only reads, and sends dry runs. */
import { summarizeList } from "../../../kafka/values/messageText.ts";
import { FIELD_MANAGER_ANNOTATION, FIELD_MANAGER_PREFIX, findPulumiManager } from "../../shared/api/fieldManager.ts";
import type { ApiServerClient } from "../../shared/runtime/apiServer.ts";
import { getAtPath } from "../../shared/settings/path.ts";
import { applyObject, readObject, replacePorts } from "./cluster.ts";
import {
  correctPortNumbers,
  isUntouched,
  type LiveObject,
  listDifferences,
  overwritesOwnValue,
  withEncodedData,
  withKeptFields,
} from "./compare.ts";
import { describeObject, type ListedObject, type Manifest } from "./objectList.ts";
import type { Repair } from "./report.ts";

export type Finding =
  | { readonly type: "intact" }
  /** Pulumi has applied other values than the list contains, so the whole list may be out of date. */
  | { readonly type: "newer"; readonly object: string }
  | { readonly type: "problem" | "warning"; readonly message: string }
  | { readonly type: "repair"; readonly repair: Omit<Repair, "time">; readonly write: () => Promise<LiveObject> };

const INTACT: Finding = { type: "intact" };
const MAX_REPORTED_FIELDS = 10;

/** stacks/fieldManagers.ts explains which manifests have no annotation. */
const fieldManagerOf = ({ metadata }: Manifest, live?: LiveObject): string =>
  metadata.annotations?.[FIELD_MANAGER_ANNOTATION] ?? findPulumiManager(live ?? {}) ?? `${FIELD_MANAGER_PREFIX}repair`;

export async function inspectObject(api: ApiServerClient, listed: ListedObject): Promise<Finding> {
  const live = await readObject(api, listed);
  const manifest = listed.manifest && withEncodedData(listed.manifest);
  if (live === undefined) return inspectMissing(api, listed, manifest);
  // An object that is being deleted is created again by a later run.
  if (manifest === undefined || listed.ifEdited === "ignore" || live.metadata.deletionTimestamp) return INTACT;
  return inspectExisting(api, listed, withKeptFields(manifest, live), live);
}

async function inspectMissing(
  api: ApiServerClient,
  listed: ListedObject,
  manifest: Manifest | undefined,
): Promise<Finding> {
  const object = describeObject(listed);
  if (listed.ifMissing === "fail" || manifest === undefined)
    return {
      type: "problem",
      message: `${object} is missing, and the repair may not create it. Run \`up --refresh\`.`,
    };
  const lost = await findLostClaims(api, listed);
  if (lost.length > 0)
    return {
      type: "problem",
      message: `${object} is missing, and so are its claims ${summarizeList(lost)}. It was not created again, because its pods would start without their data. Restore the claims, or see docs/runbooks/volumes.md.`,
    };
  const write = () => applyObject(api, listed, manifest, { fieldManager: fieldManagerOf(manifest) });
  const isBalanced = getAtPath(manifest, ["spec", "type"]) === "LoadBalancer";
  return { type: "repair", repair: { object, action: "created", ...(isBalanced && { hasNewAddress: true }) }, write };
}

async function findLostClaims(api: ApiServerClient, { namespace, claims = [] }: ListedObject): Promise<string[]> {
  const kind = { api: "api/v1", plural: "persistentvolumeclaims", kind: "PersistentVolumeClaim", namespace };
  const found = await Promise.all(claims.map((name) => readObject(api, { ...kind, name })));
  return claims.filter((_, index) => found[index] === undefined || found[index].metadata.deletionTimestamp);
}

async function inspectExisting(
  api: ApiServerClient,
  listed: ListedObject,
  manifest: Manifest,
  live: LiveObject,
): Promise<Finding> {
  const fieldManager = fieldManagerOf(manifest, live);
  if (isUntouched(live, manifest, fieldManager)) return INTACT;
  const atVersionOf = ({ metadata: { resourceVersion } }: LiveObject): object => ({
    ...manifest,
    metadata: { ...manifest.metadata, resourceVersion },
  });
  const ports = correctPortNumbers(live, manifest);
  const result = ports
    ? { ...live, spec: { ...(live["spec"] as object), ports } }
    : await applyObject(api, listed, atVersionOf(live), { fieldManager, dryRun: "All" });
  const fields = listDifferences(live, result).slice(0, MAX_REPORTED_FIELDS);
  if (fields.length === 0) return INTACT;

  const object = describeObject(listed);
  if (overwritesOwnValue(live, result, fieldManager))
    // The users of a client namespace can apply under any manager's name, and must not be able to stop the whole repair.
    return listed.namespace === api.namespace
      ? { type: "newer", object }
      : {
          type: "problem",
          message: `${object} has other values from Pulumi than the last finished deployment listed. Run \`up --refresh\`.`,
        };
  const edited = `${object} was edited, and the repair leaves it as it is: ${fields.join(", ")}.`;
  const undo = "To undo the edit, run `up --refresh`.";
  if (listed.ifEdited === "warn") return { type: "warning", message: `${edited} ${undo}` };
  // The edit of a StatefulSet is often an emergency fix, which the operator must not remove by following the first advice.
  if (listed.ifEdited !== "restore")
    return {
      type: "problem",
      message: `${edited} To keep the edit, write it into the stack file and run \`up\`. ${undo}`,
    };
  const write = async () =>
    applyObject(api, listed, atVersionOf(ports ? await replacePorts(api, listed, live, ports) : live), {
      fieldManager,
    });
  return { type: "repair", repair: { object, action: "restored", fields }, write };
}
