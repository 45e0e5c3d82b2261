/** A stack with everything in it, for the tests that change each setting of the schema in turn. */
import assert from "node:assert/strict";
import { describePodSets } from "../../../components/podTemplates.ts";
import type { ParsedSettings, SettingsInput } from "../../../components/schema.ts";
import type { WantedSettings } from "../../../stacks/maintenance/hold.ts";
import { buildSettingsLayers } from "../../../stacks/settings/layers.ts";
import { parseSettingsLayers } from "../../../stacks/settings/parse.ts";
import { resolveSettings } from "../../../stacks/settings/resolve.ts";
import { merge, TUESDAY_NIGHT } from "../maintenance/decisions.ts";
import { OFFICE_LISTENER } from "../settings/additionalListeners.ts";
import { ALL_COMPONENTS_ENABLED } from "../settings/allComponents.ts";
import { type SettingEdit, withEdit } from "./everySetting.ts";

const BASE = merge(ALL_COMPONENTS_ENABLED, TUESDAY_NIGHT, {
  kafka: { heap: "900m", config: { "queued.max.requests": "600" }, pools: { fast: { firstId: 10, replicas: 3 } } },
  additions: { kafka: { labels: { team: "shop" } } },
  users: { items: { partner: { roles: [{ role: "consumer", topics: ["orders"] }] } } },
});
export const HEAP = { kafka: { heap: "800m" } };
/** Provides the required keys of optional mappings, so that each of their settings can change alone. */
const OPTIONAL_MAPPINGS: SettingsInput = {
  namespace: { quota: { cpu: "64", memory: "256Gi", storage: "1Ti" } },
  kafka: { load: { messagesPerSecond: 100, recordBytes: 100 } },
  listeners: { additional: { office: OFFICE_LISTENER } },
  security: {
    alongside: {
      mode: "scram",
      listeners: { client: { port: 9292 }, replication: { port: 9291 }, controller: { port: 9293 } },
    },
    tokens: {
      client: { issuer: "kubernetes" },
      external: { issuer: "https://id.example.com", keys: "https://id.example.com/keys", audience: "kafka" },
    },
  },
  certificates: { issuer: { name: "company", kind: "ClusterIssuer" } },
  monitoring: { notify: { slack: { channel: "#kafka", secret: "slack" } } },
  benchmark: { target: { messagesPerSecond: 100, p99: "50ms" } },
};
export const FULL = merge(BASE, OPTIONAL_MAPPINGS);

/**
 * Skips the settings rules, which would refuse most single changes of a stack with everything in it, and take most of the time.
 * @returns undefined if the schema rejects the input, or if no pods can be built from it
 */
function loadWithoutRules(input: SettingsInput): WantedSettings | undefined {
  const { parsed, problems } = parseSettingsLayers(buildSettingsLayers(input));
  const resolveVariant: WantedSettings["resolveVariant"] = (edit) => resolveSettings(edit(parsed) as ParsedSettings);
  try {
    const settings = resolveSettings(parsed);
    describePodSets(settings);
    if (problems.some(({ severity }) => severity === "error")) return undefined;
    return { settings, warnings: [], checkVariant: () => [], resolveVariant };
  } catch {
    return undefined;
  }
}

export function applyEdit(stack: SettingsInput, { path, values }: SettingEdit): SettingsInput | undefined {
  const value = values.find((candidate) => loadWithoutRules(withEdit(stack, path, candidate)) !== undefined);
  return value === undefined ? undefined : withEdit(stack, path, value);
}

export const load = (input: SettingsInput): WantedSettings => loadWithoutRules(input) ?? assert.fail("invalid stack");
