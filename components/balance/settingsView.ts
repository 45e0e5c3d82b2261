/** The settings that the balance component reads, and the names of its objects. */

import { type BrokerSetsView, listBrokerSets } from "../../kafka/brokers/pools.ts";
import type { RecordSizeSettingsView } from "../../kafka/recordSizes.ts";
import type { BaseSettings } from "../shared/componentContext.ts";
import type { RebalanceSettings } from "../shared/jobs/rebalance.ts";
import type { ResourceSettings } from "../shared/pod.ts";

export type BalanceSettingsView = BaseSettings & {
  readonly namespace: { readonly quota: object | null };
  readonly names: { readonly preflightJob: string; readonly settleJob: string };
  readonly agent: { readonly sidecarResources: ResourceSettings };
  readonly teams?: RecordSizeSettingsView["teams"];
  readonly kafka: {
    readonly storage: { readonly data: string; readonly max: string | null };
    readonly pools?: BrokerSetsView["kafka"]["pools"];
    readonly rebalance: RebalanceSettings & { readonly within: number; readonly schedule: string | null };
    readonly diskGuard: { readonly free: number; readonly producersPerClientId?: number | undefined } | null;
    readonly config?: Readonly<Record<string, string>>;
  };
};

/**
 * Returns true for every stack. Returns false for a program that uses KafkaMonitoring alone, which has neither these
 * settings nor their pods.
 */
export const hasBalanceSettings = ({ kafka }: BalanceSettingsView): boolean => "diskGuard" in kafka;

/** The disk guard runs if it may throttle producers or expand the volumes of any pool. */
export const isDiskGuardEnabled = (stack: BalanceSettingsView): boolean =>
  stack.kafka.diskGuard !== null || listBrokerSets(stack).some(({ storage }) => storage.max !== null);

/**
 * The name of the CronJob and its ServiceAccount. These names are not derived from `names.brokers`, which may be too
 * long to take a suffix.
 */
export const BALANCE_CRONJOB_NAME = "kafka-balance";
/** The name of the disk guard's Deployment, and the value of its `app` label. */
export const DISK_GUARD_APP = "kafka-disk-guard";
