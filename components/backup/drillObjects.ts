/**
 * The objects that restore drills need: a ConfigMap that records each topic's last proven restore, and the permission
 * to update it.
 */

import { rbacRoleObjects } from "../shared/jobs/apiAccount.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import type { backupObjectNames } from "./location.ts";

export const restoreDrillObjects = (
  { backup, drill }: ReturnType<typeof backupObjectNames>,
  labels: Labels,
): PlatformObject[] => [
  // The drills write the data, so Pulumi must ignore it.
  { kind: "ConfigMap", id: "proven", name: drill, labels, body: {}, options: { ignoreChanges: ["data"] } },
  ...rbacRoleObjects({ name: drill, labels, account: backup, prefix: "drill-" }, [
    { apiGroups: [""], resources: ["configmaps"], resourceNames: [drill], verbs: ["patch"] },
  ]),
];
