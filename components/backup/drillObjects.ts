/** What drills stand on: a ConfigMap that says when a restore of each topic was last proven, and the right to write there. */

import { roleObjects } from "../shared/jobs/apiAccount.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import type { backupNames } from "./part.ts";

export const drillObjects = ({ backup, drill }: ReturnType<typeof backupNames>, labels: Labels): PlatformObject[] => [
  // Drills fill it.
  { kind: "ConfigMap", id: "proven", name: drill, labels, body: {}, options: { ignoreChanges: ["data"] } },
  ...roleObjects({ name: drill, labels, account: backup, prefix: "drill-" }, [
    { apiGroups: [""], resources: ["configmaps"], resourceNames: [drill], verbs: ["patch"] },
  ]),
];
