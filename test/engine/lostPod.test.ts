/**
 * Tests how the StatefulSet controller replaces a pod that is lost during a rolling restart. The pods run only a pause
 * container.
 */
import assert from "node:assert/strict";
import { AppsV1Api, KubeConfig, type V1Namespace, type V1StatefulSet } from "@kubernetes/client-node";
import { ROLLING_UPDATE_STRATEGY } from "../../components/shared/pod.ts";
import { ensureEmbeddedCluster } from "../../local/index.ts";
import { EMBEDDED_IMAGE_NAMES } from "../../local/versions.ts";
import { Pods, pollUntil } from "../support/cluster/kube.ts";

const NAMESPACE = "test-lost-pod";
const name = "kafka";

/** @param probe the pods' readiness probe */
const setOf = (probe?: object): unknown => ({
  metadata: { name, namespace: NAMESPACE },
  spec: {
    serviceName: name,
    replicas: 3,
    podManagementPolicy: "Parallel",
    updateStrategy: ROLLING_UPDATE_STRATEGY,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: {
        terminationGracePeriodSeconds: 1,
        containers: [{ name, image: EMBEDDED_IMAGE_NAMES.pause, readinessProbe: probe }],
      },
    },
  },
});

describe("a pod that is lost during a rolling restart", function () {
  this.timeout(180_000);
  let pods: Pods;
  let apps: AppsV1Api;

  before(async () => {
    const kubeconfig = new KubeConfig();
    kubeconfig.loadFromFile((await ensureEmbeddedCluster()).kubeconfig);
    pods = new Pods(kubeconfig, NAMESPACE);
    apps = kubeconfig.makeApiClient(AppsV1Api);
    const body: unknown = { metadata: { name: NAMESPACE } };
    await pods.core.createNamespace({ body: body as V1Namespace });
  });
  after(() => pods.core.deleteNamespace({ name: NAMESPACE }));

  it("R-PRG-15 is recreated from the new revision of its StatefulSet", async () => {
    await apps.createNamespacedStatefulSet({ namespace: NAMESPACE, body: setOf() as V1StatefulSet });
    await pods.untilReady(name, 3);
    const revision = async (pod: string) => (await pods.get(pod)).metadata?.labels?.["controller-revision-hash"];
    const before = await revision("kafka-0");
    const never = { tcpSocket: { port: 1 } };
    await apps.replaceNamespacedStatefulSet({ name, namespace: NAMESPACE, body: setOf(never) as V1StatefulSet });
    const next = await pollUntil("the roll has begun", 60, async () => {
      const found = await revision("kafka-2");
      return found !== before && found;
    });
    await pods.kill("kafka-0");
    const came = await pollUntil("kafka-0 is back", 60, async () => {
      const { metadata } = await pods.get("kafka-0");
      return metadata?.deletionTimestamp === undefined && metadata?.labels?.["controller-revision-hash"];
    });
    assert.deepEqual([came, await revision("kafka-1")], [next, before]);
  });
});
