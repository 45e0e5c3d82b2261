/**
 * Describes the objects that earlier deployments created, as far as a plan needs them. The applied settings do not
 * replace this, because another release may have built different objects from the same settings.
 */
import type { V1NetworkPolicyIngressRule, V1PolicyRule } from "@kubernetes/client-node";
import { ANONYMOUS_LISTENER_LABEL } from "../../components/networkPolicies/objects.ts";
import { getAtPath, isJsonObject } from "../../components/shared/settings/path.ts";
import type { StateResources } from "./engineCalls.ts";

/** Each map is keyed by {@link objectKey}. */
export interface DeployedObjects {
  /** The DNS names and IP addresses of each Certificate. */
  readonly certificateNames: ReadonlyMap<string, readonly string[]>;
  readonly serviceAnnotations: ReadonlyMap<string, Readonly<Record<string, unknown>>>;
  readonly roleRules: ReadonlyMap<string, readonly V1PolicyRule[]>;
  readonly updateStrategies?: ReadonlyMap<string, unknown>;
  /** The ports that each NetworkPolicy opens, and whether they belong to a listener without authentication. */
  readonly policyPorts?: ReadonlyMap<string, { readonly ports: readonly number[]; readonly isAnonymous: boolean }>;
}

export const objectKey = (namespace: string, name: string): string => `${namespace}/${name}`;

const stringsIn = (value: unknown): string[] =>
  Array.isArray(value) ? value.filter((item) => typeof item === "string") : [];

/**
 * @param urnStart the part of the resources' URNs that comes before their own types
 * @param namePrefix the text with which the names of the platform's resources start
 */
export function extractDeployedObjects(
  resources: StateResources,
  urnStart: string,
  namePrefix: string,
): DeployedObjects {
  const ofType = (type: string) =>
    Object.entries(resources)
      .filter(([urn]) => urn.startsWith(`${urnStart}kafka:index:`) && urn.includes(`${type}::${namePrefix}`))
      .map(([, { outputs = {} }]) => {
        const read = (path: string): unknown => getAtPath(outputs, path.split("."));
        return { key: objectKey(String(read("metadata.namespace")), String(read("metadata.name"))), read };
      });
  return {
    certificateNames: new Map(
      ofType("kubernetes:cert-manager.io/v1:Certificate").map(({ key, read }) => [
        key,
        [...stringsIn(read("spec.dnsNames")), ...stringsIn(read("spec.ipAddresses"))],
      ]),
    ),
    roleRules: new Map(
      ofType("kubernetes:rbac.authorization.k8s.io/v1:Role").map(({ key, read }) => {
        const rules = read("rules");
        return [key, Array.isArray(rules) ? (rules as V1PolicyRule[]) : []];
      }),
    ),
    updateStrategies: new Map(
      ofType("kubernetes:apps/v1:StatefulSet").map(({ key, read }) => [key, read("spec.updateStrategy.type")]),
    ),
    policyPorts: new Map(
      ofType("kubernetes:networking.k8s.io/v1:NetworkPolicy").map(({ key, read }) => {
        const [ingress, labels] = [read("spec.ingress"), read("metadata.labels")];
        const rules = Array.isArray(ingress) ? (ingress as V1NetworkPolicyIngressRule[]) : [];
        const ports = rules.flatMap((rule) => (rule.ports ?? []).map(({ port }) => Number(port)));
        return [key, { ports, isAnonymous: isJsonObject(labels) && ANONYMOUS_LISTENER_LABEL in labels }];
      }),
    ),
    serviceAnnotations: new Map(
      ofType("kubernetes:core/v1:Service").map(({ key, read }) => {
        const annotations = read("metadata.annotations");
        return [key, isJsonObject(annotations) ? annotations : {}];
      }),
    ),
  };
}
