/** The released tables of optional components, and the functions that collect from them. */
import { backupObjects } from "../../../components/backup/objects.ts";
import { balanceObjects } from "../../../components/balance/objects.ts";
import { connectObjects } from "../../../components/connect/objects.ts";
import { ksqldbObjects } from "../../../components/ksqldb/objects.ts";
import { mirrorMakerObjects } from "../../../components/mirrorMaker/objects.ts";
import { schemaRegistryObjects } from "../../../components/schemaRegistry/objects.ts";
import type { Settings } from "../../../components/settings.ts";
import type { BaseSettings, ComponentPods } from "../../../components/shared/componentContext.ts";
import { teamRequestServerObjects } from "../../../components/teams/objects.ts";
import { uiObjects } from "../../../components/ui/objects.ts";
import type { Acl } from "../../../kafka/access/acl.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { backup } from "./backup.ts";
import { balance } from "./balance.ts";
import { connect } from "./connect.ts";
import { ksqldb } from "./ksqldb.ts";
import { mirrorMaker } from "./mirrorMaker.ts";
import { monitoring } from "./monitoring.ts";
import { monitoringObjects } from "./monitoringObjects.ts";
import { isOn, listEnabledLegacyPods } from "./part.ts";
import { schemaRegistry } from "./schemaRegistry.ts";
import { teamRequests } from "./teams.ts";
import { tieredStorage } from "./tieredStorage.ts";
import type {
  LegacyComponentFactory,
  LegacyComponentWithObjects,
  LegacyComponentWithWorkloads,
  LegacyComponentWorkload,
} from "./types.ts";
import { ui } from "./ui.ts";

export const COMPONENTS = [
  { ...schemaRegistry, objects: schemaRegistryObjects },
  { ...connect, objects: connectObjects },
  { ...mirrorMaker, objects: mirrorMakerObjects },
  { ...ksqldb, objects: ksqldbObjects },
  { ...ui, objects: uiObjects },
  { ...backup, objects: backupObjects },
  { ...teamRequests, objects: teamRequestServerObjects },
  { ...balance, objects: balanceObjects },
  { ...tieredStorage, objects: () => [] },
] as const;

/** Both releases published `PARTS`, so its entries have both shapes. */
type ReleasedPart = LegacyComponentWithObjects & LegacyComponentWithWorkloads;

const ENTRIES: readonly LegacyComponentWithObjects<Settings>[] = [
  { ...monitoring, objects: monitoringObjects },
  ...COMPONENTS,
];

/** The components that 12e4443 did not have get no workloads and create nothing for its programs. */
const WITHOUT_WORKLOADS: Pick<LegacyComponentWithWorkloads, "workloads" | "resources"> = {
  workloads: () => [],
  resources: () => Promise.resolve({ make: () => ({ outputs: {} }) }),
};

export const LEGACY_COMPONENTS = ENTRIES.map((part) => ({
  ...WITHOUT_WORKLOADS,
  ...part,
  // The settings of a program for 12e4443 lack the sections that were added later.
  isOn: (stack: BaseSettings) => isOn(part, stack),
})) as readonly LegacyComponentWithObjects<Settings>[] as readonly ReleasedPart[];

export const enabledLegacyComponents = (stack: BaseSettings): ReleasedPart[] =>
  LEGACY_COMPONENTS.filter((part) => part.isOn(stack));

export const legacyComponentPods = (stack: BaseSettings): ComponentPods[] =>
  listEnabledLegacyPods(LEGACY_COMPONENTS, stack);

export const legacyComponentWorkloads = (stack: BaseSettings): LegacyComponentWorkload[] =>
  enabledLegacyComponents(stack).flatMap((part) => part.workloads(stack));

export const legacyComponentUserAcls = (stack: BaseSettings): Readonly<Record<string, readonly Acl[]>> =>
  Object.fromEntries(enabledLegacyComponents(stack).flatMap((part) => Object.entries(part.users?.(stack) ?? {})));

/** Returns the users that the stack does not use now, but may have used before or may use later. */
export function unusedLegacyComponentUsers(stack: BaseSettings): string[] {
  const used = legacyComponentUserAcls(stack);
  const all = LEGACY_COMPONENTS.flatMap((part) => [...(part.logins ?? []), ...(part.furtherLogins?.(stack) ?? [])]);
  return all.filter((name) => !(name in used));
}

export const legacyComponentTopics = (stack: BaseSettings): TopicSpec[] =>
  enabledLegacyComponents(stack).flatMap((part) => part.topics?.(stack) ?? []);

export const loadLegacyComponentFactories = (stack: BaseSettings): Promise<LegacyComponentFactory[]> =>
  Promise.all(enabledLegacyComponents(stack).map((part) => part.resources()));
