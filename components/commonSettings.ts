/** The sections of a stack file that concern several components: names, scheduling and security. */

import * as z from "zod";
import { PASSWORD_ROTATION_STEPS } from "../kafka/access/platformLogins.ts";
import { listenersSchema } from "./brokers/listenerSettings.ts";
import { cipherSuitesSchema, tlsVersionsSchema } from "./shared/settings/listenerOptions.ts";
import { markRestartOnly } from "./shared/settings/restartOnly.ts";
import { defineSettingsSection } from "./shared/settings/section.ts";
import { markSharedByNodes } from "./shared/settings/sharedByNodes.ts";
import { classNameSchema, labelsSchema, tolerationsSchema } from "./shared/settings/values.ts";
import { tokenAuthSchema } from "./users/tokenSettings.ts";

export const namesSettings = defineSettingsSection({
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

export const schedulingSettings = defineSettingsSection({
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

export const securitySettings = defineSettingsSection({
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
