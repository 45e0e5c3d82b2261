/** The released shapes of the component `mirrorMaker`. */

import { MIRROR_MAKER_ALERTS } from "../../../components/mirrorMaker/alerts.ts";
import { MIRROR_MAKER_NAME } from "../../../components/mirrorMaker/connectors.ts";
import { isMirrorMakerEnabled } from "../../../components/mirrorMaker/flows.ts";
import { mirrorMaker as row } from "../../../components/mirrorMaker/index.ts";
import { FAILOVER_CRON_JOB_NAMES, MIRROR_MAKER_USER } from "../../../components/mirrorMaker/names.ts";
import { type MirrorMakerSettingsView, mirrorMakerSettings } from "../../../components/mirrorMaker/settings.ts";
import { toLegacyComponent, toLegacyComponentWorkloads } from "./part.ts";
import type { LegacyComponentFactory } from "./types.ts";

const part = toLegacyComponent(row, (stack: MirrorMakerSettingsView) => isMirrorMakerEnabled(stack));

export const mirrorMaker = {
  ...part,
  settings: mirrorMakerSettings,
  alerts: MIRROR_MAKER_ALERTS,
  logins: [MIRROR_MAKER_USER],
  workloads: (stack: MirrorMakerSettingsView) => {
    const { replicas, heap, resources } = stack.mirrorMaker;
    return toLegacyComponentWorkloads(part.pods(stack), {
      replicas,
      containers: [{ path: "mirrorMaker.resources", resources, heap: { path: "mirrorMaker.heap", size: heap } }],
      names: {
        services: [MIRROR_MAKER_NAME],
        configMaps: [MIRROR_MAKER_NAME, `${MIRROR_MAKER_NAME}-connectors`, `${MIRROR_MAKER_NAME}-back`],
        accounts: [MIRROR_MAKER_NAME],
        cronJobs: Object.values(FAILOVER_CRON_JOB_NAMES),
      },
    });
  },
  resources: (): Promise<LegacyComponentFactory<MirrorMakerSettingsView>> => import("../make/mirrorMaker.ts"),
};
