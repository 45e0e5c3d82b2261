/** Stacks with additional listeners, for tests of settings and rules. */
import type { SettingsInput } from "../../../components/schema.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";

type AdditionalListeners = NonNullable<NonNullable<SettingsInput["listeners"]>["additional"]>;
export type ListenerInput = NonNullable<AdditionalListeners[string]>;

export const OFFICE_LISTENER = {
  type: "loadBalancer",
  port: 9095,
  hostTemplate: "b{id}.office.corp.test",
  bootstrapHost: "kafka.office.corp.test",
} as const;
export const APPS_LISTENER = { type: "internal", port: 9096 } as const;

/** Returns a stack that has no problem other than those of its listeners. */
export const stackWithListeners = (additional: AdditionalListeners, rest: SettingsInput = {}): SettingsInput => ({
  topics: { items: { orders: {} } },
  clients: { namespaces: { shop: {} } },
  users: { items: { app: { roles: [{ role: "consumer", topics: ["orders"] }] } } },
  listeners: { additional },
  ...rest,
  security: { mode: "scram-tls", ...rest.security },
});

export const withOffice = (keys: ListenerInput = {}, rest: SettingsInput = {}): SettingsInput =>
  stackWithListeners({ office: { ...OFFICE_LISTENER, ...keys } }, rest);

export const LEGACY_LISTENER: ListenerInput = {
  type: "internal",
  port: 9097,
  authentication: "none",
  tls: false,
  namespaces: ["meters"],
};

/**
 * Returns a stack with a listener without authentication, whose clients may write to `orders`.
 * @param keys a value of null omits that key of the listener
 */
export function withLegacy(keys: ListenerInput = {}, rest: SettingsInput = {}): SettingsInput {
  const legacy = Object.fromEntries(
    Object.entries({ ...LEGACY_LISTENER, ...keys }).filter(([, value]) => value !== null),
  );
  const anonymous = { roles: [{ role: "producer" as const, topics: ["orders"] }] };
  const stack = stackWithListeners({ legacy }, { security: { networkPolicies: true } });
  return deepMergeSettings(stack, deepMergeSettings({ users: { anonymous } }, rest));
}

export const withApps = (keys: ListenerInput = {}, rest: SettingsInput = {}): SettingsInput =>
  stackWithListeners({ apps: { ...APPS_LISTENER, ...keys } }, rest);
