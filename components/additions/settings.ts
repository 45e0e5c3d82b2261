/**
 * The settings for additions to the platform's pods. Entries use the format of a pod spec, and checks/fields.ts
 * checks the fields that this schema omits.
 */
import * as z from "zod";
import { markRestartOnly } from "../shared/settings/restartOnly.ts";
import { defineSettingsSection, type SectionSettings } from "../shared/settings/section.ts";
import {
  classNameSchema,
  DNS_SUBDOMAIN_PATTERN,
  existingSecretNameSchema,
  imageSchema,
  labelsSchema,
  quantitySchema,
  resourcesSchema,
} from "../shared/settings/values.ts";

const name = z
  .string()
  .regex(/^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/, { error: 'expected a name such as "log-shipper": a-z, 0-9 and -' });

const fields = z.record(z.string(), z.unknown());

/** Kubernetes accepts only strings, but YAML reads `8080` and `true` as other types. */
const text = z
  .union([z.string(), z.number(), z.boolean()], { error: "expected text, a number, true or false" })
  .transform(String);

const variable = z
  .strictObject({
    name: z
      .string()
      .regex(/^[A-Za-z_][\w.-]*$/, { error: 'expected the name of a variable such as "TZ"' })
      .meta({ description: "Name of the environment variable" }),
    value: text.optional().meta({ description: "Value of the environment variable" }),
    valueFrom: fields
      .optional()
      .meta({ description: "Source of the value, for example a `secretKeyRef`. Use it instead of `value`" }),
  })
  .refine(({ value, valueFrom }) => (value === undefined) !== (valueFrom === undefined), {
    error: "expected either value or valueFrom",
  });

/** A source is required, because Kubernetes treats a volume without a source as an emptyDir. */
const volume = z
  .looseObject({
    name: name.meta({
      description:
        "Name of the volume. Add its source next to the name, for example `configMap`, `secret` or `emptyDir`",
    }),
  })
  .refine((entry) => Object.keys(entry).length === 2, {
    error: "expected a name and one source, such as configMap, secret or emptyDir",
  });

const mount = z.looseObject({
  name: name.meta({ description: "Name of a volume from `volumes`, or of one of the platform's volumes" }),
  mountPath: z
    .string()
    .regex(/^\/[^:]*$/, { error: 'expected an absolute path such as "/etc/krb5"' })
    .meta({ description: "Absolute path at which the volume is mounted in the container" }),
});

/** Manifests often leave out parts of `resources`, so the errors show what to write. */
const resources = z.strictObject(
  {
    requests: z.strictObject(resourcesSchema.shape.requests.shape, {
      error: "expected requests such as { cpu: 10m, memory: 128Mi }",
    }),
    limits: z.strictObject(resourcesSchema.shape.limits.shape, {
      error: "expected limits such as { memory: 128Mi }, or {} for none",
    }),
  },
  { error: "expected resources such as { requests: { cpu: 10m, memory: 128Mi }, limits: { memory: 128Mi } }" },
);

const container = z.looseObject({
  name: name.meta({ description: "Name of the container" }),
  image: imageSchema,
  resources: resources.meta({
    description:
      "CPU and memory of the container. You must specify both `requests` and `limits`, but `limits` may be `{}`",
  }),
  env: z.array(variable).optional().meta({ description: "Environment variables of the container" }),
  volumeMounts: z.array(mount).optional().meta({ description: "Volumes to mount in the container" }),
  ports: z
    .array(z.looseObject({ containerPort: z.int().min(1).max(65_535).meta({ description: "Port number" }) }))
    .optional()
    .meta({ description: "Ports on which the container listens" }),
  securityContext: fields.optional().meta({
    description:
      "Security context of the container. Each key that you set overrides the platform's default for that key",
  }),
});

const initContainer = container.extend({
  resources: resources.optional().meta({
    description:
      "CPU and memory of the init container. Default: the same as the main container, or 10m and 128Mi for a native sidecar",
  }),
});

const address = z.union([z.ipv4(), z.ipv6()], { error: 'expected an IP address such as "192.0.2.10"' });
const isDomain = (text: string): boolean => DNS_SUBDOMAIN_PATTERN.test(text) && text.length <= 253;
const DOMAIN_ERROR = { error: 'expected a name in lower case, such as "kdc.example.com"' };

/** The limits on lists are those of the API server. */
const podFields = z.strictObject({
  hostAliases: z
    .array(
      z.strictObject({
        ip: address.meta({ description: "IP address of the entry" }),
        hostnames: z
          .array(z.string().refine(isDomain, DOMAIN_ERROR))
          .meta({ description: "Host names that resolve to this address" }),
      }),
    )
    .meta({ description: "Additional entries for `/etc/hosts` in the pods" }),
  dnsPolicy: z.enum(["ClusterFirst", "Default", "None"]).meta({
    description: "DNS policy of the pods. The name servers must still resolve the Services of the Kubernetes cluster",
  }),
  dnsConfig: z
    .strictObject({
      nameservers: z.array(address).max(3).meta({ description: "IP addresses of additional name servers" }),
      searches: z
        .array(z.string().refine((domain) => isDomain(domain.replace(/\.$/, "")), DOMAIN_ERROR))
        .max(32)
        .meta({ description: "Additional DNS search domains" }),
      options: z
        .array(
          z.strictObject({
            name: z.string().min(1).meta({ description: "Name of the option" }),
            value: text.optional().meta({ description: "Value of the option" }),
          }),
        )
        .meta({ description: "Options for the DNS resolver, for example `ndots`" }),
    })
    .partial()
    .meta({ description: "Additions to `/etc/resolv.conf` in the pods" }),
  runtimeClassName: classNameSchema.meta({ description: "Name of the RuntimeClass with which the pods run" }),
  schedulerName: classNameSchema.meta({ description: "Name of the Kubernetes scheduler that places the pods" }),
  shareProcessNamespace: z.boolean().meta({
    description: "Whether the containers of a pod can see each other's processes and files, including passwords",
  }),
  imagePullSecrets: z
    .array(z.strictObject({ name: existingSecretNameSchema.meta({ description: "Name of the Secret" }) }))
    .meta({ description: "Secrets for pulling the pods' images, in addition to `namespace.imagePullSecrets`" }),
  securityContext: fields.meta({
    description:
      "Fields to add to the pods' security context, for example `supplementalGroups`, `sysctls` or `seLinuxOptions`",
  }),
});

const appAdditions = z.strictObject({
  labels: labelsSchema.optional().meta({ description: "Labels to add to the pods" }),
  annotations: labelsSchema.optional().meta({ description: "Annotations to add to the pods" }),
  env: z.array(variable).optional().meta({
    description: "Environment variables to add to the main container, which is the first container of each pod",
  }),
  envFrom: z
    .array(fields)
    .optional()
    .meta({ description: "ConfigMaps and Secrets whose keys become environment variables of the main container" }),
  volumes: z.array(volume).optional().meta({ description: "Volumes to add to the pods, written as in a pod spec" }),
  volumeMounts: z.array(mount).optional().meta({ description: "Volumes to mount in the main container" }),
  containers: z.array(container).optional().meta({
    description:
      "Containers to add to the pods, written as in a pod spec. Jobs do not support them, so use a native sidecar in `initContainers` there",
  }),
  initContainers: z.array(initContainer).optional().meta({
    description:
      "Init containers that run after the platform's init containers. With `restartPolicy: Always`, an init container becomes a native sidecar",
  }),
  pluginFetcher: z
    .strictObject({
      env: z.array(variable).optional().meta({
        description: "Environment variables for the download, for example `HTTPS_PROXY` and `NODE_EXTRA_CA_CERTS`",
      }),
      volumeMounts: z
        .array(mount)
        .optional()
        .meta({ description: "Volumes to mount for the download, for example a volume with a CA certificate" }),
    })
    .optional()
    .meta({ description: "Additions to the init container that downloads plugin archives" }),
  ephemeralStorage: quantitySchema.optional().meta({
    description: "Ephemeral storage that the pods request in addition to the platform's request, for example `2Gi`",
  }),
  ...podFields.partial().shape,
});

/** The `app` labels of brokers, controllers and ZooKeeper servers. */
const NODE_APPS: readonly string[] = ["kafka", "kafka-controller", "zookeeper"];

export const additionsSettings = defineSettingsSection({
  key: "additions",
  description: "Additions to pods, selected by their app label",
  schema: markRestartOnly(
    z.record(z.string(), appAdditions).meta({
      description:
        "Additions to the platform's pods. Each key selects the pods whose `app` label has that value, for example `kafka`",
    }),
    { keys: (app) => NODE_APPS.includes(app) },
  ),
  defaults: {},
});

export type PodAdditionsByApp = SectionSettings<typeof additionsSettings>;
export type PodAdditions = PodAdditionsByApp[string];
export type AddedContainer = NonNullable<PodAdditions["containers"]>[number];
export type AddedInitContainer = NonNullable<PodAdditions["initContainers"]>[number];
