/**
 * The Kubernetes provider rewrites an object into the form that the API server returns, but only if it knows the cluster
 * and every value. `pulumi up --plan` would therefore find other inputs than its preview, unless the preview rewrites the
 * object itself.
 */
import { combineDeferredStrings, type StringInput } from "../../components/shared/deferred.ts";
import { type ComponentSpec, mapKubernetesObjects } from "../../components/shared/objects.ts";
import { isContainer, UNKNOWN } from "./unknownCluster.ts";

type Entries = Readonly<Record<string, StringInput>>;

const encode = (value: StringInput): StringInput =>
  combineDeferredStrings([value], (text) => Buffer.from(text).toString("base64"));

/**
 * Moves `stringData` to `data`. Any preview needs this, because it does not know the password of a new user. A deployment
 * must do the same, because a plan also fixes the dependencies of each field.
 */
export const encodeSecrets = (specs: readonly ComponentSpec[]): ComponentSpec[] =>
  mapKubernetesObjects(specs, (object) => {
    if (object.kind !== "Secret") return object;
    const { stringData = {}, data, ...rest } = object.body as { stringData?: Entries; data?: Entries };
    const encoded = Object.entries(stringData).map(([key, value]): [string, StringInput] => [key, encode(value)]);
    // The provider keeps an empty `stringData`.
    if (encoded.length === 0) return object;
    return { ...object, body: { ...rest, data: { ...data, ...Object.fromEntries(encoded) } } };
  });

/** Fields that Kubernetes omits if they have their zero value. It keeps others, such as `emptyDir` and `replicas`. */
const OMITTED_IF_ZERO = new Set([
  ...["annotations", "data", "labels", "limits", "matchLabels", "nodeSelector", "requests"],
  ...["initialDelaySeconds", "publishNotReadyAddresses", "readOnly", "subPath", "value"],
]);
/** Fields whose keys the user chooses, and lists whose items keep an empty `value`. */
const VERBATIM_FIELDS = new Set([
  ...["annotations", "binaryData", "data", "labels", "matchLabels", "nodeSelector", "selector"],
  ...["httpHeaders", "sysctls"],
]);
/** Fields that contain a quantity, or a map of quantities. */
const QUANTITY_FIELDS = new Set(["default", "defaultRequest", "hard", "limits", "max", "min", "requests", "sizeLimit"]);

const isOmitted = (key: string, value: unknown): boolean =>
  Array.isArray(value)
    ? value.length === 0
    : OMITTED_IF_ZERO.has(key) && (isContainer(value) ? Object.keys(value).length === 0 : !value);

/** Kubernetes writes a whole number with the largest possible suffix, such as `1Gi` for `1024Mi`. */
function isCanonicalQuantity(value: unknown): boolean {
  const [, digits, suffix] = /^([1-9]\d*)(m|[KMGT]i)?$/.exec(typeof value === "string" ? value : "") ?? [];
  return digits !== undefined && Number(digits) % (suffix?.endsWith("i") ? 1024 : 1000) !== 0;
}

function normalizeValue(value: unknown, isQuantity = false): unknown {
  if (Array.isArray(value)) return value.map((item) => normalizeValue(item));
  if (!isContainer(value)) return isQuantity && value !== undefined && !isCanonicalQuantity(value) ? UNKNOWN : value;
  const kept = Object.entries(value).filter(([key, item]) => !isOmitted(key, item));
  return Object.fromEntries(
    kept.map(([key, item]) => [
      key,
      VERBATIM_FIELDS.has(key) ? item : normalizeValue(item, isQuantity || QUANTITY_FIELDS.has(key)),
    ]),
  );
}

/** Omits empty fields, and marks the quantities that Kubernetes may write differently as unknown. */
export const normalizeObjects = (specs: readonly ComponentSpec[]): ComponentSpec[] =>
  mapKubernetesObjects(specs, (object) =>
    object.kind === "CustomResource" || object.kind === "Secret"
      ? object
      : ({ ...object, body: normalizeValue(object.body) } as typeof object),
  );
