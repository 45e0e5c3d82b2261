/**
 * The component for `rebalance` and the disk guard, which keep the brokers evenly loaded and their disks from
 * filling up. Its settings are in the `kafka` section.
 */

import type { ComponentDefinition } from "../definition.ts";
import { applicationDependencies } from "../dependencies.ts";
import { balanceObjects } from "./objects.ts";
import { BALANCE_RULES } from "./rules.ts";
import { DISK_GUARD_APP } from "./settingsView.ts";

export const balance = {
  id: "balance",
  type: "KafkaBalance",
  title: "Balance and disk guard",
  rules: BALANCE_RULES,
  // List only the disk guard's pods. The rebalance Jobs run as agent pods, whose traffic the network policies already
  // cover.
  pods: () => [{ app: DISK_GUARD_APP, ports: [] }],
  dependsOn: applicationDependencies,
  objects: balanceObjects,
} satisfies ComponentDefinition;
