/** The released shapes of the component `ksqldb`. */
import { ksqldb as row } from "../../../components/ksqldb/index.ts";
import { KSQLDB_HEADLESS_SERVICE, KSQLDB_USER, KSQLDB_VOLUMES_JOB } from "../../../components/ksqldb/names.ts";
import { type KsqldbSettingsView, ksqldbSettings } from "../../../components/ksqldb/settings.ts";
import { SHARED_SERVICES } from "../../../components/shared/services.ts";
import { toLegacyComponent, toLegacyComponentWorkloads } from "./part.ts";
import type { LegacyComponentFactory } from "./types.ts";

const part = toLegacyComponent(row, (stack: KsqldbSettingsView) => stack.ksqldb.enabled);

export const ksqldb = {
  ...part,
  settings: ksqldbSettings,
  logins: [KSQLDB_USER],
  workloads: (stack: KsqldbSettingsView) => {
    const { app } = SHARED_SERVICES.ksqldb;
    const { image, replicas, resources, storage, aliases } = stack.ksqldb;
    return toLegacyComponentWorkloads(part.pods(), {
      replicas,
      containers: [{ path: "ksqldb.resources", resources, image: { path: "ksqldb.image", name: image } }],
      volumes: [storage.data],
      names: {
        services: [app, KSQLDB_HEADLESS_SERVICE, ...aliases],
        configMaps: [app],
        accounts: [app, KSQLDB_VOLUMES_JOB],
      },
    });
  },
  resources: (): Promise<LegacyComponentFactory<KsqldbSettingsView>> => import("../make/ksqldb.ts"),
};
