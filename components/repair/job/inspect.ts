/** Finds out what one listed object needs. It only reads, and sends dry runs. */
import { summarizeList } from "../../../kafka/values/messageText.ts";
import { ordinalOfPod, statefulSetOfPod } from "../../../kafka/values/podNames.ts";
import { FIELD_MANAGER_ANNOTATION, FIELD_MANAGER_PREFIX, findPulumiManager } from "../../shared/api/fieldManager.ts";
import type { Labels } from "../../shared/labels.ts";
import type { ApiServerClient } from "../../shared/runtime/apiServer.ts";
import { getAtPath } from "../../shared/settings/path.ts";
import { applyObject, listRunningPods, readObject, replacePorts } from "./cluster.ts";
import { isUntouched, type LiveObject, withEncodedData, withRunningClaimTemplates } from "./compare.ts";
import { buildRepairManifest, type ChangedField, findChangedFields } from "./edits.ts";
import { describeObject, type ListedObject, type Manifest } from "./objectList.ts";
import { MAX_REPAIRS_IN_A_ROW, type Repair } from "./report.ts";
import { correctPorts, findRenumberedPorts, withRunningPorts } from "./servicePorts.ts";

export type Finding =
  | { readonly type: "problem" | "warning"; readonly message: string }
  /** The fields that need a repair, including those that the repair has given up. */
  | { readonly type: "edited"; readonly object: string; readonly fields: readonly string[] }
  | { readonly type: "repair"; readonly repair: Omit<Repair, "time">; readonly write: () => Promise<LiveObject> };

/** Whether the previous runs have repaired a field of the object so often that this run must leave the field alone. */
export type IsGivenUp = (field: string) => boolean;

type Change = Omit<ChangedField, "path">;

const MAX_REPORTED_FIELDS = 10;
const UNDO = "To undo the edit, run `up --refresh`.";

/** stacks/fieldManagers.ts explains which manifests have no annotation. */
const fieldManagerOf = ({ metadata }: Manifest, live?: LiveObject): string =>
  metadata.annotations?.[FIELD_MANAGER_ANNOTATION] ?? findPulumiManager(live ?? {}) ?? `${FIELD_MANAGER_PREFIX}repair`;

/** Returns no findings for an intact object. */
export async function inspectObject(
  api: ApiServerClient,
  listed: ListedObject,
  isGivenUp: IsGivenUp,
): Promise<Finding[]> {
  const live = await readObject(api, listed);
  const manifest = listed.manifest && withEncodedData(listed.manifest);
  if (live === undefined) return [await inspectMissing(api, listed, manifest)];
  // An object that is being deleted is created again by a later run.
  if (manifest === undefined || listed.ifEdited === "ignore" || live.metadata.deletionTimestamp) return [];
  return inspectExisting(api, listed, withRunningClaimTemplates(manifest, live), live, isGivenUp);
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
  const extra = listed.kind === "StatefulSet" ? await findExtraPods(api, listed, manifest) : [];
  if (extra.length > 0)
    return {
      type: "problem",
      message: `${object} is missing. It was not created again, because the new StatefulSet would stop ${summarizeList(extra)}, which the last deployment did not create. To keep such pods, increase the number of replicas in the stack file. Then run \`up --refresh\`, which safely removes the pods that the stack file does not specify.`,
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

/** A StatefulSet that was scaled up by hand, and then deleted without its pods, leaves more pods than its manifest has. */
async function findExtraPods(api: ApiServerClient, listed: ListedObject, manifest: Manifest): Promise<string[]> {
  const replicas = Number(getAtPath(manifest, ["spec", "replicas"]));
  const labels = getAtPath(manifest, ["spec", "selector", "matchLabels"]) as Labels;
  const pods = await listRunningPods(api, listed.namespace, labels);
  return pods.filter((pod) => statefulSetOfPod(pod) === listed.name && ordinalOfPod(pod) >= replicas);
}

const atVersionOf = ({ metadata: { resourceVersion } }: LiveObject, manifest: Manifest): object => ({
  ...manifest,
  metadata: { ...manifest.metadata, resourceVersion },
});

async function inspectExisting(
  api: ApiServerClient,
  listed: ListedObject,
  declared: Manifest,
  live: LiveObject,
  isGivenUp: IsGivenUp,
): Promise<Finding[]> {
  const manager = fieldManagerOf(declared, live);
  if (isUntouched(live, declared, manager)) return [];
  const isKept = (change: Change): boolean =>
    change.cause !== "edited" || change.manager === manager || isGivenUp(change.field);
  const ports = findRenumberedPorts(live, declared);
  const editedPorts = ports.filter((port) => port.manager !== manager);
  const manifest = withRunningPorts(declared, ports.filter(isKept));
  const compare = async (current: LiveObject) => {
    const query = { fieldManager: manager, dryRun: "All" } as const;
    const applied = await applyObject(api, listed, atVersionOf(current, manifest), query);
    const changes = findChangedFields(current, applied, manager);
    const repaired = buildRepairManifest({ manifest, live: current, applied, manager }, changes.filter(isKept));
    return {
      changes,
      write: () => applyObject(api, listed, atVersionOf(current, repaired), { fieldManager: manager }),
    };
  };
  if (ports.every(isKept)) {
    const { changes, write } = await compare(live);
    return judgeChanges(listed, [...editedPorts, ...changes], isGivenUp, write);
  }
  // No dry run is possible until the ports have the numbers of the manifest.
  const write = async () =>
    (await compare(await replacePorts(api, listed, live, correctPorts(live, manifest)))).write();
  return judgeChanges(listed, editedPorts, isGivenUp, write);
}

const listFields = (changes: readonly Change[]): string[] =>
  changes.slice(0, MAX_REPORTED_FIELDS).map(({ field }) => field);

/** @param describe receives the name of another manager and the fields that it has changed */
const warnByManager = (changes: readonly Change[], describe: (manager: string, fields: string) => string): Finding[] =>
  [...Map.groupBy(changes, ({ manager = "an unknown client" }) => manager)].map(([manager, own]) => ({
    type: "warning",
    message: describe(manager, listFields(own).join(", ")),
  }));

function judgeChanges(
  listed: ListedObject,
  changes: readonly Change[],
  isGivenUp: IsGivenUp,
  write: () => Promise<LiveObject>,
): Finding[] {
  const object = describeObject(listed);
  const claims = warnByManager(
    changes.filter(({ cause }) => cause === "claimed"),
    (manager, fields) =>
      `${object} has fields that ${manager} maintains, and the repair leaves them as they are: ${fields}. Write the same values into the stack file, or exclude the object from that controller.`,
  );
  const edits = changes.filter(({ cause }) => cause === "edited");
  if (edits.length === 0) return claims;
  const edited = `${object} was edited, and the repair leaves it as it is: ${listFields(edits).join(", ")}.`;
  if (listed.ifEdited === "warn") return [...claims, { type: "warning", message: `${edited} ${UNDO}` }];
  // The edit of a StatefulSet is often an emergency fix, which the operator must not remove by following the first advice.
  const keep = "To keep the edit, write it into the stack file and run `up`.";
  if (listed.ifEdited !== "restore") return [...claims, { type: "problem", message: `${edited} ${keep} ${UNDO}` }];

  const givenUp = warnByManager(
    edits.filter(({ field }) => isGivenUp(field)),
    (manager, fields) =>
      `${object} was restored ${MAX_REPAIRS_IN_A_ROW} times in a row, but ${manager} keeps changing it, so the repair leaves these fields as they are: ${fields}. Stop that client, and then run \`up --refresh\`.`,
  );
  const fields = listFields(edits.filter(({ field }) => !isGivenUp(field)));
  const repair: Finding = { type: "repair", repair: { object, action: "restored", fields }, write };
  return [
    ...claims,
    ...givenUp,
    { type: "edited", object, fields: edits.map(({ field }) => field) },
    ...(fields.length > 0 ? [repair] : []),
  ];
}
