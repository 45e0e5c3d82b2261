/**
 * The one schema of a stack file. It describes the merged tree (defaults ← preset ← its environment ← stack file) before
 * what follows from other settings is filled in (resolve.ts) and before the cross-field rules (rules/). Unknown keys are
 * refused everywhere but in the free property maps.
 */
import "./shared/settings/notCompiled.ts";
import * as z from "zod";
import { PASSWORD_ROTATIONS } from "../kafka/access/platformLogins.ts";
import { PHASES } from "../kafka/coordination.ts";
import { QUORUM_KINDS } from "../kafka/quorum.ts";
import { backup } from "./backup/settings.ts";
import { benchmark } from "./benchmark/settings.ts";
import { controllers, kafka, listeners, zookeeper } from "./brokers/settings.ts";
import { certificates } from "./certificates/settings.ts";
import { connect } from "./connect/settings.ts";
import { mirrorMaker } from "./mirrorMaker/settings.ts";
import { alerts } from "./monitoring/alerts/settings.ts";
import { monitoring } from "./monitoring/settings.ts";
import { schemaRegistry } from "./schemaRegistry/settings.ts";
import { sharedByNodes } from "./shared/settings/sharedByNodes.ts";
import { className, cpu, existingSecret, image, labels, port, quantity, resources } from "./shared/settings/values.ts";
import { teams } from "./teams/settings.ts";
import { clients, topics } from "./topics/settings.ts";
import { ksqldb, ui } from "./ui/settings.ts";
import { users } from "./users/settings.ts";
import { tokens } from "./users/tokenSettings.ts";

const toggle = z.boolean().meta({ description: "Deploys the component" });

const containerSize = z.strictObject({ cpu, memory: quantity }).partial();

const namespace = z.strictObject({
  name: z.string().meta({ description: "Namespace of the platform; a DNS label" }),
  create: z.boolean().meta({
    description:
      "false uses an existing namespace and never deletes it; one that the stack creates is deleted with the stack, with all records",
  }),
  clusterDomain: z
    .string()
    .regex(/^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/, {
      error: 'expected a DNS domain such as "cluster.local", without a dot at its end',
    })
    .meta({ description: "DNS domain of the Kubernetes cluster" }),
  istioInjection: z.boolean().meta({ description: "Label istio-injection=enabled on the namespace" }),
  podSecurity: z
    .enum(["restricted", "baseline", "privileged"])
    .meta({ description: "Pod Security Standard that the namespace enforces" }),
  quota: z
    .strictObject({ cpu, memory: quantity, storage: quantity })
    .nullable()
    .meta({ description: "ResourceQuota over all pods and claims of the namespace; null for none" }),
  limitRange: z
    .strictObject({
      default: containerSize.meta({ description: "Limits of containers without any" }),
      defaultRequest: containerSize.meta({ description: "Requests of containers without any" }),
      max: containerSize.meta({ description: "Most that a container may have" }),
    })
    .partial()
    .nullable()
    .meta({ description: "LimitRange for the namespace's containers; null for none" }),
  imagePullSecrets: z.array(existingSecret).meta({
    description:
      "Secrets in the namespace, of type kubernetes.io/dockerconfigjson, by which its pods pull images; for them a new stack's namespace is made beforehand, with namespace.create=false",
  }),
});

const names = z.strictObject({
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
  volumesJob: z.string().meta({ description: "Job that expands volumes, with its ServiceAccount; a hash is appended" }),
  client: z.string().meta({ description: "ConfigMap and Secret that each client namespace gets" }),
  aliases: z.array(z.string()).meta({ description: "Further names of the client Service" }),
});

const zoneName = z
  .string()
  .regex(/^[A-Za-z0-9._-]+$/, { error: 'expected the name of a zone such as "eu-central-1a"' });

const component = <T extends z.ZodRawShape>(extra: T) => z.strictObject({ enabled: toggle, ...extra });

const scheduling = z.strictObject({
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
  priorityClass: className.nullable().meta({ description: "PriorityClass of brokers and controllers; null for none" }),
});

const securityMode = z.enum(["plaintext", "scram", "scram-tls"]);

const externalAccess = component({
  type: z
    .enum(["loadBalancer", "nodePort"])
    .meta({ description: "Type of the Services: one for bootstrap and one for each broker" }),
  port: port.meta({ description: "Port of the listener in each pod, and of load balancers; default 9094" }),
  advertisedPort: port.nullable().meta({
    description: "Port of load balancers, such as 443, where it is not that of the listener; null for the same",
  }),
  hostTemplate: z.string().nullable().meta({
    description:
      "Host that each broker advertises, with {id} for its id, e.g. kafka-{id}.example.com; null for its address in addresses.brokers",
  }),
  bootstrapHost: z
    .string()
    .nullable()
    .meta({ description: "Host of the bootstrap Service, for annotations; null for none" }),
  annotations: z
    .record(z.string(), z.string())
    .meta({ description: "Annotations of each Service; {host} is its host, e.g. for external-dns" }),
  sourceRanges: z.array(z.string()).meta({ description: "Allowed client networks, as CIDR; empty for all" }),
  addresses: z.strictObject({
    bootstrap: z.string().nullable().meta({ description: "Address of the bootstrap load balancer; null for any" }),
    brokers: z
      .array(z.string())
      .meta({ description: "Addresses of the brokers' load balancers, by ordinal; empty for any" }),
  }),
  nodePorts: z.strictObject({
    bootstrap: z.int().nullable().meta({ description: "Port of the nodes for the bootstrap Service; null for any" }),
    first: z.int().nullable().meta({ description: "Port of the nodes for broker 0; the others count from it" }),
  }),
  trafficPolicy: z
    .enum(["Cluster", "Local"])
    .meta({ description: "Local keeps the client's address, where balancers ask nodes whether they have the pod" }),
});

const coordination = z.strictObject({
  mode: z
    .enum(["kraft", "zookeeper"])
    .meta({ description: "Where cluster metadata lives; ZooKeeper ends with Kafka 3.9" }),
  // Nothing leads back from the last phase; of the others the preflight asks the brokers how far they are.
  phase: sharedByNodes(
    z
      .enum(PHASES)
      .optional()
      .meta({ description: "Phase of the migration from ZooKeeper to KRaft; default zookeeper, the start" }),
    { only: '"kraft"' },
  ),
  quorum: z.enum(QUORUM_KINDS).nullable().meta({
    description:
      "dynamic: the number of voters can change, and a voter that lost its volume is replaced (Kafka 4.1 and newer); null keeps what a running stack has, and is dynamic for a new one; `npm run render` can't tell, and makes a static one",
  }),
  clusterId: z
    .string()
    .regex(/^[\w-]{22}$/, { error: "expected 22 letters, digits, - and _, as meta.properties has them" })
    .optional()
    .meta({
      description: "Id of the cluster whose volumes the namespace has; default the one of before, or a new one",
    }),
  emptyVoters: z
    .array(z.string())
    .meta({ description: "Voters that have lost their volume and may start again with an empty one" }),
});

export const SettingsSchema = z.strictObject({
  preset: z
    .enum(["none", "selfmonitor", "voicecore", "llm-analytics-hub", "amazon-api"])
    .meta({ description: "System to start from" }),
  environment: z.enum(["dev", "staging", "prod"]).meta({ description: "Size of the system" }),
  profile: z
    .enum(["development", "production"])
    .meta({ description: "production turns warnings of the safety rules into errors" }),
  labels: labels.meta({ description: "Additional labels of every object" }),
  kubernetes: z.strictObject({
    context: z.string().nullable().meta({ description: "kubeconfig context; null uses the current one" }),
    kubeconfig: z.string().nullable().meta({ description: "Path of the kubeconfig; null uses $KUBECONFIG" }),
  }),
  namespace,
  coordination,
  kafka,
  listeners: sharedByNodes(listeners),
  controllers,
  zookeeper,
  topics,
  names,
  security: z.strictObject({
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
  certificates,
  users,
  teams,
  externalAccess,
  rackAwareness: component({
    zones: z.array(zoneName).meta({
      description:
        "Zones of the brokers by ordinal, in turn, for a cluster that lets no program read nodes; empty reads each node's",
    }),
  }),
  schemaRegistry: component(schemaRegistry),
  connect: component(connect),
  ksqldb: component(ksqldb),
  ui: component(ui),
  monitoring: component({ ...monitoring, ...alerts }),
  mirrorMaker: component(mirrorMaker),
  backup: component(backup),
  benchmark,
  clients,
  scheduling,
  agent: z.strictObject({
    image: image.meta({
      description: "Node.js image of the Jobs and of the sidecar in every Kafka pod; a change restarts these",
    }),
    resources: resources.meta({ description: "Of each Job" }),
    sidecarResources: resources.meta({ description: "Of the sidecar in every Kafka pod" }),
  }),
  verify: z.strictObject({ enabled: z.boolean().meta({ description: "Run the verification Job after each change" }) }),
  deletionProtection: z.boolean().meta({ description: "Pulumi refuses to delete what holds data" }),
  allowUnsafe: z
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
});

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
