/** Compares the values that the program specifies with the form in which the API server stores them. */
import { DeferredValue } from "../../components/shared/deferred.ts";
import { parseQuantity } from "../../kafka/values/quantity.ts";

/** The values that the API server fills in, by the name of their field. Removing such a value changes nothing. */
const DEFAULTS: ReadonlyMap<string, readonly unknown[]> = new Map(
  Object.entries({
    allocateLoadBalancerNodePorts: [true],
    apiVersion: ["v1"],
    defaultMode: [0o644],
    divisor: ["0"],
    dnsPolicy: ["ClusterFirst"],
    expirationSeconds: [3600],
    externalTrafficPolicy: ["Cluster"],
    failureThreshold: [3],
    imagePullPolicy: ["IfNotPresent"],
    internalTrafficPolicy: ["Cluster"],
    maxSurge: ["25%"],
    maxUnavailable: ["25%"],
    partition: [0],
    periodSeconds: [10],
    progressDeadlineSeconds: [600],
    protocol: ["TCP"],
    restartPolicy: ["Always"],
    revisionHistoryLimit: [10],
    schedulerName: ["default-scheduler"],
    scheme: ["HTTP"],
    sessionAffinity: ["None"],
    successThreshold: [1],
    suspend: [false],
    terminationGracePeriodSeconds: [30],
    terminationMessagePath: ["/dev/termination-log"],
    terminationMessagePolicy: ["File"],
    timeoutSeconds: [1],
    type: ["ClusterIP", "Opaque", "RollingUpdate"],
    whenDeleted: ["Retain"],
    whenScaled: ["Retain"],
  }),
);

/** Fields whose values Kubernetes or kubectl maintain, whoever owns them. */
const MAINTAINED_FIELDS: ReadonlySet<string> = new Set([
  "clusterIP",
  "clusterIPs",
  "deployment.kubernetes.io/revision",
  "healthCheckNodePort",
  "ipFamilies",
  "kubectl.kubernetes.io/last-applied-configuration",
  "kubernetes.io/metadata.name",
  "nodePort",
  "serviceAccount",
]);

const QUANTITY_FIELD = /(?:^|\.)(?:cpu|memory|ephemeral-storage|storage|sizeLimit)$/;

export const isNested = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null && !(value instanceof DeferredValue);

/** The Kubernetes client renames the field `default` of a LimitRange to `_default`. */
export const getField = (object: unknown, name: string): unknown =>
  isNested(object) ? (object[name] ?? (name === "default" ? object["_default"] : undefined)) : undefined;

/** Whether the API server may omit this value. A deferred value may turn out to be empty. */
export const isOmittable = (value: unknown): boolean =>
  isNested(value) ? Object.values(value).every(isOmittable) : !value || value instanceof DeferredValue;

/** Whether a field would have this value even if nobody specified the field. */
export function isFilledIn(name: string, value: unknown): boolean {
  if (value === undefined || value === null || MAINTAINED_FIELDS.has(name)) return true;
  if (isNested(value)) return Object.entries(value).every(([key, child]) => isFilledIn(key, child));
  return DEFAULTS.get(name)?.includes(value) === true;
}

function isSameQuantity(found: string, wanted: string): boolean {
  const [a = Number.NaN, b = Number.NaN] = [found, wanted].map(parseQuantity);
  // A size such as 1.1Gi is not a whole number of bytes, so its two forms are rounded differently.
  return Math.abs(a - b) <= b * 1e-6;
}

/**
 * Whether `found` contains everything in `wanted`. Like Pulumi's provider, this function compares lists by position, and
 * ignores extra fields and items. A deferred value always matches, because only the deployment knows it.
 */
export function containsValue(found: unknown, wanted: unknown, name = ""): boolean {
  if (found === wanted || wanted === undefined || wanted instanceof DeferredValue) return true;
  if (found === undefined) return isOmittable(wanted);
  if (isNested(wanted))
    return Object.entries(wanted).every(([key, value]) => containsValue(getField(found, key), value, key));
  return (
    typeof found === "string" &&
    typeof wanted === "string" &&
    QUANTITY_FIELD.test(name) &&
    isSameQuantity(found, wanted)
  );
}

/** Whether `found` has a field or an item that neither `wanted` nor the API server provides. */
export function hasExtraValue(found: unknown, wanted: unknown, name = ""): boolean {
  if (wanted === undefined) return !isFilledIn(name, found);
  if (!isNested(found) || !isNested(wanted)) return false;
  return Object.entries(found).some(([key, value]) =>
    hasExtraValue(value, wanted[key === "_default" ? "default" : key], key),
  );
}
