/**
 * Tests what the StatefulSet controller does under the update strategy of the nodes, after the pod template has changed.
 * The pods run only a pause container.
 */
import assert from "node:assert/strict";
import { AppsV1Api, KubeConfig, type V1Namespace, type V1StatefulSet } from "@kubernetes/client-node";
import { NODE_UPDATE_STRATEGY } from "../../components/shared/statefulSets.ts";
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
    updateStrategy: NODE_UPDATE_STRATEGY,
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

  it("R-PRG-15 is recreated from the new revision of its StatefulSet, and Kubernetes replaces no other pod", async () => {
    await apps.createNamespacedStatefulSet({ namespace: NAMESPACE, body: setOf() as V1StatefulSet });
    const [, ...others] = await pods.untilReady(name, 3);
    const never = { tcpSocket: { port: 1 } };
    await apps.replaceNamespacedStatefulSet({ name, namespace: NAMESPACE, body: setOf(never) as V1StatefulSet });
    const next = await pollUntil("Kubernetes has processed the change", 60, async () => {
      const { metadata, status } = await apps.readNamespacedStatefulSet({ name, namespace: NAMESPACE });
      return status?.observedGeneration === metadata?.generation && status?.updateRevision;
    });
    await pods.kill("kafka-0");
    const came = await pollUntil("kafka-0 is back", 60, async () => {
      const { metadata } = await pods.get("kafka-0");
      return metadata?.deletionTimestamp === undefined && metadata?.labels?.["controller-revision-hash"];
    });
    assert.equal(came, next);
    assert.notEqual(came, others[0]?.metadata?.labels?.["controller-revision-hash"]);
    assert.deepEqual(
      (await pods.list(name)).slice(1).map(({ metadata }) => [metadata?.uid, metadata?.deletionTimestamp]),
      others.map(({ metadata }) => [metadata?.uid, undefined]),
    );
  });
});
