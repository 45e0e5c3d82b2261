/**
 * Defines the Zod schemas for common setting values. Each error names the rule that the user sees (`params.rule`) and
 * says what was expected. The patterns also go into the JSON Schema, so that editors flag the same values.
 */
import "./disableZodJit.ts";
import * as z from "zod";
import { MIN_HEAP_BYTES } from "../../../kafka/sizing.ts";
import {
  CPU_QUANTITY_PATTERN,
  DURATION_PATTERN,
  HEAP_SIZE_PATTERN,
  parseDurationMs,
  parseHeapBytes,
  parseQuantityBytes,
  QUANTITY_PATTERN,
} from "../../../kafka/values/units.ts";

/** Returns a schema for strings that match a pattern. Other strings are reported under the given rule. */
function patternSchema(
  pattern: RegExp,
  rule: string,
  expected: string,
  isValid: (value: string) => boolean = () => true,
) {
  const error = `expected ${expected}`;
  return z
    .string({ error })
    .refine((value) => pattern.test(value) && isValid(value), { error, params: { rule } })
    .meta({ pattern: pattern.source });
}

/** Checks that a size is at least 1 MiB. A smaller size almost certainly means that the user forgot the unit. */
const isAtLeastOneMiB = (value: string): boolean => (parseQuantityBytes(value) ?? 0) >= 2 ** 20;
const isPositiveOrUnlimited = (value: string): boolean =>
  value === "unlimited" || (parseQuantityBytes(value) ?? parseDurationMs(value) ?? 0) > 0;

/** Like `patternSchema`, but also accepts a number, because YAML and --set parse a value without a unit as a number. */
const numberOrPatternSchema = (...[pattern, rule, expected, isValid]: Parameters<typeof patternSchema>) =>
  z
    .union([z.string(), z.number()], { error: `expected ${expected}` })
    .transform(String)
    .pipe(patternSchema(pattern, rule, expected, isValid))
    .meta({ pattern: pattern.source });

/** A size such as `500Gi`, which is kept as written. */
export const quantitySchema = numberOrPatternSchema(
  QUANTITY_PATTERN,
  "size-unparsable",
  'a size such as "500Gi", "512Mi" or "10G"',
  isAtLeastOneMiB,
).meta({
  description: "Size as a Kubernetes quantity, for example `512Mi` or `2Gi`",
});

/** A CPU quantity such as `500m` or `2`. */
export const cpuSchema = numberOrPatternSchema(
  CPU_QUANTITY_PATTERN,
  "size-unparsable",
  'cores such as "2" or "500m"',
).meta({
  description: "CPU in cores or millicores, for example `2` or `500m`",
});

/** A heap size such as `8g`, which is kept as written and used for both -Xms and -Xmx. */
export const heapSizeSchema = patternSchema(
  HEAP_SIZE_PATTERN,
  "size-unparsable",
  'a JVM heap size of at least 64m, such as "4g" or "512m"',
  (value) => (parseHeapBytes(value) ?? 0) >= MIN_HEAP_BYTES,
).meta({
  description: "Size of the JVM heap, for example `4g` or `512m`",
});

const minimumDurationSchema = (expected: string, minimumMs: number) =>
  patternSchema(
    DURATION_PATTERN,
    "duration-unparsable",
    expected,
    (value) => (parseDurationMs(value) ?? 0) >= minimumMs,
  )
    .transform((value) => parseDurationMs(value) ?? Number.NaN)
    .meta({ description: "Duration, for example `7d`, `12h` or `300s`" });

/** A duration such as `7d`, which is converted to milliseconds. */
export const durationSchema = minimumDurationSchema('a duration such as "7d", "12h" or "300s"', 1);

/**
 * The time that a server gets to start or stop. It must be at least 30 seconds, or the server would be killed before it
 * finishes.
 */
export const serverTimeoutSchema = minimumDurationSchema('a duration of at least 30s, such as "300s"', 30_000);

const orUnlimited = (pattern: RegExp) => new RegExp(`^(?:unlimited|${pattern.source.replace(/^\^|\$$/g, "")})$`);

/** A duration that is converted to milliseconds. `unlimited` becomes -1, as in Kafka. */
export const retentionSchema = patternSchema(
  orUnlimited(DURATION_PATTERN),
  "duration-unparsable",
  'a duration such as "7d", or "unlimited"',
  isPositiveOrUnlimited,
)
  .transform((value) => (value === "unlimited" ? -1 : (parseDurationMs(value) ?? Number.NaN)))
  .meta({ description: "How long records are kept, for example `7d` or `unlimited`" });

/** A size that is kept as text. `unlimited` stands for Kafka's -1. */
export const retentionBytesSchema = numberOrPatternSchema(
  orUnlimited(QUANTITY_PATTERN),
  "size-unparsable",
  'a size per partition such as "10Gi", or "unlimited"',
  isPositiveOrUnlimited,
).meta({ description: "Size limit of each partition, for example `10Gi` or `unlimited`" });

/** A rate in bytes per second, which is kept as text, or `unlimited`. */
export const byteRateSchema = numberOrPatternSchema(
  orUnlimited(QUANTITY_PATTERN),
  "size-unparsable",
  'a size such as "50Mi", or "unlimited"',
  isPositiveOrUnlimited,
).meta({
  description: "Bytes per second, for example `50Mi` or `unlimited`",
});

/**
 * Java's largest long, which Kafka uses for "no limit". JavaScript rounds this number when it parses the YAML, so
 * `propertyText` restores the exact digits.
 */
const JAVA_LONG_MAX = "9223372036854775807";
/**
 * Converts a property value to text and trims it, as Kafka does. Trimming removes the newline at the end of a YAML
 * block scalar.
 */
const propertyText = (value: string | number | boolean): string =>
  value === Number(JAVA_LONG_MAX) ? JAVA_LONG_MAX : String(value).trim();

/** Broker properties or topic configs. Values may be strings, numbers or booleans in YAML, and reach Kafka as text. */
export const propertyMapSchema = z.record(
  z.string(),
  z
    .union([z.string(), z.number(), z.boolean()], { error: "expected text, a number, true or false" })
    .transform(propertyText),
);

/** A positive count, up to one million. */
export const countSchema = z.int().min(1).max(1_000_000);
export const countOrZeroSchema = z.int().min(0).max(1_000_000);

/**
 * The patterns below match an image reference as containerd parses it: a registry, a lower-case path, and then a tag, a
 * digest or both. They follow the grammar of github.com/distribution/reference. They are unambiguous, so a long invalid
 * value is rejected quickly.
 */
const HOST_LABEL = "[A-Za-z0-9]+(?:-+[A-Za-z0-9]+)*";
const REGISTRY = `(?:${HOST_LABEL}(?:\\.${HOST_LABEL})*|\\[[0-9A-Fa-f:]+\\])(?::\\d+)?`;
const PATH_COMPONENT = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
const IMAGE = new RegExp(
  `^(?:${REGISTRY}/)?${PATH_COMPONENT}(?:/${PATH_COMPONENT})*(?::[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?(?:@sha256:[0-9a-f]{64})?$`,
);
export const imageRegistrySchema = patternSchema(
  // Without a dot or a port, containerd would read the host as the start of a path on Docker Hub.
  new RegExp(`^(?=localhost(?:/|$)|[^/]*[.:])${REGISTRY}(?:/${PATH_COMPONENT})*$`),
  "image-unparsable",
  'a host with an optional path, such as "registry.example.com/mirror", without a scheme or a slash at its end',
);
export const imageSchema = patternSchema(
  IMAGE,
  "image-unparsable",
  'an image such as "docker.io/apache/kafka:4.3.1"',
).meta({
  description: "Container image, with a tag or a digest",
});

/**
 * Matches a DNS subdomain (RFC 1123), which Kubernetes requires for most object names. Names may have up to 253
 * characters.
 */
export const DNS_SUBDOMAIN_PATTERN = /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*$/;

/** The name of a StorageClass or PriorityClass. Kubernetes uses the empty string for no class. */
export const classNameSchema = z
  .string()
  .max(253)
  .regex(new RegExp(`^$|${DNS_SUBDOMAIN_PATTERN.source}`), {
    error: 'expected the name of a class such as "fast-ssd"',
  });

/** The name of a Secret that already exists. */
export const existingSecretNameSchema = z
  .string()
  .max(253)
  .regex(DNS_SUBDOMAIN_PATTERN, { error: 'expected the name of a Secret such as "registry-login"' });

/** Additional names for a Service. Each must be a DNS label that starts with a letter (RFC 1035). */
export const serviceNamesSchema = z.array(
  z.string().regex(/^[a-z](?:[-a-z0-9]{0,61}[a-z0-9])?$/, {
    error: 'expected the name of a Service such as "kafka-ui-service"',
  }),
);

const KEY_NAME = /^[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;

/**
 * Whether a key is valid for a label, annotation or taint. It must be a name, optionally prefixed with a domain and a
 * slash.
 */
export function isQualifiedName(key: string): boolean {
  const [name = "", domain, ...rest] = key.split("/").toReversed();
  const isDomain = domain === undefined || (DNS_SUBDOMAIN_PATTERN.test(domain) && domain.length <= 253);
  return KEY_NAME.test(name) && isDomain && rest.length === 0;
}

/** A list of namespace names. */
export const namespaceNamesSchema = z.array(
  z.string().regex(/^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/, { error: 'expected a namespace such as "ingress-nginx"' }),
);

export const labelsSchema = z.record(z.string(), z.string());

export const zoneNameSchema = z
  .string()
  .regex(/^[A-Za-z0-9._-]+$/, { error: 'expected the name of a zone such as "eu-central-1a"' });

export const tolerationsSchema = z.array(
  z.strictObject({
    key: z.string().optional().meta({ description: "Key of the taint to tolerate" }),
    operator: z.enum(["Exists", "Equal"]).optional().meta({
      description:
        "Whether the taint must have the given `value` (`Equal`), or may have any value (`Exists`). Default: `Equal`",
    }),
    value: z.string().optional().meta({ description: "Value of the taint to tolerate" }),
    effect: z
      .enum(["NoSchedule", "PreferNoSchedule", "NoExecute"])
      .optional()
      .meta({ description: "Effect of the taint to tolerate. Default: all effects" }),
    tolerationSeconds: z.int().optional().meta({
      description:
        "How many seconds a pod may stay on a Kubernetes node after it gets a `NoExecute` taint. Default: no limit",
    }),
  }),
);

/** A TCP port that an unprivileged process can listen on. */
export const unprivilegedPortSchema = z.int().min(1024).max(65_535);

/**
 * The requests and limits of one container. There is deliberately no default CPU limit, because throttling disturbs ISR
 * timing.
 */
export const resourcesSchema = z.strictObject({
  requests: z.strictObject({ cpu: cpuSchema, memory: quantitySchema }),
  limits: z.strictObject({ cpu: cpuSchema.optional(), memory: quantitySchema.optional() }),
});

/** The volumes of a broker, a controller or a ZooKeeper server. */
export const nodeStorageSchema = z.strictObject({
  class: classNameSchema.nullable().meta({
    description:
      "StorageClass of the volumes. If null, new volumes use `kafka.storage.class`, or else the default class of the Kubernetes cluster",
  }),
  data: quantitySchema.meta({
    description: "Size of each pod's data volume, for example `500Gi`. You can increase it later, but not reduce it",
  }),
  logs: quantitySchema
    .nullable()
    .meta({ description: "Size of a second volume for log files. If null, the pods log only to the console" }),
});
