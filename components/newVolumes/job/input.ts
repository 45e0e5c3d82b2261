/** The input that `migrate <stack> volumes` sends to the agent, and the report that it gets back. */
import type { V1PersistentVolumeClaim } from "@kubernetes/client-node";
import type { ApiJson } from "../../shared/runtime/apiObjects.ts";
import { parseClaimBytes } from "../../shared/runtime/claims.ts";

/** The volumes that every broker should have. */
export interface DesiredBrokerVolumes {
  /** The name of the brokers' StatefulSet. */
  readonly set: string;
  readonly replicas: number;
  /** Whether the brokers are also the voters of a dynamic quorum. */
  readonly votes: boolean;
  /** The storage class, or null to accept the current class. */
  readonly class: string | null;
  /** The size of each volume, by the name of its claim template. */
  readonly sizes: Readonly<Record<string, string>>;
  /** The value of `diskGuard.free` in percent. It is null or missing if the guard does not throttle producers. */
  readonly guardFree?: number | null;
}

export interface VolumeReplacementInput extends DesiredBrokerVolumes {
  /** `check` changes nothing. */
  readonly action: "check" | "replace";
}

export interface ClaimToReplace {
  readonly name: string;
  readonly class: string | null;
  readonly size: string;
}

export type VolumeReplacementReport =
  | {
      readonly outcome: "planned";
      /** The claims, in the order in which they will be replaced. */
      readonly claims: readonly ClaimToReplace[];
      /** The bytes that will have to be replicated again. */
      readonly bytes: number;
      /** The lowest replication factor of any affected partition, or null if there are no partitions. */
      readonly fewestReplicas: number | null;
    }
  | { readonly outcome: "done" }
  /** The run has stopped and deletes no further claims. */
  | { readonly outcome: "refused"; readonly reasons: readonly string[] };

/** A PersistentVolumeClaim or a claim template, either as raw JSON or from the Kubernetes client. */
export type VolumeClaimSpec = ApiJson<V1PersistentVolumeClaim> | V1PersistentVolumeClaim;

export const requestedClaimSize = ({ spec }: VolumeClaimSpec): string => spec?.resources?.requests?.["storage"] ?? "0";

/** Returns whether a StatefulSet with these claim templates creates the desired claims. */
export const claimTemplatesMatch = (templates: readonly VolumeClaimSpec[], desired: DesiredBrokerVolumes): boolean =>
  Object.entries(desired.sizes).every(([volume, size]) => {
    const template = templates.find(({ metadata }) => metadata?.name === volume);
    if (template === undefined || (template.spec?.storageClassName ?? null) !== desired.class) return false;
    return parseClaimBytes(requestedClaimSize(template)) === parseClaimBytes(size);
  });

export const brokerPodNames = ({ set, replicas }: DesiredBrokerVolumes): string[] =>
  Array.from({ length: replicas }, (_, ordinal) => `${set}-${ordinal}`);
