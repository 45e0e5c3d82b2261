/** Finds the objects that Pulumi takes for existing although somebody has deleted them. Only a refresh recreates those. */
import type { Settings } from "../../../components/settings.ts";
import { identitySecretName } from "../identity.ts";
import type { PreviousUpdate } from "../read.ts";
import {
  type DesiredObject,
  indexObjects,
  keyOfObject,
  type LiveKubernetesObject,
  type LiveObjects,
} from "./objects.ts";

/** The name of the agent's ConfigMap ends with a digest of its code, which is all zeros in a {@link DesiredObject}. */
const DIGEST_PLACEHOLDER = /(?<=-)0{8}$/;

export interface UnlistedObjects {
  readonly missing: readonly DesiredObject[];
  /** The objects that exist, but that the list lacks because somebody has removed the platform's label from them. */
  readonly unlabelled: readonly LiveKubernetesObject[];
}

/** Looks up the stored objects that `live` lacks. If `live` has them all, no request is sent. */
export async function findUnlistedObjects(
  desired: readonly DesiredObject[],
  live: LiveObjects,
  stored: readonly LiveKubernetesObject[],
): Promise<UnlistedObjects> {
  const [liveByKey, storedByKey] = [indexObjects(live), indexObjects(stored)];
  const unlisted = desired
    .flatMap((object) => withStoredDigest(object, stored))
    .filter((object) => storedByKey.has(keyOfObject(object)) && !liveByKey.has(keyOfObject(object)));
  const { searched = [], found = [] } = (await live.findByName?.(unlisted)) ?? {};
  const foundByKey = indexObjects(found);
  return {
    missing: searched.filter((object) => !foundByKey.has(keyOfObject(object))),
    unlabelled: unlisted.flatMap((object) => foundByKey.get(keyOfObject(object)) ?? []),
  };
}

/** The identity Secret has no label and belongs to no component, so it is looked up by its name. */
export async function findMissingIdentitySecret(
  previous: PreviousUpdate,
  { names, namespace }: Settings,
  live: LiveObjects,
): Promise<readonly DesiredObject[]> {
  if (!previous.drawn?.hasSecret) return [];
  const [name, manifest] = [identitySecretName(names.brokers), { metadata: { labels: {} } }];
  const secret = { kind: "Secret", name, namespace: namespace.name, manifest, ignoredPaths: [] };
  const { searched = [], found = [] } = (await live.findByName?.([secret])) ?? {};
  return found.length === 0 ? searched : [];
}

function withStoredDigest(object: DesiredObject, stored: readonly LiveKubernetesObject[]): DesiredObject[] {
  if (object.kind !== "ConfigMap" || !DIGEST_PLACEHOLDER.test(object.name)) return [object];
  return stored
    .map(({ metadata }) => metadata?.name ?? "")
    .filter((name) => name.replace(/[0-9a-f]{8}$/, "0".repeat(8)) === object.name)
    .map((name) => Object.assign({}, object, { name }));
}
