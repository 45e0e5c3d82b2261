/** Pure functions that decide the next step for expanding a PersistentVolumeClaim. */
import type { V1PersistentVolumeClaim } from "@kubernetes/client-node";
import { parseQuantity } from "../../../kafka/values/quantity.ts";
import { formatBytes } from "../../../kafka/values/units.ts";
import type { ApiJson } from "./apiObjects.ts";

/** A PersistentVolumeClaim, either as raw JSON or from the Kubernetes client. */
export type VolumeClaim = ApiJson<V1PersistentVolumeClaim> | V1PersistentVolumeClaim;

export interface DesiredClaimSize {
  readonly name: string;
  /** A Kubernetes quantity, such as `500Gi`. */
  readonly size: string;
  /** The StatefulSet that creates the claim, and the name of its claim template. */
  readonly template?: readonly [statefulSet: string, volume: string];
}

export type ClaimExpansionStep =
  | { readonly kind: "done" }
  /** The claim requests less than the desired size and must be patched. */
  | { readonly kind: "grow"; readonly from: string }
  /** The claim is not ready yet, and `why` gives the reason. */
  | { readonly kind: "wait"; readonly why: string };

/** Returns the next step for a claim. The claim is undefined if it does not exist yet. A claim never shrinks. */
export function nextClaimExpansionStep({ size }: DesiredClaimSize, claim: VolumeClaim | undefined): ClaimExpansionStep {
  if (!claim) return { kind: "wait", why: "it does not exist yet" };
  const desiredBytes = parseClaimBytes(size);
  const requested = claim.spec?.resources?.requests?.storage ?? "0";
  if (claim.status?.phase !== "Bound") {
    // The restart Job reports a pod whose claim cannot be bound, and only if that pod matters to the deployment.
    if (parseClaimBytes(requested) >= desiredBytes) return { kind: "done" };
    return {
      kind: "wait",
      why: `it is ${claim.status?.phase ?? "not bound"}, and only a bound PersistentVolumeClaim can be expanded`,
    };
  }
  if (parseClaimBytes(requested) < desiredBytes) return { kind: "grow", from: requested };
  const capacityBytes = parseClaimBytes(claim.status.capacity?.storage ?? "0");
  if (capacityBytes >= desiredBytes) return { kind: "done" };
  const conditions = (claim.status.conditions ?? [])
    .filter(({ status }) => status === "True")
    .map(({ type, message }) => (message ? `${type}: ${message}` : type));
  const why = conditions.length > 0 ? conditions.join("; ") : "the provisioner of its StorageClass has not responded";
  return { kind: "wait", why: `it has ${formatBytes(capacityBytes)} of ${size}, ${why}` };
}

/** Kubernetes stores a size that is not a whole number of bytes, such as 1.2Ti, in thousandths of a byte. */
export const parseClaimBytes = (quantity: string): number => Math.ceil(parseQuantity(quantity) ?? 0);
