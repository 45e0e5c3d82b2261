/**
 * Runs a stack whose pods are assigned a user as on OpenShift, with a large user id that no image knows and group 0.
 */
import assert from "node:assert/strict";
import { CONNECT_PLUGIN_FOLDER } from "../../components/connect/config/plugins.ts";
import { buildKafkaToolCommand } from "../../deploy/cluster/kafkaTool.ts";
import { EMBEDDED_IMAGE_NAMES } from "../../local/versions.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { installWebhook } from "../support/cluster/webhook.ts";
import { assignUser, POD_RULE, ASSIGNED_USER_ID as UID } from "../support/demanding/admission.ts";

const SMALL = { requests: { cpu: "100m", memory: "512Mi" }, limits: { memory: "1Gi" } };

describe("a stack with namespace.podUser assigned", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;
  let removeWebhook: () => Promise<void>;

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
    const { kubeconfig, namespace } = platform.stack;
    removeWebhook = await installWebhook(kubeconfig, {
      namespaces: [namespace],
      rules: [POD_RULE],
      mutate: assignUser,
    });
    await platform.up();
  });
  after(async () => {
    await removeWebhook();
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
