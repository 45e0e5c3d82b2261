/** The released shapes of the component `schemaRegistry`. */
import { schemaRegistry as row } from "../../../components/schemaRegistry/index.ts";
import {
  hasSchemasJob,
  SCHEMA_REGISTRY_USER,
  SCHEMAS_CONFIG_MAP,
  schemaRegistryImage,
} from "../../../components/schemaRegistry/resolve.ts";
import {
  type SchemaRegistrySettingsView,
  schemaRegistrySettings,
} from "../../../components/schemaRegistry/settings.ts";
import { REGISTRY_KEY_SECRET, SHARED_SERVICES } from "../../../components/shared/services.ts";
import { toLegacyComponent, toLegacyComponentWorkloads } from "./part.ts";
import type { LegacyComponentFactory } from "./types.ts";

const part = toLegacyComponent(row, (stack: SchemaRegistrySettingsView) => stack.schemaRegistry.enabled);

export const schemaRegistry = {
  ...part,
  settings: schemaRegistrySettings,
  logins: [SCHEMA_REGISTRY_USER],
  workloads: (stack: SchemaRegistrySettingsView) => {
    const { app } = SHARED_SERVICES.schemaRegistry;
    const { replicas, resources, aliases, applicationsRegister } = stack.schemaRegistry;
    const image = { path: "schemaRegistry.image", name: schemaRegistryImage(stack) };
    return toLegacyComponentWorkloads(part.pods(stack), {
      replicas,
      containers: [
        { path: "schemaRegistry.resources", resources, image },
        { path: "agent.sidecarResources", resources: stack.agent.sidecarResources },
      ],
      names: {
        services: [app, ...aliases],
        configMaps: hasSchemasJob(stack) ? [SCHEMAS_CONFIG_MAP] : [],
        secrets: applicationsRegister ? [] : [REGISTRY_KEY_SECRET],
        accounts: [app],
      },
    });
  },
  resources: (): Promise<LegacyComponentFactory<SchemaRegistrySettingsView>> => import("../make/schemaRegistry.ts"),
};
