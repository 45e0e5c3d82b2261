/** The `connect` settings: the workers, their plugins and the connectors that they run. */

import * as z from "zod";
import { aclSchema, prefixListSchema } from "../shared/settings/access.ts";
import { defineSettingsSection, type SectionSettings, schemaWithEnabledFlag } from "../shared/settings/section.ts";
import {
  countSchema,
  DNS_SUBDOMAIN_PATTERN,
  existingSecretNameSchema,
  imageSchema,
  propertyMapSchema,
} from "../shared/settings/values.ts";
import { CONNECTOR_STATES } from "./config/connector.ts";
import { workerSettingsShape } from "./config/workerSchema.ts";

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
  image: imageSchema.optional().meta({
    description:
      "Container image that contains the plugin. The workers copy all plugins from this image when they start",
  }),
  folder: z
    .string()
    .regex(/^\/[^\s:]*$/, { error: 'expected a folder such as "/plugins"' })
    .optional()
    .meta({ description: "Folder in the image that contains one subfolder for each plugin. Default: `/plugins`" }),
  archives: z
    .array(
      z.strictObject({
        url: z
          .string()
          .regex(/^https?:\/\/\S+\.(?:jar|zip|tar\.gz|tgz)$/, {
            error: "expected a URL that ends in .jar, .zip, .tar.gz or .tgz",
          })
          .meta({ description: "URL from which each new pod downloads the file. It must not require authentication" }),
        sha256: z
          .string()
          .regex(/^[0-9a-f]{64}$/, { error: "expected 64 hexadecimal digits, as sha256sum prints them" })
          .meta({ description: "SHA-256 checksum of the file. A download with a different checksum is rejected" }),
      }),
    )
    .optional()
    .meta({ description: "Files to download, as an alternative to `image`" }),
  converter: className.optional().meta({
    description:
      "Java class of a converter in this plugin that works with Schema Registry. If the registry is enabled, connectors use this converter by default",
  }),
});

const connector = z.strictObject({
  class: className.meta({ description: "Java class of the connector (`connector.class`)" }),
  plugin: z.string().optional().meta({
    description:
      "Name of the entry in `connect.plugins` that contains the class. The connector is not created until that plugin is available. Default: any plugin",
  }),
  topics: z.array(z.string()).optional().meta({ description: "Topics that a sink connector reads" }),
  writes: z.array(z.string()).optional().meta({ description: "Topics that a source connector writes to" }),
  prefixes: prefixListSchema(
    "A sink also reads, and a source may also write to, all topics whose names start with one of these prefixes",
  ),
  // All connectors have one Kafka user, so an ACL that denies something would affect the others.
  acls: z
    .array(aclSchema.omit({ permission: true, host: true }))
    .optional()
    .meta({
      description:
        "Additional Kafka ACLs for the workers' user, for topics, groups or transactions that the plugin uses itself",
    }),
  config: propertyMapSchema.optional().meta({
    description:
      "Kafka Connect properties of the connector. To insert a value from an entry in `secrets`, write `${<entry>:<key>}`, for example `${database:password}`",
  }),
  secrets: z.record(shortName("database"), existingSecretNameSchema).optional().meta({
    description:
      "Names of Secrets in the platform's namespace that the connector needs, keyed by the short name that `config` uses for them",
  }),
  state: z.enum(CONNECTOR_STATES).optional().meta({
    description:
      "State of the connector. `stopped` ends its tasks, so that its offsets can be reset. `absent` deletes the connector but keeps its offsets, so a new connector with the same name resumes from them. Default: `running`",
  }),
  autoRestart: z.boolean().optional().meta({
    description:
      "Set it to false to exclude this connector from `connect.autoRestart`. Changing it does not restart the connector",
  }),
});

export const connectSettings = defineSettingsSection({
  key: "connect",
  description: "Kafka Connect",
  schema: schemaWithEnabledFlag({
    enabled: z.boolean().meta({
      description:
        "Whether to deploy Kafka Connect, which runs connectors that copy data between Kafka and other systems",
    }),
    replicas: countSchema.meta({ description: "Number of Kafka Connect workers" }),
    ...workerSettingsShape("kafka-connect-rest-login"),
    aliases: z
      .array(z.string().max(63).regex(DNS_SUBDOMAIN_PATTERN, { error: "expected the name of a Service" }))
      .meta({ description: "Additional Service names under which the REST API of `kafka-connect` is reachable" }),
    accountAnnotations: z.record(z.string(), z.string()).meta({
      description:
        "Annotations for the workers' ServiceAccount, for example `eks.amazonaws.com/role-arn` for access to S3",
    }),
    config: propertyMapSchema.meta({ description: "Additional worker properties, with their names in Kafka Connect" }),
    plugins: z.record(shortName("debezium"), plugin).meta({
      description:
        "Plugins to install on the workers in addition to Kafka's built-in plugins, keyed by a name that you choose",
    }),
    connectors: z
      .record(connectorName("orders-to-s3"), connector)
      .meta({ description: "Connectors to run, keyed by name" }),
  }),
  // The sizes come from the voicecore preset, which is the only preset that specifies any.
  defaults: {
    enabled: false,
    replicas: 2,
    heap: "2g", // our choice: half the memory, as file sinks buffer their data outside the heap
    jvmOptions: [],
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
