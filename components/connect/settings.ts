/** The `connect` settings: the workers, their plugins and the connectors that they run. */

import * as z from "zod";
import { defineSettingsSection, type SectionSettings, schemaWithEnabledFlag } from "../shared/settings/section.ts";
import {
  countSchema,
  DNS_SUBDOMAIN_PATTERN,
  existingSecretNameSchema,
  heapSizeSchema,
  imageSchema,
  propertyMapSchema,
  resourcesSchema,
} from "../shared/settings/values.ts";
import { CONNECTOR_STATES } from "./config/connector.ts";

const NAME_PATTERN = /^[a-zA-Z0-9](?:[-._a-zA-Z0-9]*[a-zA-Z0-9])?$/;
const connectorName = (example: string) =>
  z
    .string()
    .max(200)
    .regex(NAME_PATTERN, { error: `expected a name such as "${example}": a-z, A-Z, 0-9, - . and _` });
const shortName = (example: string) =>
  z
    .string()
    .max(40)
    .regex(/^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?$/, {
      error: `expected a short name such as "${example}": a-z, 0-9 and -`,
    });
const className = z.string().regex(/^[A-Za-z_$][\w$]*(?:\.[A-Za-z_$][\w$]*)*$/, { error: "expected a Java class" });

const plugin = z.strictObject({
  image: imageSchema
    .optional()
    .meta({ description: "Image that holds it, maybe beside others; workers copy all of them" }),
  folder: z
    .string()
    .regex(/^\/[^\s:]*$/, { error: 'expected a folder such as "/plugins"' })
    .optional()
    .meta({ description: "Folder of that image, with a folder for each plugin in it; default /plugins" }),
  archives: z
    .array(
      z.strictObject({
        url: z
          .string()
          .regex(/^https?:\/\/\S+\.(?:jar|zip|tar\.gz|tgz)$/, {
            error: "expected a URL that ends in .jar, .zip, .tar.gz or .tgz",
          })
          .meta({ description: "Where it is fetched from, without a login, for each new pod" }),
        sha256: z
          .string()
          .regex(/^[0-9a-f]{64}$/, { error: "expected 64 hex digits, as sha256sum writes them" })
          .meta({ description: "SHA-256 of the file; another one is refused" }),
      }),
    )
    .optional()
    .meta({ description: "Files that it is made of, in the place of an image" }),
  converter: className.optional().meta({
    description:
      "Class of a converter in it that knows the Schema Registry: connectors use it unless they name another, while there is a registry",
  }),
});

const connector = z.strictObject({
  class: className.meta({ description: "connector.class" }),
  plugin: z
    .string()
    .optional()
    .meta({ description: "Plugin of connect.plugins that has the class: the connector waits for it; default any" }),
  topics: z.array(z.string()).optional().meta({ description: "Topics that a sink reads" }),
  writes: z.array(z.string()).optional().meta({ description: "Topics that a source writes to" }),
  config: propertyMapSchema
    .optional()
    .meta({ description: "Its settings as Connect has them; ${database:password} is a key of one of its secrets" }),
  secrets: z
    .record(shortName("database"), existingSecretNameSchema)
    .optional()
    .meta({ description: "Secrets in the namespace, by the names that config refers to them by" }),
  state: z
    .enum(CONNECTOR_STATES)
    .optional()
    .meta({ description: "absent deletes it; under the same name it would go on where it was" }),
});

export const connectSettings = defineSettingsSection({
  key: "connect",
  description: "Kafka Connect",
  schema: schemaWithEnabledFlag({
    replicas: countSchema.meta({ description: "Workers" }),
    heap: heapSizeSchema.meta({ description: "JVM heap of each worker" }),
    resources: resourcesSchema,
    aliases: z
      .array(z.string().max(63).regex(DNS_SUBDOMAIN_PATTERN, { error: "expected the name of a Service" }))
      .meta({ description: "Further names of the Service kafka-connect" }),
    accountAnnotations: z.record(z.string(), z.string()).meta({
      description:
        "Annotations of the workers' ServiceAccount, for a cloud role, e.g. eks.amazonaws.com/role-arn for S3",
    }),
    config: propertyMapSchema.meta({ description: "Further properties of the workers" }),
    plugins: z
      .record(shortName("debezium"), plugin)
      .meta({ description: "Plugins of the workers, in addition to Kafka's own" }),
    connectors: z
      .record(connectorName("orders-to-s3"), connector)
      .meta({ description: "Connectors that the workers run, by name" }),
  }),
  // The sizes come from the voicecore preset, which is the only preset that specifies any.
  defaults: {
    enabled: false,
    replicas: 2,
    heap: "2g", // our choice: half the memory, as file sinks buffer their data outside the heap
    resources: { requests: { cpu: "2", memory: "4Gi" }, limits: { memory: "4Gi" } },
    aliases: [],
    accountAnnotations: {},
    config: {},
    plugins: {},
    connectors: {},
  },
});

export type ConnectSettings = SectionSettings<typeof connectSettings>;
export type DeclaredConnector = ConnectSettings["connectors"][string];
