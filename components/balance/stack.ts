/** What this component sees of a stack, and the names of its objects. */
import type { Rebalance } from "../shared/jobs/rebalance.ts";
import type { PartStack } from "../shared/part.ts";
import type { StatedResources } from "../shared/pod.ts";

export type BalanceStack = PartStack & {
  readonly namespace: { readonly quota: object | null };
  readonly names: { readonly preflightJob: string; readonly settleJob: string };
  readonly agent: { readonly sidecarResources: StatedResources };
  readonly kafka: {
    readonly storage: { readonly data: string; readonly max: string | null };
    readonly rebalance: Rebalance & { readonly within: number; readonly schedule: string | null };
    readonly diskGuard: { readonly free: number; readonly producersPerClientId?: number | undefined } | null;
    readonly config?: Readonly<Record<string, string>>;
  };
};

/** Every stack has it. A program that uses KafkaMonitoring alone has neither these settings nor their pods. */
export const hasBalance = ({ kafka }: BalanceStack): boolean => "diskGuard" in kafka;

/** Name of the CronJob and its account. Names here don't follow `names.brokers`, which may be too long for a suffix. */
export const BALANCE = "kafka-balance";
/** Name of the Deployment, and its label `app`. */
export const GUARD_APP = "kafka-disk-guard";
