/**
 * Tests which pod ports are open to which peers if network policies are enabled. Covers every stack, and unusual
 * combinations of namespaces and components.
 */
import assert from "node:assert/strict";
import { enabledComponentPods } from "../../../components/enabled.ts";
import { activeNetworkFlows, componentNetworkFlows } from "../../../components/networkPolicies/activeFlows.ts";
import { sharesNamespaceWithClients } from "../../../components/networkPolicies/policies.ts";
import type { Settings } from "../../../components/settings.ts";
import { POLICY_PROBE_LABEL } from "../../../components/shared/labels.ts";
import { listKubernetesObjects, type PlatformObject } from "../../../components/shared/objects.ts";
import { componentSpecsForSettings } from "../../../stacks/contents.ts";
import { ALL_COMPONENTS_STACK, ALL_STACKS } from "../../support/mocks/stacks.ts";
import {
  isConnectionAllowed,
  matchesSelector,
  type PolicyLabels,
  type PolicyManifest,
  type PolicyPod,
} from "../../support/security/networkPolicy.ts";

interface Template {
  readonly metadata: { readonly labels: PolicyLabels };
  readonly spec: { readonly containers: readonly { readonly ports?: readonly { readonly containerPort: number }[] }[] };
}

/** Returns variants with network policies, in a new or an existing namespace, and with or without Prometheus. */
const combinations = (settings: Settings): Settings[] =>
  [true, false].flatMap((create) =>
    ["monitoring", null].map((namespace) => ({
      ...settings,
      namespace: { ...settings.namespace, create },
      security: { ...settings.security, networkPolicies: true },
      monitoring: { ...settings.monitoring, prometheus: { ...settings.monitoring.prometheus, namespace } },
    })),
  );

const podsOf = (objects: readonly PlatformObject[]) =>
  listKubernetesObjects(objects).flatMap((object) => {
    const spec =
      "body" in object ? (object.body as { spec?: { template?: Template; jobTemplate?: unknown } }).spec : {};
    const job = spec?.jobTemplate as { spec: { template: Template } } | undefined;
    const template = spec?.template ?? job?.spec.template;
    return template ? [{ name: `${object.kind} ${object.name}`, template }] : [];
  });

describe("with network policies every pod of a stack", () => {
  for (const { title, settings } of [...ALL_STACKS, ALL_COMPONENTS_STACK])
    it(`is selected by a policy, and is reachable only through its declared flows: ${title}`, () => {
      for (const stack of combinations(settings())) {
        const own = stack.namespace.name;
        const where = `create=${stack.namespace.create}, Prometheus in ${stack.monitoring.prometheus.namespace}`;
        const objects = componentSpecsForSettings(stack);
        const policies = listKubernetesObjects(objects).flatMap((one): PolicyManifest[] =>
          one.kind === "NetworkPolicy"
            ? [
                {
                  metadata: { name: one.name, namespace: own },
                  spec: one.body.spec as unknown as PolicyManifest["spec"],
                },
              ]
            : [],
        );
        const pods = podsOf(objects);
        assert.ok(pods.length > 5);
        const pod = (labels: PolicyLabels, namespace = own): PolicyPod => ({
          namespace,
          labels,
          ip: "10.0.0.1",
          namespaceLabels: { "kubernetes.io/metadata.name": namespace },
        });
        const sources: Readonly<Record<string, PolicyPod>> = {
          ...Object.fromEntries(
            pods.map(({ template: { metadata } }) => [metadata.labels["app"] ?? "", pod(metadata.labels)] as const),
          ),
          neighbour: pod({ app: "shop" }),
          stranger: pod({ app: "kafka" }, "stranger"),
          prometheus: pod(stack.monitoring.prometheus.labels, "monitoring"),
        };
        const parts = enabledComponentPods(stack);
        const flows = [...activeNetworkFlows(stack), ...componentNetworkFlows(parts, stack)];
        // A component whose documentation restricts who may connect always has a policy for that, whatever the
        // settings.
        const fences = policies.filter(({ metadata: { name } }) => /-(?:http|rest)$/.test(name));
        const isPeer = (peer: string, source: string) =>
          peer === "outside" ||
          (peer === source && (peer !== "prometheus" || stack.monitoring.prometheus.namespace !== null)) ||
          (peer === "clients" && sharesNamespaceWithClients(stack) && sources[source]?.namespace === own);
        const isStated = (source: string, to: string, port: number) =>
          flows.some(
            (flow) =>
              flow.to === to &&
              flow.ports.includes(port) &&
              flow.from.some((peer) => isPeer(peer, source)) &&
              !(flow.exceptPolicyProbe && POLICY_PROBE_LABEL in (sources[source]?.labels ?? {})),
          );
        for (const { name, template } of pods) {
          const { labels } = template.metadata;
          const target = pod(labels);
          assert.ok(
            policies.some(({ spec }) => matchesSelector(spec.podSelector, labels)),
            `no policy selects ${name} (${where})`,
          );
          for (const port of template.spec.containers.flatMap(({ ports = [] }) =>
            ports.map((one) => one.containerPort),
          ))
            for (const [source, from] of Object.entries(sources)) {
              const isOfPart =
                fences.some((one) => matchesSelector(one.spec.podSelector, labels)) &&
                isConnectionAllowed(fences, from, target, port);
              assert.equal(
                isConnectionAllowed(policies, from, target, port),
                isOfPart || isStated(source, labels["app"] ?? "", port),
                `${source} to ${name}:${port} (${where})`,
              );
            }
        }
      }
    });
});
