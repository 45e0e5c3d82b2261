/** Applies generated objects of the brokers without Pulumi, for tests of what Kubernetes does with them. */
import type { SettingsInput } from "../../../components/schema.ts";
import { filterByKind } from "../../../components/shared/objects.ts";
import { componentSpecsForSettings } from "../../../stacks/contents.ts";
import { loadTestSettings } from "../settings/load.ts";
import type { ImitatedCloud } from "./imitatedCloud.ts";

/**
 * Applies the brokers' StatefulSets and their PodDisruptionBudget.
 * @param setFields fields that replace those in the spec of each StatefulSet
 */
export async function applyBrokerObjects(
  { api }: ImitatedCloud,
  namespace: string,
  kafka: NonNullable<SettingsInput["kafka"]>,
  setFields: object = {},
): Promise<void> {
  const controllers = { mode: "dedicated", replicas: 3 } as const;
  const { settings } = loadTestSettings({ preset: "none", namespace: { name: namespace }, controllers, kafka });
  const brokers = componentSpecsForSettings(settings).find(({ id }) => id === "brokers")?.objects ?? [];
  for (const { name } of filterByKind(brokers, "ServiceAccount"))
    await api.apply({ apiVersion: "v1", kind: "ServiceAccount", metadata: { name, namespace } });
  for (const { name, body } of filterByKind(brokers, "StatefulSet")) {
    const spec: object = Object.assign({}, body.spec, setFields);
    await api.apply({ apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name, namespace }, spec });
  }
  for (const { name, body } of filterByKind(brokers, "PodDisruptionBudget"))
    await api.apply({ ...body, apiVersion: "policy/v1", kind: "PodDisruptionBudget", metadata: { name, namespace } });
}
