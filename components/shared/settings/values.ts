/**
 * The scalar kinds that settings are made of. Each refusal names the rule that a person sees (`params.rule`) and says what
 * was expected; the pattern stays in the JSON Schema, so that an editor marks the same text.
 */
import "./notCompiled.ts";
import * as z from "zod";
import { LEAST_HEAP } from "../../../kafka/sizing.ts";
import { CPU, durationMs, HEAP, heapBytes, QUANTITY, quantityBytes, TIME } from "../../../kafka/values/units.ts";

/** Text that a pattern reads, refused under a rule of its own where it does not. */
function text(pattern: RegExp, rule: string, expected: string, fits: (value: string) => boolean = () => true) {
  const error = `expected ${expected}`;
  return z
    .string({ error })
    .refine((value) => pattern.test(value) && fits(value), { error, params: { rule } })
    .meta({ pattern: pattern.source });
}

/** Whoever leaves the unit out means another one than bytes. */
const isSize = (value: string): boolean => (quantityBytes(value) ?? 0) >= 2 ** 20;
const isSome = (value: string): boolean =>
  value === "unlimited" || (quantityBytes(value) ?? durationMs(value) ?? 0) > 0;

/** The same where a bare number is one too: YAML and --set read it as a number. */
const numberOrText = (...[pattern, rule, expected, fits]: Parameters<typeof text>) =>
  z
    .union([z.string(), z.number()], { error: `expected ${expected}` })
    .transform(String)
    .pipe(text(pattern, rule, expected, fits))
    .meta({ pattern: pattern.source });

/** Text such as `500Gi`; kept as written. */
export const quantity = numberOrText(
  QUANTITY,
  "size-unparsable",
  'a size such as "500Gi", "512Mi" or "10G"',
  isSize,
).meta({
  description: "A Kubernetes quantity in bytes, e.g. 500Gi",
});

/** Text such as `500m` or `2`. */
export const cpu = numberOrText(CPU, "size-unparsable", 'cores such as "2" or "500m"').meta({
  description: "CPU in cores or millicores, e.g. 2 or 500m",
});

/** Text such as `8g`; kept as written and given to -Xms and -Xmx alike. */
export const heap = text(
  HEAP,
  "size-unparsable",
  'a JVM heap size such as "4g" or "512m", 64m at least',
  (value) => (heapBytes(value) ?? 0) >= LEAST_HEAP,
).meta({
  description: "JVM heap, e.g. 4g or 512m",
});

const span = (expected: string, shortest: number) =>
  text(TIME, "duration-unparsable", expected, (value) => (durationMs(value) ?? 0) >= shortest)
    .transform((value) => durationMs(value) ?? Number.NaN)
    .meta({ description: "A duration, e.g. 7d, 12h, 300s" });

/** Text such as `7d` in, milliseconds out. */
export const duration = span('a duration such as "7d", "12h" or "300s"', 1);

/** The same for what a server needs to come up or to go: without that time it would be killed on its way. */
export const serverTime = span('a duration such as "300s", 30s at least', 30_000);

const orUnlimited = (pattern: RegExp) => new RegExp(`^(?:unlimited|${pattern.source.replace(/^\^|\$$/g, "")})$`);

/** A duration in, milliseconds out; `unlimited` becomes -1, as Kafka writes it. */
export const retention = text(
  orUnlimited(TIME),
  "duration-unparsable",
  'a duration such as "7d", or "unlimited"',
  isSome,
)
  .transform((value) => (value === "unlimited" ? -1 : (durationMs(value) ?? Number.NaN)))
  .meta({ description: "How long records are kept, e.g. 7d, or unlimited" });

/** A size in, kept as text; `unlimited` stands for Kafka's -1. */
export const retentionBytes = numberOrText(
  orUnlimited(QUANTITY),
  "size-unparsable",
  'a size per partition such as "10Gi", or "unlimited"',
  isSome,
).meta({ description: "How many bytes a partition keeps, e.g. 10Gi, or unlimited" });

/** Bytes a second, kept as text; `unlimited` for no limit. */
export const rate = numberOrText(
  orUnlimited(QUANTITY),
  "size-unparsable",
  'a size such as "50Mi", or "unlimited"',
  isSome,
).meta({
  description: "Bytes a second, e.g. 50Mi, or unlimited",
});

/** Kafka's largest long, with which it writes "no limit": a number in YAML is read as the next one that JavaScript has. */
const LARGEST = "9223372036854775807";
/** Without outer blanks, which Kafka leaves out too: a block scalar of YAML ends with a new line. */
const propertyText = (value: string | number | boolean): string =>
  value === Number(LARGEST) ? LARGEST : String(value).trim();

/** How a broker property or topic config may be written in YAML; it reaches Kafka as text. */
export const propertyMap = z.record(
  z.string(),
  z
    .union([z.string(), z.number(), z.boolean()], { error: "expected text, a number, true or false" })
    .transform(propertyText),
);

/** How many of something there are. */
export const count = z.int().min(1).max(1_000_000);

/**
 * An image as containerd reads it: a registry, a path in lower case, then a tag, a digest or both. Source: grammar of
 * github.com/distribution/reference. No text fits two ways, so that a long wrong one is refused at once.
 */
const HOST_LABEL = "[A-Za-z0-9]+(?:-+[A-Za-z0-9]+)*";
const REGISTRY = `(?:${HOST_LABEL}(?:\\.${HOST_LABEL})*|\\[[0-9A-Fa-f:]+\\])(?::\\d+)?`;
const FOLDER = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
const IMAGE = new RegExp(
  `^(?:${REGISTRY}/)?${FOLDER}(?:/${FOLDER})*(?::[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?(?:@sha256:[0-9a-f]{64})?$`,
);
export const image = text(IMAGE, "image-unparsable", 'an image such as "docker.io/apache/kafka:4.3.1"').meta({
  description: "Image reference, with a tag or digest",
});

/** What Kubernetes takes for the name of most objects, up to 253 characters: a DNS subdomain (RFC 1123). */
export const SUBDOMAIN = /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*$/;

/** Name of a StorageClass or PriorityClass; empty text is how Kubernetes writes that there is none. */
export const className = z
  .string()
  .max(253)
  .regex(new RegExp(`^$|${SUBDOMAIN.source}`), { error: 'expected the name of a class such as "fast-ssd"' });

/** Name of a Secret that is there already. */
export const existingSecret = z
  .string()
  .max(253)
  .regex(SUBDOMAIN, { error: 'expected the name of a Secret such as "registry-login"' });

/** Further names of a Service: DNS labels that begin with a letter (RFC 1035). */
export const serviceNames = z.array(
  z.string().regex(/^[a-z](?:[-a-z0-9]{0,61}[a-z0-9])?$/, {
    error: 'expected the name of a Service such as "kafka-ui-service"',
  }),
);

/** Names of namespaces. */
export const namespaces = z.array(
  z.string().regex(/^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/, { error: 'expected a namespace such as "ingress-nginx"' }),
);

export const labels = z.record(z.string(), z.string());

/** A TCP port that a process without privileges may open. */
export const port = z.int().min(1024).max(65_535);

/** Requests and limits of one container. A CPU limit is left out on purpose where none is stated: throttling breaks ISR timing. */
export const resources = z.strictObject({
  requests: z.strictObject({ cpu, memory: quantity }),
  limits: z.strictObject({ cpu: cpu.optional(), memory: quantity.optional() }),
});

/** Volumes of a broker, a controller or a ZooKeeper server. */
export const nodeStorage = z.strictObject({
  class: className.nullable().meta({ description: "StorageClass name; null uses the cluster's default class" }),
  data: quantity.meta({ description: "Size of the data volume, e.g. 500Gi; may grow, never shrink" }),
  logs: quantity.nullable().meta({ description: "Size of a second volume for logs; null for none" }),
});
