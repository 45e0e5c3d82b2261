/** Generates stack files in which each value is plausible, so that conflicts are found by rules and not by types. */

import * as fc from "fast-check";
import { type JsonObject, listLeafValues, withValueAtPath } from "../../../components/shared/settings/path.ts";
import { buildSettingsLayers } from "../../../stacks/settings/layers.ts";
import { mergeSettingsLayers } from "../../../stacks/settings/merge.ts";
import { CA_CERTIFICATE } from "../security/caCertificate.ts";
import { APPS_LISTENER, OFFICE_LISTENER } from "./additionalListeners.ts";
import { COMPANY_CA_LISTENER, PLATFORM_CA_LISTENER } from "./clientCaStacks.ts";

const PRESETS = ["none", "selfmonitor", "voicecore", "llm-analytics-hub", "amazon-api"] as const;
const ENVIRONMENTS = ["dev", "staging", "prod"] as const;
const MODES = ["kraft", "zookeeper"] as const;

/** Returns plausible values of the same kind as `value`. */
function alike(value: unknown): unknown[] {
  if (typeof value === "boolean") return [true, false];
  if (typeof value === "number") return [1, 2, 3, 5, value * 2, Math.ceil(value / 2)];
  if (typeof value !== "string") return [];
  if (/^\d+Gi$/.test(value)) return ["1Gi", "4Gi", "20Gi", "500Gi"];
  if (/^\d+[mg]$/.test(value)) return ["256m", "1g", "4g"];
  if (/^\d+[dhs]$/.test(value)) return ["300s", "12h", "90d", "365d"];
  return [];
}

const OTHERS: Readonly<Record<string, readonly unknown[]>> = {
  "security.mode": ["plaintext", "scram", "scram-tls"],
  "controllers.mode": ["combined", "dedicated"],
  "coordination.phase": ["migration", "controllers", "brokers", "kraft"],
  "kafka.version": ["3.9.2", "4.0.0", "4.3.2"],
  "kafka.image": ["docker.io/apache/kafka:4.3.1", "docker.io/apache/kafka:3.9.2"],
  "kafka.distribution": ["apache", "confluent"],
  "kafka.replicationFactor": [1, 2, 3, 4],
  "kafka.minInSyncReplicas": [1, 2, 3],
  "externalAccess.enabled": [true],
  "listeners.additional.apps": [APPS_LISTENER, { ...APPS_LISTENER, namespaces: ["shop"] }],
  "listeners.additional.certs": [PLATFORM_CA_LISTENER, COMPANY_CA_LISTENER],
  "certificates.clients": [
    { companyCas: { company: CA_CERTIFICATE } },
    { companyCas: { company: "ca.crt" } },
    { duration: "30d" },
    { authority: { rotation: "sign" } },
  ],
  "users.items.billing": [
    { certificate: true, password: false },
    { certificateSubjects: { company: ["CN=billing,O=Example", "CN=billing, O=Example"] } },
  ],
  "listeners.additional.office": [
    OFFICE_LISTENER,
    { ...OFFICE_LISTENER, hostTemplate: "kafka-{id}.example.com", sourceRanges: ["203.0.113.7"] },
    { ...OFFICE_LISTENER, certificate: { secret: "corp-tls", issuer: { name: "company", kind: "ClusterIssuer" } } },
  ],
  ...Object.fromEntries(
    ["default", "defaultRequest", "max"].flatMap((part) => [
      [`namespace.limitRange.${part}.memory`, ["64Mi", "1Gi", "2147483648", "8Gi", "16G"]],
      [`namespace.limitRange.${part}.cpu`, ["100m", "1", "4"]],
    ]),
  ),
  "namespace.quota": [{ cpu: "1", memory: "4294967296", storage: "10Gi" }],
  "kafka.heap": ["64m", "320m", "8g", "40G"],
  "kafka.resources.limits.memory": ["512Mi", "2147483648", "3G"],
  "kafka.storage.data": ["1073741824", "100Gi"],
  allowUnsafe: [
    [{ rule: "volume-shrunk", reason: "moved" }],
    [
      { rule: "unbounded-topic", reason: "few records" },
      { rule: "partitions-decreased", reason: "made anew", until: "2026-01-31" },
      { rule: "topic-keeps-less", reason: "less disk" },
    ],
  ],
  profile: ["development", "production"],
};

/** The candidate values for each path, including every value that a preset sets. */
const POOL = new Map<string, unknown[]>(
  Object.entries(OTHERS).map(([path, values]) => [JSON.stringify(path.split(".")), [...values]]),
);
for (const preset of PRESETS) {
  for (const environment of ENVIRONMENTS) {
    for (const [path, value] of listLeafValues(mergeSettingsLayers(buildSettingsLayers({ preset, environment })))) {
      if (["preset", "environment"].includes(String(path[0]))) continue;
      const key = JSON.stringify(path);
      POOL.set(key, [...new Set([...(POOL.get(key) ?? []), value, ...alike(value)])]);
    }
  }
}

const edit = fc
  .constantFrom(...POOL)
  .chain(([path, values]) => fc.tuple(fc.constant(JSON.parse(path) as string[]), fc.constantFrom(...values)));

export const plausibleSettings: fc.Arbitrary<JsonObject> = fc
  .tuple(
    fc.constantFrom(...PRESETS),
    fc.constantFrom(...ENVIRONMENTS),
    fc.constantFrom(...MODES),
    fc.array(edit, { minLength: 1, maxLength: 5 }),
  )
  .map(([preset, environment, mode, edits]) =>
    edits.reduce<JsonObject>((tree, [path, value]) => withValueAtPath(tree, path, value), {
      preset,
      environment,
      coordination: { mode },
    }),
  );
