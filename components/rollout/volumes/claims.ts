/** Volume claims as the API server tells of them, and what to do about each: pure. */
import { humanBytes, quantityBytes } from "../../../kafka/values/units.ts";

/** The part of a PersistentVolumeClaim that growth is about. */
export interface Claim {
  readonly metadata?: { readonly creationTimestamp?: string | Date; readonly deletionTimestamp?: string | Date };
  readonly spec?: { readonly resources?: { readonly requests?: { readonly storage?: string } } };
  readonly status?: {
    readonly phase?: string;
    readonly capacity?: { readonly storage?: string };
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
  };
}

export interface Wanted {
  readonly name: string;
  /** Kubernetes quantity, e.g. `500Gi`. */
  readonly size: string;
}

export type Step =
  | { readonly kind: "done" }
  /** Asked for less than is wanted: to be patched. */
  | { readonly kind: "grow"; readonly from: string }
  /** On its way; `why` says what it waits for. */
  | { readonly kind: "wait"; readonly why: string };

/** What the next step for a claim is; undefined stands for one that does not exist yet. A claim never shrinks. */
export function nextStep({ size }: Wanted, claim: Claim | undefined): Step {
  if (!claim) return { kind: "wait", why: "it does not exist yet" };
  const wanted = claimBytes(size);
  const asked = claim.spec?.resources?.requests?.storage ?? "0";
  if (claim.status?.phase !== "Bound") {
    return {
      kind: "wait",
      why: `it is ${claim.status?.phase ?? "not bound"}, and only a bound PersistentVolumeClaim can be expanded`,
    };
  }
  if (claimBytes(asked) < wanted) return { kind: "grow", from: asked };
  const has = claimBytes(claim.status.capacity?.storage ?? "0");
  if (has >= wanted) return { kind: "done" };
  const said = (claim.status.conditions ?? [])
    .filter(({ status }) => status === "True")
    .map(({ type, message }) => (message ? `${type}: ${message}` : type));
  const why = said.length > 0 ? said.join("; ") : "its storage class's provisioner has not answered";
  return { kind: "wait", why: `it has ${humanBytes(has)} of ${size}, ${why}` };
}

/** Kubernetes writes a size that is no whole number of bytes, such as 1.2Ti, in thousandths of them. */
export const claimBytes = (quantity: string): number =>
  /^\d+m$/.test(quantity) ? Math.ceil(Number(quantity.slice(0, -1)) / 1000) : (quantityBytes(quantity) ?? 0);
