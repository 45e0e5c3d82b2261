/** The released shapes of the component `backup`. */

import { BACKUP_ALERTS } from "../../../components/backup/alerts.ts";
import { backup as row } from "../../../components/backup/index.ts";
import { archivedTopics, backupObjectNames, restoreDrillTopics } from "../../../components/backup/location.ts";
import { ARCHIVE_USER, BACKUP_USER } from "../../../components/backup/names.ts";
import { type BackupSettingsView, backupSettings } from "../../../components/backup/settings.ts";
import type { Settings } from "../../../components/settings.ts";
import { toLegacyComponent, toLegacyComponentWorkloads } from "./part.ts";
import type { LegacyComponentFactory } from "./types.ts";

const logins = [BACKUP_USER, ARCHIVE_USER];
const part = toLegacyComponent(row, (stack: BackupSettingsView) => stack.backup.enabled);

export const backup = {
  ...part,
  settings: backupSettings,
  alerts: BACKUP_ALERTS,
  logins,
  furtherLogins: (stack: BackupSettingsView) =>
    row.possibleUsers(stack as Settings).filter((user) => !logins.includes(user)),
  workloads: (stack: BackupSettingsView) => {
    const names = backupObjectNames(stack.names.brokers);
    return toLegacyComponentWorkloads(part.pods(stack), {
      // A backup and the archive may run at the same time.
      replicas: archivedTopics(stack).length > 0 ? 2 : 1,
      containers: [{ path: "agent.resources", resources: stack.agent.resources }],
      names: {
        accounts: [names.backup],
        cronJobs: Object.values(names),
        configMaps: restoreDrillTopics(stack).length > 0 ? [names.drill] : [],
      },
    });
  },
  resources: (): Promise<LegacyComponentFactory<BackupSettingsView>> => import("../make/backup.ts"),
};
