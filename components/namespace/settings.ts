/** Settings of the platform's namespace. */
import * as z from "zod";
import { defineSettingsSection } from "../shared/settings/section.ts";
import { cpuSchema, existingSecretNameSchema, quantitySchema } from "../shared/settings/values.ts";

const containerSize = z
  .strictObject({
    cpu: cpuSchema,
    memory: quantitySchema.meta({ description: "Memory of a container, for example `512Mi` or `2Gi`" }),
  })
  .partial();

export const namespaceSettings = defineSettingsSection({
  key: "namespace",
  description: "Kubernetes namespace in which Kafka runs",
  schema: z.strictObject({
    name: z
      .string()
      .meta({ description: "Name of the Kubernetes namespace in which Kafka and the other components run" }),
    create: z.boolean().meta({
      description:
        "Whether the stack creates the namespace. If true, `destroy` deletes the namespace with all records. If false, the namespace must exist and is never deleted",
    }),
    clusterDomain: z
      .string()
      .regex(/^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/, {
        error: 'expected a DNS domain such as "cluster.local", without a dot at its end',
      })
      .meta({ description: "DNS domain of the Kubernetes cluster, which is the end of every Service's full name" }),
    istioInjection: z.boolean().meta({
      description:
        "Whether to add the label `istio-injection=enabled` to the namespace, so that Istio injects its proxies",
    }),
    podSecurity: z.enum(["restricted", "baseline", "privileged"]).meta({
      description:
        "Pod Security Standard that Kubernetes enforces in the namespace, if the stack creates the namespace",
    }),
    podUser: z.literal([1000, "assigned"]).nullable().meta({
      description:
        "User id that all pods run as. With `assigned`, OpenShift chooses the id. Default: `assigned` for a new stack on OpenShift, otherwise 1000. A running stack keeps its value",
    }),
    quota: z
      .strictObject({
        cpu: cpuSchema.meta({ description: "Total CPU that all pods may request, for example `50`" }),
        memory: quantitySchema.meta({ description: "Total memory that all pods may request, for example `200Gi`" }),
        storage: quantitySchema.meta({
          description: "Total storage that all PersistentVolumeClaims may request, for example `5Ti`",
        }),
      })
      .nullable()
      .meta({
        description:
          "Creates a ResourceQuota that limits the total requests in the namespace. If null, no quota is created",
      }),
    limitRange: z
      .strictObject({
        default: containerSize.meta({
          description: "Limits that Kubernetes gives to containers that specify no limits",
        }),
        defaultRequest: containerSize.meta({
          description: "Requests that Kubernetes gives to containers that specify no requests",
        }),
        max: containerSize.meta({ description: "Highest limits that a container may have" }),
      })
      .partial()
      .nullable()
      .meta({
        description:
          "Creates a LimitRange with default and maximum resources for the containers in the namespace. If null, no LimitRange is created",
      }),
    imagePullSecrets: z.array(existingSecretNameSchema).meta({
      description:
        "Names of existing `kubernetes.io/dockerconfigjson` Secrets for pulling images. For a new stack, first create the namespace and the Secrets, and set `namespace.create` to false",
    }),
  }),
  defaults: {
    name: "kafka",
    create: true,
    clusterDomain: "cluster.local", // Kubernetes' default
    istioInjection: false,
    podSecurity: "restricted",
    podUser: null,
    quota: null,
    limitRange: null,
    imagePullSecrets: [],
  },
});
