/**
 * Produces the list from which the repair restores objects. The manifests are read back from the engine after they have
 * been applied, because a calling program can change them with `transforms`, `transformations` and `ignoreChanges`.
 */
import * as pulumi from "@pulumi/pulumi";
import { gzipSync } from "fflate";
import { type LiveObject, withRunningClaimTemplates } from "../components/repair/job/compare.ts";
import { LIST_FORMAT, type Manifest, type ObjectList } from "../components/repair/job/objectList.ts";
import { listPartDeferredKey } from "../components/repair/objects.ts";
import { isApplied, isFilledByOthers, type RepairTarget } from "../components/repair/targets.ts";
import { resolveDeferredValues, type StringInput } from "../components/shared/deferred.ts";
import { shortDigest } from "../components/shared/digest.ts";
import { getAtPath, withValueAtPath } from "../components/shared/settings/path.ts";
import { isUnitTest } from "../components/shared/testing/pulumiMocks.ts";
import { formatBytes } from "../kafka/values/units.ts";
import { REPLICAS_PATH } from "./state/autoscaling.ts";
import { readAppliedObject, unknownValue } from "./state/engineCalls.ts";

/** A Secret holds 1 MiB. */
const PART_BYTES = 1_000_000;
/** The repair's pod keeps the whole list in memory. */
const MAX_LIST_BYTES = 40 * 2 ** 20;
/** What certificates and passwords add to a Secret. After compression, only the passwords take much space. */
const SECRET_BYTES = { plain: 6_000, compressed: 1_000 } as const;

/** fflate's output is the same on every machine, whereas a different zlib would make a preview show a change. */
const compress = (text: string): Buffer => Buffer.from(gzipSync(Buffer.from(text), { mtime: 0 }));

/**
 * Returns a digest of the list and the number of Secrets for it. Both are derived without the generated values, because
 * a preview does not know them.
 * @throws RunError if the list is too long for the repair
 */
export function outlineObjectList(targets: readonly RepairTarget[]): { digest: string; parts: number } {
  const text = JSON.stringify(
    targets.map(({ address, policy, spec }) => [
      address,
      policy,
      isApplied(policy) && resolveDeferredValues(spec, () => ""),
    ]),
  );
  const secrets = targets.filter(({ address }) => address.kind === "Secret").length;
  const bytes = Buffer.byteLength(text) + secrets * SECRET_BYTES.plain;
  if (bytes > MAX_LIST_BYTES)
    throw new pulumi.RunError(
      `repair.enabled: found about ${formatBytes(bytes)} of objects, expected at most ${formatBytes(MAX_LIST_BYTES)}; set repair.enabled=false`,
    );
  const stored = bytes <= PART_BYTES ? bytes : 1.5 * compress(text).length + secrets * SECRET_BYTES.compressed;
  return { digest: shortDigest(text), parts: Math.ceil(stored / PART_BYTES) };
}

export interface ObjectListRecorder {
  /** Collects the resources. */
  readonly record: pulumi.ResourceTransformation;
  /** Returns the deferred values with the parts of the list. Call it after the targets have been registered. */
  readonly finish: () => [key: string, value: StringInput][];
}

interface RecordedObject {
  readonly resource: pulumi.Resource;
  /** The declared replicas of a Deployment that an autoscaler scales. */
  readonly replicas: unknown;
}

export function createObjectListRecorder(targets: readonly RepairTarget[], parts: number): ObjectListRecorder {
  const needed = new Set(
    targets.filter(({ policy }) => isApplied(policy)).map(({ address }) => [address.kind, address.name].join()),
  );
  const recorded: RecordedObject[] = [];
  return {
    record: ({ resource, props, opts }) => {
      // A resource with an id is only read.
      if (opts.id !== undefined || !needed.has([props["kind"], getAtPath(props, ["metadata", "name"])].join()))
        return undefined;
      const isAutoscaled = opts.ignoreChanges?.includes(REPLICAS_PATH) === true;
      recorded.push({ resource, replicas: isAutoscaled ? getAtPath(props, REPLICAS_PATH.split(".")) : undefined });
      return undefined;
    },
    finish: () => {
      const list = pulumi.secret(readCompressedList(targets, isUnitTest() ? [] : recorded));
      return Array.from({ length: parts }, (_, part) => [
        listPartDeferredKey(part),
        list.apply((whole) => slicePart(whole, part, parts)),
      ]);
    },
  };
}

/** Returns the list in base64, or an unknown value if a preview cannot know one of the manifests. */
async function readCompressedList(
  targets: readonly RepairTarget[],
  recorded: readonly RecordedObject[],
): Promise<string> {
  const manifests = await Promise.all(recorded.map(readManifest));
  if (pulumi.runtime.isDryRun() && manifests.includes(undefined)) return unknownValue() as string;
  const list = toObjectList(
    targets,
    manifests.filter((manifest) => manifest !== undefined),
  );
  return compress(JSON.stringify(list, sortKeys)).toString("base64");
}

/** Corrects the fields that the platform lets Pulumi ignore, because an update or a refresh changes them in the state. */
async function readManifest({ resource, replicas }: RecordedObject): Promise<Manifest | undefined> {
  const applied = await readAppliedObject(resource);
  if (applied === undefined) return undefined;
  const manifest = withRunningClaimTemplates(applied.manifest as Manifest, applied.live as LiveObject);
  return replicas === undefined
    ? manifest
    : (withValueAtPath(manifest, REPLICAS_PATH.split("."), replicas) as Manifest);
}

/** The engine returns the keys of an object in a different order each time. */
const sortKeys = (_key: string, value: unknown): unknown =>
  typeof value === "object" && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value;

function slicePart(base64: string, part: number, parts: number): string {
  const whole = Buffer.from(base64, "base64");
  const size = Math.ceil(whole.length / parts);
  return whole.subarray(part * size, (part + 1) * size).toString("base64");
}

function toObjectList(targets: readonly RepairTarget[], manifests: readonly Manifest[]): ObjectList {
  const byKey = new Map(
    manifests.map((manifest) => [
      [manifest.kind, manifest.metadata.namespace, manifest.metadata.name].join(),
      manifest,
    ]),
  );
  const objects = targets.map(({ address, policy, spec }) => {
    const applied = isApplied(policy) ? byKey.get([address.kind, address.namespace, address.name].join()) : undefined;
    // An update copies what others have written into the state, including private keys.
    const manifest =
      applied && isFilledByOthers(spec) ? { ...applied, data: undefined, stringData: undefined } : applied;
    return { ...address, ...policy, ...(manifest && { manifest }) };
  });
  return { format: LIST_FORMAT, objects };
}
