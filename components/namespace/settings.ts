/** Settings of the platform's namespace. */
import * as z from "zod";
import { defineSettingsSection } from "../shared/settings/section.ts";
import { cpuSchema, existingSecretNameSchema, quantitySchema } from "../shared/settings/values.ts";

const containerSize = z.strictObject({ cpu: cpuSchema, memory: quantitySchema }).partial();

export const namespaceSettings = defineSettingsSection({
  key: "namespace",
  description: "Namespace of the platform",
  schema: z.strictObject({
    name: z.string().meta({ description: "Namespace of the platform; a DNS label" }),
    create: z.boolean().meta({
      description:
        "If true, the stack creates the namespace, and deletes it with all records when it is destroyed. If false, the stack uses an existing namespace and never deletes it",
    }),
    clusterDomain: z
      .string()
      .regex(/^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/, {
        error: 'expected a DNS domain such as "cluster.local", without a dot at its end',
      })
      .meta({ description: "DNS domain of the Kubernetes cluster" }),
    istioInjection: z.boolean().meta({ description: "Adds the label istio-injection=enabled to the namespace" }),
    podSecurity: z
      .enum(["restricted", "baseline", "privileged"])
      .meta({ description: "Pod Security Standard that the namespace enforces" }),
    podUser: z.literal([1000, "assigned"]).nullable().meta({
      description:
        "User id of all pods; assigned lets OpenShift choose it. If null, a running stack keeps its value, and a new stack gets assigned on OpenShift and 1000 elsewhere",
    }),
    quota: z
      .strictObject({ cpu: cpuSchema, memory: quantitySchema, storage: quantitySchema })
      .nullable()
      .meta({ description: "ResourceQuota over all pods and claims of the namespace; null for none" }),
    limitRange: z
      .strictObject({
        default: containerSize.meta({ description: "Default limits for containers that specify none" }),
        defaultRequest: containerSize.meta({ description: "Default requests for containers that specify none" }),
        max: containerSize.meta({ description: "Maximum resources of a container" }),
      })
      .partial()
      .nullable()
      .meta({ description: "LimitRange for the namespace's containers; null for none" }),
    imagePullSecrets: z.array(existingSecretNameSchema).meta({
      description:
        "Secrets of type kubernetes.io/dockerconfigjson that pods use to pull images. For a new stack, create the namespace and the Secrets first, and set namespace.create=false",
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
