/** Sends brokers' pods with additions to the API server as a dry run, to confirm the verdicts of `addition-not-admitted`. */
import assert from "node:assert/strict";
import { CoreV1Api, KubeConfig, type V1Namespace, type V1Pod } from "@kubernetes/client-node";
import type { PodTemplate } from "../../components/additions/podTemplate.ts";
import { describePodSets } from "../../components/podTemplates.ts";
import { DeferredValue } from "../../components/shared/deferred.ts";
import type { JsonObject } from "../../components/shared/settings/path.ts";
import { ensureEmbeddedCluster } from "../../local/index.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { ADDITIONS_BY_LEVEL, POD_SECURITY_LEVELS } from "../support/security/podSecurityCases.ts";
import { loadTestSettings } from "../support/settings/load.ts";

const namespaceOf = (level: string): string => `test-additions-${level}-${process.pid}`;

function brokerPod(kafka: JsonObject): V1Pod {
  const { settings } = loadTestSettings({ namespace: { podSecurity: "privileged" }, additions: { kafka } });
  // The settings are loaded as `privileged`, because the rules would refuse some of the additions under `restricted`.
  // The pod is then built for `restricted`.
  const namespace = { ...settings.namespace, podSecurity: "restricted" as const };
  const { metadata, spec } = describePodSets({ ...settings, namespace }).at(-1)?.template as PodTemplate;
  const volumes = [...(spec.volumes ?? []), { name: "data", emptyDir: {} }];
  const pod = { metadata: { ...metadata, name: "kafka-0" }, spec: { ...spec, volumes, serviceAccountName: "default" } };
  return JSON.parse(
    JSON.stringify(pod, (_, value: unknown) => (value instanceof DeferredValue ? "id" : value)),
  ) as V1Pod;
}

describe("additions in namespaces that enforce a Pod Security Standard", () => {
  let core: CoreV1Api;

  before(async () => {
    const kubeconfig = new KubeConfig();
    kubeconfig.loadFromFile((await ensureEmbeddedCluster()).kubeconfig);
    core = kubeconfig.makeApiClient(CoreV1Api);
    for (const level of POD_SECURITY_LEVELS) {
      const namespace = namespaceOf(level);
      const labels = { "pod-security.kubernetes.io/enforce": level };
      const body: unknown = { metadata: { name: namespace, labels } };
      await core.createNamespace({ body: body as V1Namespace });
      await pollUntil("the default account", 30, () =>
        core.readNamespacedServiceAccount({ namespace, name: "default" }),
      );
    }
  });
  after(() => Promise.all(POD_SECURITY_LEVELS.map((level) => core.deleteNamespace({ name: namespaceOf(level) }))));

  async function isAdmitted(body: V1Pod, level: string): Promise<boolean> {
    try {
      await core.createNamespacedPod({ namespace: namespaceOf(level), body, dryRun: "All" });
      return true;
    } catch (error) {
      if (String(error).includes("violates PodSecurity")) return false;
      throw error;
    }
  }

  for (const [rank, admitting] of POD_SECURITY_LEVELS.entries())
    it(`are admitted at level ${admitting} but at no stricter level, if the rule assigns them that level`, async () => {
      for (const additions of ADDITIONS_BY_LEVEL[admitting]) {
        const pod = brokerPod(additions);
        assert.deepEqual(
          await Promise.all(POD_SECURITY_LEVELS.map((level) => isAdmitted(pod, level))),
          POD_SECURITY_LEVELS.map((_, index) => index >= rank),
          JSON.stringify(additions),
        );
      }
    });
});
