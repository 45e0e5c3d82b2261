/**
 * Assembles the schema of a stack file from each component's `settings.ts`, and defines the stack's top-level keys.
 * The schema describes the merged settings: defaults, then the preset, its environment and the stack file.
 * Unknown keys are rejected everywhere except in free-form property maps.
 */

import { ENVIRONMENT_NAMES, PRESET_NAMES } from "./shared/settings/presetNames.ts";
import "./shared/settings/disableZodJit.ts";
import * as z from "zod";
import { additionsSettings } from "./additions/settings.ts";
import { agentSettings } from "./agent/settings.ts";
import { backupSettings } from "./backup/settings.ts";
import { benchmarkSettings } from "./benchmark/settings.ts";
import { controllersSettings, coordinationSettings } from "./brokers/controllerSettings.ts";
import { listenersSettings } from "./brokers/listenerSettings.ts";
import { kafkaSettings, rackAwarenessSettings } from "./brokers/settings.ts";
import { certificatesSettings } from "./certificates/settings.ts";
import { clientsSettings } from "./clients/settings.ts";
import { namesSettings, schedulingSettings, securitySettings } from "./commonSettings.ts";
import { connectSettings } from "./connect/settings.ts";
import { externalAccessSettings } from "./externalAccess/settings.ts";
import { ksqldbSettings } from "./ksqldb/settings.ts";
import { loggingSettings } from "./logging/settings.ts";
import { maintenanceSettings } from "./maintenance/settings.ts";
import { mirrorMakerSettings } from "./mirrorMaker/settings.ts";
import { monitoringSettings } from "./monitoring/settings.ts";
import { namespaceSettings } from "./namespace/settings.ts";
import { repairSettings } from "./repair/settings.ts";
import { schemaRegistrySettings } from "./schemaRegistry/settings.ts";
import { defineSettingsSection, type SectionSettings, type SettingsSection } from "./shared/settings/section.ts";
import { imageRegistrySchema, labelsSchema } from "./shared/settings/values.ts";
import { teamsSettings } from "./teams/settings.ts";
import { tieredStorageSettings } from "./tieredStorage/settings.ts";
import { topicsSettings } from "./topics/settings.ts";
import { uiSettings } from "./ui/settings.ts";
import { usersSettings } from "./users/settings.ts";
import { verifySettings } from "./verify/settings.ts";
import { zookeeperSettings } from "./zookeeper/settings.ts";

/** All sections, in the order in which docs/settings.md lists them. */
const TYPED_SECTIONS = [
  defineSettingsSection({
    key: "preset",
    description: "Preset that provides the defaults",
    schema: z.enum(PRESET_NAMES).meta({
      description:
        "Ready-made set of topics, sizes and components for a particular system. Use `none` to start from the defaults",
    }),
    defaults: "none",
  }),
  defineSettingsSection({
    key: "environment",
    description: "Environment, which selects the preset's sizes",
    schema: z.enum(ENVIRONMENT_NAMES).meta({
      description:
        "Environment that the stack is for. It selects the preset's sizes, and `prod` also makes the rules stricter",
    }),
    defaults: "dev",
  }),
  defineSettingsSection({
    key: "profile",
    description: "How strict the rules are, which by default depends on the environment",
    schema: z.enum(["development", "production"]).meta({
      description:
        "How strict the rules are. With `production`, many warnings become errors, and additional rules apply. Default: `production` in the environment `prod`, otherwise `development`",
    }),
    defaults: "development",
  }),
  defineSettingsSection({
    key: "labels",
    description: "Labels to add to every Kubernetes object that the stack creates",
    schema: labelsSchema.meta({ description: "Labels to add to every Kubernetes object that the stack creates" }),
    defaults: {},
  }),
  defineSettingsSection({
    key: "kubernetes",
    description: "Kubernetes cluster to deploy to",
    schema: z.strictObject({
      context: z
        .string()
        .nullable()
        .meta({ description: "Context in the kubeconfig to deploy to. If null, the current context is used" }),
      kubeconfig: z.string().nullable().meta({
        description:
          "Path of the kubeconfig file. If null, the file is found as kubectl finds it, for example through `$KUBECONFIG`",
      }),
    }),
    defaults: { context: null, kubeconfig: null },
  }),
  namespaceSettings,
  coordinationSettings,
  kafkaSettings,
  listenersSettings,
  controllersSettings,
  zookeeperSettings,
  topicsSettings,
  namesSettings,
  securitySettings,
  certificatesSettings,
  usersSettings,
  teamsSettings,
  externalAccessSettings,
  rackAwarenessSettings,
  monitoringSettings,
  loggingSettings,
  schemaRegistrySettings,
  connectSettings,
  mirrorMakerSettings,
  ksqldbSettings,
  uiSettings,
  backupSettings,
  tieredStorageSettings,
  benchmarkSettings,
  clientsSettings,
  schedulingSettings,
  defineSettingsSection({
    key: "podDefaults",
    description: "Revision of the pod templates, 1 or 2. If empty, a running stack keeps its revision",
    schema: z.literal([1, 2]).nullable().meta({
      description:
        "Revision of the platform's default settings for pods. Changing it restarts all pods. Default: 2 for a new stack. A running stack keeps its revision, and `render` uses 1",
    }),
    defaults: null,
  }),
  defineSettingsSection({
    key: "imageRegistry",
    description:
      "Private registry that contains copies of the default images. If empty, the public registries are used",
    schema: imageRegistrySchema.nullable().meta({
      description:
        "Private registry for all default images except cert-manager's, written as a host with an optional path. Changing it restarts the pods",
    }),
    defaults: null,
  }),
  additionsSettings,
  agentSettings,
  verifySettings,
  repairSettings,
  maintenanceSettings,
  defineSettingsSection({
    key: "deletionProtection",
    description: "If true, Pulumi does not delete resources that hold data. If empty, the environment decides",
    schema: z.boolean().meta({
      description:
        "Whether Pulumi refuses to delete resources that hold data. You must turn it off before you can destroy the stack. Default: `false` in the environment `dev`, otherwise `true`",
    }),
    defaults: true,
  }),
  defineSettingsSection({
    key: "unattended",
    description: "If true, every loss of data must be approved in allowDataLoss",
    schema: z.boolean().meta({
      description:
        "Whether a deployment is refused unless `allowDataLoss` approves every loss of data in its plan. Set it if a pipeline or an operator deploys the stack without asking anybody",
    }),
    defaults: false,
  }),
  defineSettingsSection({
    key: "allowDataLoss",
    description: "Losses of data that the next deployment may cause",
    schema: z
      .array(
        z
          .string({ error: 'expected a line of the plan in quotes, such as "orders: deleted, with all its records"' })
          .min(1),
      )
      .meta({
        description:
          "Losses of data that you approve, each copied from the plan or from a warning. An entry applies only to the deployment that adds it",
      }),
    defaults: [],
  }),
  defineSettingsSection({
    key: "allowUnsafe",
    description: "Safety rules that this stack deliberately overrides",
    schema: z
      .array(
        z.strictObject({
          rule: z.string().meta({ description: "Name of the rule, as shown in square brackets in its error message" }),
          reason: z.string().min(1).meta({ description: "Your reason for overriding the rule" }),
          until: z.iso.date({ error: 'expected a date such as "2027-03-31"' }).optional().meta({
            description:
              "Last day on which the override applies, as YYYY-MM-DD. It is required for change rules, which compare the stack file with the previous deployment. Default: no end date",
          }),
        }),
      )
      .meta({
        description:
          "Safety rules that this stack deliberately overrides. An override turns the rule's errors into warnings, and hides any problem that was only a warning",
      }),
    defaults: [],
  }),
];
type AnySection = (typeof TYPED_SECTIONS)[number];

export const SETTINGS_SECTIONS: readonly SettingsSection[] = TYPED_SECTIONS;

export const SettingsSchema = z.strictObject(
  Object.fromEntries(SETTINGS_SECTIONS.map(({ key, schema }) => [key, schema])) as {
    [S in AnySection as S["key"]]: S["schema"];
  },
);

/**
 * All sections with their derived values. stacks/settings/resolve.ts adds the values that depend on several sections.
 */
export type ResolvedSections = { readonly [S in AnySection as S["key"]]: SectionSettings<S> };

export function resolveSettingsSections(parsed: ParsedSettings): ResolvedSections {
  const resolved = SETTINGS_SECTIONS.map((settingsSection) => {
    const value = parsed[settingsSection.key as keyof ParsedSettings];
    return [settingsSection.key, settingsSection.resolve ? settingsSection.resolve(value, parsed) : value];
  });
  return Object.fromEntries(resolved) as ResolvedSections;
}

/** The content of a stack file before merging, in which every key is optional. */
export type SettingsInput = DeepPartial<z.input<typeof SettingsSchema>>;
/** The merged and parsed settings, before derived values are filled in. */
export type ParsedSettings = z.output<typeof SettingsSchema>;

/**
 * Makes every key optional. Map entries and optional values may also be null, which removes a value that the preset
 * sets.
 */
export type DeepPartial<T> = T extends readonly unknown[] | null | string | number | boolean
  ? T
  : T extends object
    ? { [K in keyof T]?: DeepPartial<T[K]> | undefined | NullIfRemovable<T, K> }
    : T;
type NullIfRemovable<T, K extends keyof T> = string extends K ? null : undefined extends T[K] ? null : never;
