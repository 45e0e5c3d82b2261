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
import { loggingSettings } from "./logging/settings.ts";
import { maintenanceSettings } from "./maintenance/settings.ts";
import { mirrorMakerSettings } from "./mirrorMaker/settings.ts";
import { monitoringSettings } from "./monitoring/settings.ts";
import { namespaceSettings } from "./namespace/settings.ts";
import { repairSettings } from "./repair/settings.ts";
import { schemaRegistrySettings } from "./schemaRegistry/settings.ts";
import { cipherSuitesSchema, tlsVersionsSchema } from "./shared/settings/listenerOptions.ts";
import { markRestartOnly } from "./shared/settings/restartOnly.ts";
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
  description: "Names of the Kubernetes objects that the stack creates",
  schema: z.strictObject({
    brokers: z
      .string()
      .meta({ description: "Name of the brokers' StatefulSet. Its pods are named `<name>-0`, `<name>-1` and so on" }),
    headless: z.string().meta({
      description:
        "Name of the brokers' headless Service. Each broker advertises the address `<pod>.<headless>.<namespace>.svc`",
    }),
    bootstrap: z
      .string()
      .meta({ description: "Name of the Service through which clients make their first connection to the brokers" }),
    controllers: z.string().meta({ description: "Name of the StatefulSet of the dedicated controllers" }),
    controllersHeadless: z.string().meta({ description: "Name of the headless Service of the dedicated controllers" }),
    zookeeper: z.string().meta({ description: "Name of ZooKeeper's StatefulSet and of its headless Service" }),
    zookeeperClient: z.string().meta({ description: "Name of the Service through which clients connect to ZooKeeper" }),
    topicsJob: z.string().meta({
      description: "Name of the reconcile Job, which applies topics, users and ACLs. A hash is appended to the name",
    }),
    verifyJob: z.string().meta({
      description: "Name of the Job that checks the cluster at the end of a deployment. A hash is appended to the name",
    }),
    preflightJob: z.string().meta({
      description:
        "Name of the preflight Job, which checks that brokers and controllers can safely be changed. A hash is appended to the name",
    }),
    settleJob: z.string().meta({
      description:
        "Name of the settle Job, which runs after brokers or controllers have changed. A hash is appended to the name",
    }),
    volumesJob: z.string().meta({
      description:
        "Name of the Job that expands volumes, and of its ServiceAccount. A hash is appended to the Job's name",
    }),
    client: z.string().meta({
      description:
        "Name of the ConfigMap and the Secret with connection settings that are created in each client namespace",
    }),
    aliases: z.array(z.string()).meta({
      description:
        "Names of additional Services that lead to the brokers, for applications that expect another host name",
    }),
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
  description: "Kubernetes nodes and zones in which the pods run",
  schema: z.strictObject({
    antiAffinity: markRestartOnly(
      z.enum(["required", "preferred", "none"]).meta({
        description:
          "Whether running brokers on separate Kubernetes nodes is a requirement or only a preference. The same applies to controllers and ZooKeeper servers. Default: `required` in the environment `prod`, otherwise `preferred`",
      }),
    ),
    zoneSpread: markRestartOnly(
      z.enum(["required", "preferred", "none"]).meta({
        description:
          "Whether spreading brokers evenly across zones is a requirement or only a preference. The same applies to controllers and ZooKeeper servers",
      }),
    ),
    nodeSelector: markRestartOnly(
      labelsSchema.meta({
        description:
          "Labels that a Kubernetes node must have to run the platform's pods. Jobs and the exporter ignore all but the labels for operating system and architecture",
      }),
    ),
    tolerations: markRestartOnly(
      tolerationsSchema.meta({
        description: "Tolerations of all the platform's pods, written as in a pod spec",
      }),
    ),
    priorityClass: markRestartOnly(
      classNameSchema.nullable().meta({
        description:
          "Name of an existing PriorityClass for brokers, controllers and ZooKeeper servers, or null for none",
      }),
    ),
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
        description:
          "How connections are secured. `plaintext` has no authentication or encryption, `scram` adds passwords (SCRAM-SHA-512), and `scram-tls` adds both passwords and TLS",
      }),
    ),
    betweenNodes: markSharedByNodes(
      z.enum(["tls", "scram"]).meta({
        description:
          "How brokers and controllers authenticate to each other in the mode `scram-tls`. `tls` uses mutual TLS, and `scram` uses passwords over TLS (SASL_SSL)",
      }),
    ),
    alongside: markSharedByNodes(
      z
        .strictObject({
          mode: securityMode.meta({
            description: "Security mode of the second set of listeners. It must differ from `security.mode`",
          }),
          listeners: listenersSchema,
        })
        .nullable()
        .meta({
          description:
            "A second set of listeners with another security mode. Set it while you change the mode of a running stack, so that clients can move gradually",
        }),
    ),
    platformPasswords: markSharedByNodes(
      z
        .strictObject({
          generation: z
            .number()
            .int()
            .min(1)
            .meta({ description: "Version number of the platform's passwords. Increase it to generate new passwords" }),
          rotation: z.enum(PASSWORD_ROTATION_STEPS).meta({
            description:
              "Current step of the rotation. `trust` makes the new passwords valid as well, `use` switches to them, and `done` revokes the old passwords",
          }),
        })
        .meta({
          description:
            "Rotates the passwords of the platform's internal users. Each step of a rotation needs a separate deployment",
        }),
    ),
    tlsVersions: markSharedByNodes(
      tlsVersionsSchema.optional().meta({
        description:
          "TLS versions that brokers and controllers accept, unless a listener sets its own. Default: `[TLSv1.3, TLSv1.2]`",
      }),
    ),
    cipherSuites: markSharedByNodes(
      cipherSuitesSchema.optional().meta({
        description:
          "Cipher suites that brokers and controllers accept, most preferred first, unless a listener sets its own. Default: the suites with AES-GCM",
      }),
    ),
    tokens: tokenAuthSchema,
    networkPolicies: z.boolean().meta({
      description:
        "Whether to create NetworkPolicies that accept connections only from the platform's own pods and from permitted sources, such as the client namespaces",
    }),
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
