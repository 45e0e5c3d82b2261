/**
 * The one schema of a stack file, collected from the `settings.ts` of each component; keys that concern all components are defined here.
 * It describes the merged tree (defaults ← preset ← its environment ← stack file). Unknown keys are refused everywhere but in the free
 * property maps.
 */
import "./shared/settings/notCompiled.ts";
import * as z from "zod";
import { PASSWORD_ROTATIONS } from "../kafka/access/platformLogins.ts";
import { additionsSettings } from "./additions/settings.ts";
import { agentSettings } from "./agent/settings.ts";
import { benchmarkSettings } from "./benchmark/settings.ts";
import {
  controllersSettings,
  coordinationSettings,
  kafkaSettings,
  listeners,
  listenersSettings,
  rackAwarenessSettings,
} from "./brokers/settings.ts";
import { certificatesSettings } from "./certificates/settings.ts";
import { clientsSettings } from "./clients/settings.ts";
import { externalAccessSettings } from "./externalAccess/settings.ts";
import { COMPONENTS } from "./index.ts";
import { monitoringSettings } from "./monitoring/settings.ts";
import { namespaceSettings } from "./namespace/settings.ts";
import { type Section, type SettingsOf, section } from "./shared/settings/section.ts";
import { sharedByNodes } from "./shared/settings/sharedByNodes.ts";
import { className, labels } from "./shared/settings/values.ts";
import { teamsSettings } from "./teams/settings.ts";
import { topicsSettings } from "./topics/settings.ts";
import { usersSettings } from "./users/settings.ts";
import { tokens } from "./users/tokenSettings.ts";
import { verifySettings } from "./verify/settings.ts";
import { zookeeperSettings } from "./zookeeper/settings.ts";

const names = section({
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

const scheduling = section({
  key: "scheduling",
  description: "Placement of pods",
  schema: z.strictObject({
    antiAffinity: z
      .enum(["required", "preferred", "none"])
      .meta({ description: "Whether two pods of a role may share a host" }),
    zoneSpread: z.enum(["required", "preferred", "none"]).meta({ description: "Pods of a role spread over zones" }),
    nodeSelector: labels.meta({ description: "Labels that a node must have" }),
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
    priorityClass: className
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

const security = section({
  key: "security",
  description: "Authentication, encryption and network policies",
  schema: z.strictObject({
    mode: sharedByNodes(
      securityMode.meta({
        description: "Authentication by SCRAM-SHA-512 and encryption by TLS, on every listener",
      }),
    ),
    betweenNodes: sharedByNodes(
      z.enum(["tls", "scram"]).meta({
        description:
          "scram-tls: nodes authenticate by mutual TLS (tls), or by passwords over TLS, so that every listener is SASL_SSL",
      }),
    ),
    alongside: sharedByNodes(
      z
        .strictObject({
          mode: securityMode.meta({ description: "Mode of the additional listeners; not the same as security.mode" }),
          listeners,
        })
        .nullable()
        .meta({
          description:
            "Additional listeners with another mode, while a running stack changes its security mode; null for none",
        }),
    ),
    platformPasswords: sharedByNodes(
      z
        .strictObject({
          generation: z
            .number()
            .int()
            .min(1)
            .meta({ description: "Number of the passwords; a new number creates new ones" }),
          rotation: z.enum(PASSWORD_ROTATIONS).meta({
            description:
              "trust: the former ones are valid too, and still used; use: these are used; done: the former ones are revoked",
          }),
        })
        .meta({
          description: "Passwords of the platform's own users, replaced in steps, one for each up",
        }),
    ),
    tokens,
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

/** In the order of docs/settings.md. */
const ALL = [
  section({
    key: "preset",
    description: "System to start from",
    schema: z
      .enum(["none", "selfmonitor", "voicecore", "llm-analytics-hub", "amazon-api"])
      .meta({ description: "System to start from" }),
    defaults: "none",
  }),
  section({
    key: "environment",
    description: "Size of the system",
    schema: z.enum(["dev", "staging", "prod"]).meta({ description: "Size of the system" }),
    defaults: "dev",
  }),
  section({
    key: "profile",
    description: "Strictness of the rules, by default that of the environment",
    schema: z
      .enum(["development", "production"])
      .meta({ description: "production turns warnings of the safety rules into errors" }),
    defaults: "development",
  }),
  section({
    key: "labels",
    description: "Additional labels of every object",
    schema: labels.meta({ description: "Additional labels of every object" }),
    defaults: {},
  }),
  section({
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
  names,
  security,
  certificatesSettings,
  usersSettings,
  teamsSettings,
  externalAccessSettings,
  rackAwarenessSettings,
  monitoringSettings,
  ...COMPONENTS.flatMap((part) => ("settings" in part ? [part.settings] : [])),
  benchmarkSettings,
  clientsSettings,
  scheduling,
  additionsSettings,
  agentSettings,
  verifySettings,
  section({
    key: "deletionProtection",
    description: "true: Pulumi refuses to delete what holds data; empty as the environment has it",
    schema: z.boolean().meta({ description: "Pulumi refuses to delete what holds data" }),
    defaults: true,
  }),
  section({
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
type AnySection = (typeof ALL)[number];

export const SECTIONS: readonly Section[] = ALL;

export const SettingsSchema = z.strictObject(
  Object.fromEntries(SECTIONS.map(({ key, schema }) => [key, schema])) as {
    [One in AnySection as One["key"]]: One["schema"];
  },
);

/** Each section with its own derived values; stacks/settings/resolve.ts adds those that span sections. */
export type ResolvedSections = { readonly [One in AnySection as One["key"]]: SettingsOf<One> };

export function resolveSections(parsed: ParsedSettings): ResolvedSections {
  const resolved = SECTIONS.map((one) => {
    const own = parsed[one.key as keyof ParsedSettings];
    return [one.key, one.resolve ? one.resolve(own, parsed) : own];
  });
  return Object.fromEntries(resolved) as ResolvedSections;
}

/** What a stack file may say: the tree before merging, every key optional. */
export type SettingsInput = DeepPartial<z.input<typeof SettingsSchema>>;
/** The merged tree after parsing, before derived values. */
export type ParsedSettings = z.output<typeof SettingsSchema>;

/** Every key optional; null where it takes back what a preset says: entries of free maps and values that may be missing. */
export type DeepPartial<T> = T extends readonly unknown[] | null | string | number | boolean
  ? T
  : T extends object
    ? { [K in keyof T]?: DeepPartial<T[K]> | undefined | TakenBack<T, K> }
    : T;
type TakenBack<T, K extends keyof T> = string extends K ? null : undefined extends T[K] ? null : never;
