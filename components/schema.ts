/**
 * Assembles the schema of a stack file from each component's `settings.ts`, and defines the sections that concern all
 * components. The schema describes the merged settings: defaults, then the preset, its environment and the stack file.
 * Unknown keys are rejected everywhere except in free-form property maps.
 */

import { ENVIRONMENT_NAMES, PRESET_NAMES } from "./shared/settings/presetNames.ts";
import "./shared/settings/disableZodJit.ts";
import * as z from "zod";
import { PASSWORD_ROTATION_STEPS } from "../kafka/access/platformLogins.ts";
import { additionsSettings } from "./additions/settings.ts";
import { agentSettings } from "./agent/settings.ts";
import { backupSettings } from "./backup/settings.ts";
import { benchmarkSettings } from "./benchmark/settings.ts";
import {
  controllersSettings,
  coordinationSettings,
  kafkaSettings,
  listenersSchema,
  listenersSettings,
  rackAwarenessSettings,
} from "./brokers/settings.ts";
import { certificatesSettings } from "./certificates/settings.ts";
import { clientsSettings } from "./clients/settings.ts";
import { connectSettings } from "./connect/settings.ts";
import { externalAccessSettings } from "./externalAccess/settings.ts";
import { ksqldbSettings } from "./ksqldb/settings.ts";
import { mirrorMakerSettings } from "./mirrorMaker/settings.ts";
import { monitoringSettings } from "./monitoring/settings.ts";
import { namespaceSettings } from "./namespace/settings.ts";
import { schemaRegistrySettings } from "./schemaRegistry/settings.ts";
import { defineSettingsSection, type SectionSettings, type SettingsSection } from "./shared/settings/section.ts";
import { markSharedByNodes } from "./shared/settings/sharedByNodes.ts";
import { classNameSchema, imageRegistrySchema, labelsSchema, tolerationsSchema } from "./shared/settings/values.ts";
import { teamsSettings } from "./teams/settings.ts";
import { tieredStorageSettings } from "./tieredStorage/settings.ts";
import { topicsSettings } from "./topics/settings.ts";
import { uiSettings } from "./ui/settings.ts";
import { usersSettings } from "./users/settings.ts";
import { tokenAuthSchema } from "./users/tokenSettings.ts";
import { verifySettings } from "./verify/settings.ts";
import { zookeeperSettings } from "./zookeeper/settings.ts";

const namesSettings = defineSettingsSection({
  key: "names",
  description: "Names of Kubernetes objects",
  schema: z.strictObject({
    brokers: z
      .string()
      .meta({ description: "Name of the broker StatefulSet. Its pods are <name>-0, <name>-1 and so on" }),
    headless: z.string().meta({ description: "Headless Service; brokers advertise <pod>.<headless>.<namespace>.svc" }),
    bootstrap: z.string().meta({ description: "Client Service" }),
    controllers: z.string().meta({ description: "StatefulSet of dedicated controllers" }),
    controllersHeadless: z.string().meta({ description: "Headless Service of dedicated controllers" }),
    zookeeper: z.string().meta({ description: "ZooKeeper StatefulSet and headless Service" }),
    zookeeperClient: z.string().meta({ description: "Client Service of ZooKeeper" }),
    topicsJob: z.string().meta({ description: "Job that creates and alters topics; a hash is appended" }),
    verifyJob: z.string().meta({ description: "Job that verifies the cluster; a hash is appended" }),
    preflightJob: z.string().meta({ description: "Job that runs before Kafka nodes change; a hash is appended" }),
    settleJob: z.string().meta({ description: "Job that runs after Kafka nodes have changed; a hash is appended" }),
    volumesJob: z
      .string()
      .meta({ description: "Job that expands volumes, with its ServiceAccount; a hash is appended" }),
    client: z.string().meta({ description: "ConfigMap and Secret that each client namespace gets" }),
    aliases: z.array(z.string()).meta({ description: "Additional names of the client Service" }),
  }),
  defaults: {
    brokers: "kafka",
    headless: "kafka-headless",
    bootstrap: "kafka",
    controllers: "kafka-controller",
    controllersHeadless: "kafka-controller-headless",
    zookeeper: "zookeeper",
    zookeeperClient: "zookeeper-client",
    topicsJob: "kafka-topics-init",
    verifyJob: "kafka-verify",
    preflightJob: "kafka-preflight",
    settleJob: "kafka-settle",
    volumesJob: "kafka-volumes",
    client: "kafka-client",
    aliases: [],
  },
});

const schedulingSettings = defineSettingsSection({
  key: "scheduling",
  description: "Placement of pods",
  schema: z.strictObject({
    antiAffinity: z
      .enum(["required", "preferred", "none"])
      .meta({ description: "Whether two pods of the same role may run on the same Kubernetes node" }),
    zoneSpread: z
      .enum(["required", "preferred", "none"])
      .meta({ description: "Whether pods of the same role are spread across zones" }),
    nodeSelector: labelsSchema.meta({ description: "Labels that a Kubernetes node must have" }),
    tolerations: tolerationsSchema.meta({
      description: "Tolerations of brokers and controllers, in the Kubernetes format",
    }),
    priorityClass: classNameSchema
      .nullable()
      .meta({ description: "PriorityClass of brokers and controllers; null for none" }),
  }),
  defaults: {
    antiAffinity: "preferred",
    zoneSpread: "preferred",
    nodeSelector: {},
    tolerations: [],
    priorityClass: null,
  },
});

const securityMode = z.enum(["plaintext", "scram", "scram-tls"]);

const securitySettings = defineSettingsSection({
  key: "security",
  description: "Authentication, encryption and network policies",
  schema: z.strictObject({
    mode: markSharedByNodes(
      securityMode.meta({
        description: "Authentication (SCRAM-SHA-512) and encryption (TLS) on all listeners",
      }),
    ),
    betweenNodes: markSharedByNodes(
      z.enum(["tls", "scram"]).meta({
        description:
          "How Kafka nodes authenticate to each other with scram-tls: with mutual TLS (tls), or with passwords over TLS, so that every listener is SASL_SSL",
      }),
    ),
    alongside: markSharedByNodes(
      z
        .strictObject({
          mode: securityMode.meta({
            description: "Security mode of the second set of listeners. It must differ from security.mode",
          }),
          listeners: listenersSchema,
        })
        .nullable()
        .meta({
          description:
            "A second set of listeners with another mode, while a running stack changes its security mode; null for none",
        }),
    ),
    platformPasswords: markSharedByNodes(
      z
        .strictObject({
          generation: z
            .number()
            .int()
            .min(1)
            .meta({ description: "Generation of the passwords. Raise it to create new passwords" }),
          rotation: z.enum(PASSWORD_ROTATION_STEPS).meta({
            description:
              "Step of a password rotation. trust: old and new passwords are valid, and the old ones are used; use: the new ones are used; done: the old ones are revoked",
          }),
        })
        .meta({
          description: "Passwords of the platform's own users, which are rotated in steps with one deployment per step",
        }),
    ),
    tokens: tokenAuthSchema,
    networkPolicies: z.boolean().meta({ description: "Restrict ingress to client namespaces and the platform itself" }),
  }),
  defaults: {
    mode: "plaintext",
    betweenNodes: "tls",
    alongside: null,
    platformPasswords: { generation: 1, rotation: "done" },
    networkPolicies: false,
  },
});

/** All sections, in the order in which docs/settings.md lists them. */
const TYPED_SECTIONS = [
  defineSettingsSection({
    key: "preset",
    description: "Preset that provides the defaults",
    schema: z.enum(PRESET_NAMES).meta({ description: "Preset that provides the defaults" }),
    defaults: "none",
  }),
  defineSettingsSection({
    key: "environment",
    description: "Environment, which selects the preset's sizes",
    schema: z.enum(ENVIRONMENT_NAMES).meta({ description: "Environment, which selects the preset's sizes" }),
    defaults: "dev",
  }),
  defineSettingsSection({
    key: "profile",
    description: "Strictness of the rules, which follows the environment by default",
    schema: z
      .enum(["development", "production"])
      .meta({ description: "Strictness of the rules. production turns the warnings of safety rules into errors" }),
    defaults: "development",
  }),
  defineSettingsSection({
    key: "labels",
    description: "Additional labels of every object",
    schema: labelsSchema.meta({ description: "Additional labels of every object" }),
    defaults: {},
  }),
  defineSettingsSection({
    key: "kubernetes",
    description: "Kubernetes cluster to deploy to",
    schema: z.strictObject({
      context: z.string().nullable().meta({ description: "kubeconfig context; null uses the current one" }),
      kubeconfig: z.string().nullable().meta({ description: "Path of the kubeconfig; null uses $KUBECONFIG" }),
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
    description: "Revision of the pod template defaults, 1 or 2. If empty, a running stack keeps its revision",
    schema: z.literal([1, 2]).nullable().meta({
      description:
        "Revision of the pod template defaults. Changing it restarts all pods. If null, a running stack keeps its revision, a new stack gets 2, and `render` uses 1",
    }),
    defaults: null,
  }),
  defineSettingsSection({
    key: "imageRegistry",
    description: "Private registry that has copies of the default images; empty uses the public registries",
    schema: imageRegistrySchema.nullable().meta({
      description:
        "Host and optional path that replace the host of every image that the stack file does not specify, except those of cert-manager; a change restarts the pods",
    }),
    defaults: null,
  }),
  additionsSettings,
  agentSettings,
  verifySettings,
  defineSettingsSection({
    key: "deletionProtection",
    description: "If true, Pulumi does not delete resources that hold data. If empty, the environment decides",
    schema: z.boolean().meta({ description: "Prevents Pulumi from deleting resources that hold data" }),
    defaults: true,
  }),
  defineSettingsSection({
    key: "allowUnsafe",
    description: "Rules that this stack breaks on purpose",
    schema: z
      .array(
        z.strictObject({
          rule: z.string().meta({ description: "Id of the rule, as shown in its error message" }),
          reason: z.string().min(1).meta({ description: "Why this stack overrides the rule" }),
          until: z.iso
            .date({ error: 'expected a date such as "2027-03-31"' })
            .optional()
            .meta({ description: "Last day of the override, as YYYY-MM-DD; default no end date" }),
        }),
      )
      .meta({ description: "Rules that this stack overrides, with a reason and an end date" }),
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
