/**
 * Runs a stack whose pods are assigned a user as on OpenShift, with a large user id that no image knows and group 0.
 */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type Server } from "node:https";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { AdmissionregistrationV1Api, type V1MutatingWebhookConfiguration, type V1Pod } from "@kubernetes/client-node";
import { CONNECT_PLUGIN_FOLDER } from "../../components/connect/config/plugins.ts";
import { buildKafkaToolCommand } from "../../deploy/cluster/kafkaTool.ts";
import { EMBEDDED_IMAGE_NAMES } from "../../local/versions.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { createTestCa, serverCertificate } from "../support/security/certificates.ts";

const UID = 1_000_700_000;
const WEBHOOK = "assigned-user.kafka-platform.test";
const SMALL = { requests: { cpu: "100m", memory: "512Mi" }, limits: { memory: "1Gi" } };

interface AdmissionReview {
  readonly request: { readonly uid: string; readonly object: V1Pod };
}

/** Like `restricted-v2`, rejects a pod that chooses its ids, and gives the namespace's ids to the others. */
function review({ request: { uid, object } }: AdmissionReview): object {
  const patch = ["runAsUser", "fsGroup"].map((key) => ({
    op: "add",
    path: `/spec/securityContext/${key}`,
    value: UID,
  }));
  const response = /"(?:runAsUser|runAsGroup|fsGroup)"/.test(JSON.stringify(object.spec))
    ? { allowed: false, status: { message: "the pod chooses its own ids" } }
    : { allowed: true, patchType: "JSONPatch", patch: Buffer.from(JSON.stringify(patch)).toString("base64") };
  return { apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", response: { uid, ...response } };
}

describe("a stack with namespace.podUser assigned", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;
  let webhook: Server;
  const admission = () => platform.stack.kubeconfig.makeApiClient(AdmissionregistrationV1Api);
  const removeWebhook = () =>
    admission()
      .deleteMutatingWebhookConfiguration({ name: WEBHOOK })
      .catch(() => undefined);

  /** The API server runs on this machine, so it reaches a webhook on loopback. */
  async function assignIds(): Promise<void> {
    const ca = createTestCa("webhook");
    webhook = createServer(serverCertificate(ca, "webhook", ["127.0.0.1"]), (request, answer) => {
      void json(request).then((body) => {
        answer.setHeader("content-type", "application/json").end(JSON.stringify(review(body as AdmissionReview)));
      });
    });
    await once(webhook.listen(0, "127.0.0.1"), "listening");
    const url = `https://127.0.0.1:${(webhook.address() as AddressInfo).port}`;
    const hook = {
      name: WEBHOOK,
      admissionReviewVersions: ["v1"],
      sideEffects: "None",
      timeoutSeconds: 30,
      clientConfig: { url, caBundle: Buffer.from(ca.cert).toString("base64") },
      namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": platform.stack.namespace } },
      rules: [{ apiGroups: [""], apiVersions: ["v1"], resources: ["pods"], operations: ["CREATE"] }],
    };
    await removeWebhook();
    const body: unknown = { metadata: { name: WEBHOOK }, webhooks: [hook] };
    await admission().createMutatingWebhookConfiguration({ body: body as V1MutatingWebhookConfiguration });
  }

  async function run(pod: string, command: readonly string[]): Promise<string> {
    const { code, output } = await platform.pods.exec(pod, command, 180);
    assert.equal(code, 0, output);
    return output.trim();
  }

  before(async () => {
    platform = await PlatformUnderTest.open("assigned-user", {
      preset: "none",
      podDefaults: 2,
      namespace: { podUser: "assigned" },
      controllers: { mode: "combined" },
      // Volumes of this class belong to root until Kubernetes applies the pod's fsGroup.
      kafka: { replicas: 1, storage: { class: "gp3" } },
      security: { mode: "scram-tls" },
      topics: { items: { orders: { partitions: 1 } } },
      connect: {
        enabled: true,
        replicas: 1,
        heap: "256m",
        resources: SMALL,
        config: { "plugin.discovery": "service_load" },
        // Any folder shows that the init container can copy.
        plugins: { copied: { image: EMBEDDED_IMAGE_NAMES.node, folder: "/etc/skel" } },
      },
    });
    await assignIds();
    await platform.up();
  });
  after(async () => {
    await removeWebhook();
    webhook.close();
    await platform.close();
  });

  it("runs the broker and the Connect worker with a UID that has no passwd entry, and with GID 0", async () => {
    const [worker] = await platform.pods.untilReady("kafka-connect", 1);
    const workerName = worker?.metadata?.name ?? "";
    for (const pod of ["kafka-0", workerName])
      assert.equal(await run(pod, ["sh", "-c", `echo $(id -u) $(id -g) $(grep -c ${UID} /etc/passwd)`]), `${UID} 0 0`);
    assert.notEqual(await run(workerName, ["ls", "-A", CONNECT_PLUGIN_FOLDER]), "");
  });

  it("serves the records that Kafka's tools wrote over TLS and SCRAM, also after a restart", async () => {
    const produce = buildKafkaToolCommand("kafka-console-producer.sh", ["--topic", "orders"], false);
    await run("kafka-0", ["sh", "-c", 'printf "one\\ntwo\\n" | "$@"', "sh", ...produce]);
    await platform.pods.remove("kafka-0");
    await platform.pods.untilReady("kafka", 1);
    const records = await readTopic(await platform.login("kafka-admin", platform.stack.namespace), "orders");
    assert.deepEqual(
      records.map(({ value }) => value),
      ["one", "two"],
    );
  });
});
