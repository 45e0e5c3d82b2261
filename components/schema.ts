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
import { classNameSchema, imageRegistrySchema, labelsSchema } from "./shared/settings/values.ts";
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
    brokers: z.string().meta({ description: "Broker StatefulSet; pods are <name>-0 …" }),
    headless: z.string().meta({ description: "Headless Service; brokers advertise <pod>.<headless>.<namespace>.svc" }),
    bootstrap: z.string().meta({ description: "Client Service" }),
    controllers: z.string().meta({ description: "StatefulSet of dedicated controllers" }),
    controllersHeadless: z.string().meta({ description: "Headless Service of dedicated controllers" }),
    zookeeper: z.string().meta({ description: "ZooKeeper StatefulSet and headless Service" }),
    zookeeperClient: z.string().meta({ description: "Client Service of ZooKeeper" }),
    topicsJob: z.string().meta({ description: "Job that creates and alters topics; a hash is appended" }),
    verifyJob: z.string().meta({ description: "Job that verifies the cluster; a hash is appended" }),
    preflightJob: z.string().meta({ description: "Job before nodes change; a hash is appended" }),
    settleJob: z.string().meta({ description: "Job after nodes changed; a hash is appended" }),
    volumesJob: z
      .string()
      .meta({ description: "Job that expands volumes, with its ServiceAccount; a hash is appended" }),
    client: z.string().meta({ description: "ConfigMap and Secret that each client namespace gets" }),
    aliases: z.array(z.string()).meta({ description: "Further names of the client Service" }),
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
      .meta({ description: "Whether two pods of a role may share a host" }),
    zoneSpread: z.enum(["required", "preferred", "none"]).meta({ description: "Pods of a role spread over zones" }),
    nodeSelector: labelsSchema.meta({ description: "Labels that a node must have" }),
    tolerations: z
      .array(
        z.strictObject({
          key: z.string().optional(),
          operator: z.enum(["Exists", "Equal"]).optional(),
          value: z.string().optional(),
          effect: z.enum(["NoSchedule", "PreferNoSchedule", "NoExecute"]).optional(),
          tolerationSeconds: z.int().optional(),
        }),
      )
      .meta({ description: "Tolerations of brokers and controllers, as Kubernetes writes them" }),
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
        description: "Authentication by SCRAM-SHA-512 and encryption by TLS, on every listener",
      }),
    ),
    betweenNodes: markSharedByNodes(
      z.enum(["tls", "scram"]).meta({
        description:
          "scram-tls: nodes authenticate by mutual TLS (tls), or by passwords over TLS, so that every listener is SASL_SSL",
      }),
    ),
    alongside: markSharedByNodes(
      z
        .strictObject({
          mode: securityMode.meta({ description: "Mode of the additional listeners; not the same as security.mode" }),
          listeners: listenersSchema,
        })
        .nullable()
        .meta({
          description:
            "Additional listeners with another mode, while a running stack changes its security mode; null for none",
        }),
    ),
    platformPasswords: markSharedByNodes(
      z
        .strictObject({
          generation: z
            .number()
            .int()
            .min(1)
            .meta({ description: "Number of the passwords; a new number creates new ones" }),
          rotation: z.enum(PASSWORD_ROTATION_STEPS).meta({
            description:
              "trust: the former ones are valid too, and still used; use: these are used; done: the former ones are revoked",
          }),
        })
        .meta({
          description: "Passwords of the platform's own users, replaced in steps, one for each up",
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
    description: "System to start from",
    schema: z.enum(PRESET_NAMES).meta({ description: "System to start from" }),
    defaults: "none",
  }),
  defineSettingsSection({
    key: "environment",
    description: "Size of the system",
    schema: z.enum(ENVIRONMENT_NAMES).meta({ description: "Size of the system" }),
    defaults: "dev",
  }),
  defineSettingsSection({
    key: "profile",
    description: "Strictness of the rules, by default that of the environment",
    schema: z
      .enum(["development", "production"])
      .meta({ description: "production turns warnings of the safety rules into errors" }),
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
    description: "Revision of the pod templates' defaults, 1 or 2; empty keeps that of a running stack",
    schema: z.literal([1, 2]).nullable().meta({
      description:
        "Revision of the pod templates' defaults; a change restarts all pods. null keeps what a running stack has, and is 2 for a new stack and 1 for `npm run render`",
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
    description: "true: Pulumi refuses to delete what holds data; empty as the environment has it",
    schema: z.boolean().meta({ description: "Pulumi refuses to delete what holds data" }),
    defaults: true,
  }),
  defineSettingsSection({
    key: "allowUnsafe",
    description: "Rules that this stack breaks on purpose",
    schema: z
      .array(
        z.strictObject({
          rule: z.string().meta({ description: "Name of the rule, as its refusal says it" }),
          reason: z.string().min(1).meta({ description: "Why this stack breaks it" }),
          until: z.iso
            .date({ error: 'expected a date such as "2027-03-31"' })
            .optional()
            .meta({ description: "Last day of the override, YYYY-MM-DD; default for good" }),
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
