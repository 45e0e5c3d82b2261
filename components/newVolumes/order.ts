/** What `npm run deploy -- next <stack> volumes` asks of the agent, and what it gets back. */
import { claimBytes } from "../rollout/volumes/claims.ts";

/** The volumes that every broker is to have. */
export interface WantedVolumes {
  /** Name of the brokers' StatefulSet. */
  readonly set: string;
  readonly replicas: number;
  /** Whether the brokers are the voters of a dynamic quorum too. */
  readonly votes: boolean;
  /** Null for whichever they have. */
  readonly class: string | null;
  /** Size by the name of the claim template. */
  readonly sizes: Readonly<Record<string, string>>;
  /** `diskGuard.free` in percent. Null or missing if the guard throttles nobody. */
  readonly guardFree?: number | null;
}

export interface VolumesOrder extends WantedVolumes {
  /** `check` changes nothing. */
  readonly action: "check" | "replace";
}

export interface PlannedClaim {
  readonly name: string;
  readonly class: string | null;
  readonly size: string;
}

export type VolumesReport =
  | {
      readonly outcome: "planned";
      /** In the order of their replacement. */
      readonly claims: readonly PlannedClaim[];
      /** Bytes that are replicated anew. */
      readonly bytes: number;
      /** The lowest replication factor of a partition; null without partitions. */
      readonly fewestReplicas: number | null;
    }
  | { readonly outcome: "done" }
  /** No further claim is deleted. */
  | { readonly outcome: "refused"; readonly reasons: readonly string[] };

/** The part of a PersistentVolumeClaim, or of a template of one, that this is about. */
export interface ClaimSpec {
  readonly metadata?: { readonly name?: string | undefined } | undefined;
  readonly spec?:
    | {
        readonly storageClassName?: string | undefined;
        readonly resources?: { readonly requests?: Readonly<Record<string, string>> | undefined } | undefined;
      }
    | undefined;
}

export const sizeOf = ({ spec }: ClaimSpec): string => spec?.resources?.requests?.["storage"] ?? "0";

/** Whether a StatefulSet with these claim templates makes the wanted claims. */
export const makesWanted = (templates: readonly ClaimSpec[], wanted: WantedVolumes): boolean =>
  Object.entries(wanted.sizes).every(([volume, size]) => {
    const template = templates.find(({ metadata }) => metadata?.name === volume);
    if (template === undefined || (template.spec?.storageClassName ?? null) !== wanted.class) return false;
    return claimBytes(sizeOf(template)) === claimBytes(size);
  });

export const podNames = ({ set, replicas }: WantedVolumes): string[] =>
  Array.from({ length: replicas }, (_, ordinal) => `${set}-${ordinal}`);
