/** Puts a StatefulSet and its ConfigMap back as the last finished deployment applied them, from the repair's list. */
import { applyObject, readListedObjects, readListHead, readObject } from "../../../repair/job/cluster.ts";
import { type LiveObject, withRunningClaimTemplates } from "../../../repair/job/compare.ts";
import { describeObject, type ListedObject, type Manifest } from "../../../repair/job/objectList.ts";
import { FIELD_MANAGER_ANNOTATION, findPulumiManager } from "../../../shared/api/fieldManager.ts";
import { nodeSetConfigMapName } from "../../../shared/api/nodeSetNames.ts";
import type { ApiServerClient } from "../../../shared/runtime/apiServer.ts";
import { getAtPath, withEdits, withValueAtPath } from "../../../shared/settings/path.ts";
import type { PodJson } from "../restart/nodePod.ts";
import { isPodOfTemplate } from "./podMatch.ts";
import { ROLLBACK_ANNOTATION, type RollbackRecord, readOwnRecord } from "./record.ts";

type ListedManifest = ListedObject & { readonly manifest: Manifest };

export const readPreviousObjects = async (api: ApiServerClient): Promise<readonly ListedObject[]> =>
  (await readListedObjects(api, await readListHead(api))).filter(({ namespace }) => namespace === api.namespace);

function findListed(objects: readonly ListedObject[], kind: string, name: string): ListedManifest {
  const listed = objects.find((object) => object.kind === kind && object.name === name);
  if (listed?.manifest === undefined) throw new Error(`the repair's list has no ${kind} ${name}`);
  return { ...listed, manifest: listed.manifest };
}

async function readLive(api: ApiServerClient, listed: ListedManifest): Promise<LiveObject> {
  const live = await readObject(api, listed);
  if (live === undefined) throw new Error(`${describeObject(listed)} has been deleted`);
  return live;
}

/** Under another manager, the fields that only the old manifest has would survive the next deployment. */
function applyAsPulumi(
  api: ApiServerClient,
  listed: ListedManifest,
  live: LiveObject,
  isDryRun = false,
): Promise<LiveObject> {
  const { annotations, resourceVersion } = live.metadata;
  const fieldManager = annotations?.[FIELD_MANAGER_ANNOTATION] ?? findPulumiManager(live);
  if (fieldManager === undefined) throw new Error(`Pulumi has not applied ${describeObject(listed)} server-side`);
  const manifest = withValueAtPath(listed.manifest, ["metadata", "resourceVersion"], resourceVersion);
  return applyObject(api, listed, manifest, { fieldManager, ...(isDryRun && { dryRun: "All" }) });
}

export interface SetToRestore {
  readonly name: string;
  /** The StatefulSet's generation when the Job began. */
  readonly generation: number | undefined;
  /** The pods that were Ready with an earlier template during this run. */
  readonly earlierPods: readonly PodJson[];
  readonly record: RollbackRecord & { readonly job: string };
}

/**
 * It can be repeated. It must run before {@link restoreConfig}, because its annotation tells a successor of the Job's pod
 * to finish the rollback. With only the old ConfigMap, that successor would finish the restart without the new properties.
 * @throws Error that completes "It was not rolled back, because …", or TransientError
 */
export async function restoreTemplate(
  api: ApiServerClient,
  objects: readonly ListedObject[],
  { name, generation, earlierPods, record }: SetToRestore,
): Promise<void> {
  const listed = findListed(objects, "StatefulSet", name);
  const live = await readLive(api, listed);
  if (readOwnRecord(live, record.job)) return;
  if (getAtPath(live, ["metadata", "generation"]) !== generation)
    throw new Error("somebody has changed the StatefulSet during the restart");
  const manifest = withEdits(withRunningClaimTemplates(listed.manifest, live), [
    { path: ["spec", "replicas"], value: getAtPath(live, ["spec", "replicas"]) },
    { path: ["metadata", "annotations", ROLLBACK_ANNOTATION], value: JSON.stringify(record) },
  ]) as Manifest;
  const template = getAtPath(await applyAsPulumi(api, { ...listed, manifest }, live, true), ["spec", "template"]);
  // The list is older than the pods if a deployment failed after its restart, or used `--target`. This check also keeps
  // the rollback from undoing the fix of a complete outage.
  if (!earlierPods.some((pod) => isPodOfTemplate(pod, template)))
    throw new Error(
      "none of its pods was Ready with the template of the last finished deployment since the Job's pod started",
    );
  await restoreConfig(api, objects, name, true);
  await applyAsPulumi(api, { ...listed, manifest }, live);
}

export async function restoreConfig(
  api: ApiServerClient,
  objects: readonly ListedObject[],
  statefulSet: string,
  isDryRun = false,
): Promise<void> {
  const listed = findListed(objects, "ConfigMap", nodeSetConfigMapName(statefulSet));
  await applyAsPulumi(api, listed, await readLive(api, listed), isDryRun);
}
