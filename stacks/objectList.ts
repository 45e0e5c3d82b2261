/**
 * Produces the list from which the repair restores objects. The manifests are recorded as they are sent to the engine,
 * so that the list includes what the program's transformations have added.
 */
import * as pulumi from "@pulumi/pulumi";
import { gzipSync } from "fflate";
import { LIST_FORMAT, type Manifest, type ObjectList } from "../components/repair/job/objectList.ts";
import { listPartDeferredKey } from "../components/repair/objects.ts";
import { isApplied, type RepairTarget } from "../components/repair/targets.ts";
import { resolveDeferredValues, type StringInput } from "../components/shared/deferred.ts";
import { shortDigest } from "../components/shared/digest.ts";
import { formatBytes } from "../kafka/values/units.ts";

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
  /** It must follow every transformation that changes inputs. */
  readonly record: pulumi.ResourceTransformation;
  /** Returns the deferred values with the parts of the list. Call it after the targets have been registered. */
  readonly finish: () => [key: string, value: StringInput][];
}

export function createObjectListRecorder(targets: readonly RepairTarget[], parts: number): ObjectListRecorder {
  const kinds = new Set<unknown>(targets.map(({ address }) => address.kind));
  const recorded: unknown[] = [];
  return {
    record: ({ props, opts }) => {
      // A resource with an id is only read.
      if (kinds.has(props["kind"]) && opts.id === undefined) recorded.push(props);
      return undefined;
    },
    finish: () => {
      const list = pulumi.secret(
        resolveOutputs([...recorded]).apply((json) =>
          compress(JSON.stringify(toObjectList(targets, JSON.parse(json) as Manifest[]))).toString("base64"),
        ),
      );
      return Array.from({ length: parts }, (_, part) => [
        listPartDeferredKey(part),
        list.apply((whole) => slicePart(whole, part, parts)),
      ]);
    },
  };
}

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
  const objects = targets.map(({ address, policy }) => {
    const manifest = isApplied(policy) ? byKey.get([address.kind, address.namespace, address.name].join()) : undefined;
    return { ...address, ...policy, ...(manifest && { manifest }) };
  });
  return { format: LIST_FORMAT, objects };
}

/**
 * Returns a value as JSON, with its Outputs resolved and without nulls, which the provider drops too. `pulumi.output`
 * would create promises for every nested field, which takes seconds in a large stack.
 */
function resolveOutputs(value: unknown): pulumi.Output<string> {
  const outputs = new Set<pulumi.Output<unknown>>();
  const collect = (node: unknown): void => {
    if (pulumi.Output.isInstance(node)) outputs.add(node);
    else if (typeof node === "object" && node !== null) Object.values(node).forEach(collect);
  };
  collect(value);
  return pulumi.all([...outputs]).apply((results) => {
    const resolved = new Map<unknown, unknown>([...outputs].map((output, index) => [output, results[index]]));
    const substitute = (node: unknown): unknown => {
      const plain = resolved.has(node) ? resolved.get(node) : node;
      if (Array.isArray(plain)) return plain.map(substitute);
      if (typeof plain !== "object" || plain === null) return plain === null ? undefined : plain;
      return Object.fromEntries(Object.entries(plain).map(([key, child]) => [key, substitute(child)]));
    };
    return JSON.stringify(substitute(value));
  });
}
