/** Runs the example of docs/additions.md on one broker, together with the additions that the example does not show. */
import assert from "node:assert/strict";
import { readJobPodSpec } from "../../deploy/cluster/cluster.ts";
import { cacheFolder } from "../../local/cache.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { EMBEDDED_IMAGE_NAMES } from "../../local/versions.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { readAdditionsExample } from "../support/pages/additionsExample.ts";

const BROKER = "kafka-0";
const SIDECAR = {
  name: "proxy",
  image: EMBEDDED_IMAGE_NAMES.node,
  restartPolicy: "Always",
  command: ["sh", "-c", "trap 'exit 0' TERM; sleep infinity & wait"],
  securityContext: { capabilities: { add: ["NET_BIND_SERVICE"] } },
};

describe("the example of docs/additions.md", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;

  async function inBroker(script: string): Promise<string> {
    const { code, output } = await platform.pods.exec(BROKER, ["sh", "-c", script]);
    assert.equal(code, 0, output);
    return output.trim();
  }

  before(async () => {
    // The local cluster has no BusyBox image.
    const example = readAdditionsExample((text) => text.replace(/\S+\/busybox:\S+/, EMBEDDED_IMAGE_NAMES.node));
    const kafka = example.additions?.["kafka"];
    platform = await PlatformUnderTest.open("additions", {
      preset: "none",
      namespace: { podSecurity: "restricted" },
      controllers: { mode: "combined" },
      kafka: { ...example.kafka, replicas: 1 },
      additions: {
        kafka: {
          ...kafka,
          initContainers: [...(kafka?.initContainers ?? []), SIDECAR],
          dnsConfig: { options: [{ name: "ndots", value: "2" }] },
          securityContext: {
            supplementalGroups: [2000],
            sysctls: [{ name: "net.ipv4.tcp_keepalive_time", value: "77" }],
          },
          shareProcessNamespace: true,
        },
        "kafka-agent": { initContainers: [SIDECAR] },
      },
    });
    await platform.up();
  });
  after(() => platform.close());

  it("runs a log shipper that prints the broker's log", async () => {
    const request = { namespace: platform.stack.namespace, name: BROKER, container: "log-shipper" };
    await pollUntil("the broker's start in the shipper's output", 30, async () =>
      (await platform.pods.core.readNamespacedPodLog(request)).includes("Kafka Server started"),
    );
  });

  it("has an init container whose jar the broker's JVM opens", async () => {
    assert.match(
      await inBroker("ls -l /proc/[0-9]*/fd 2>/dev/null | grep /mnt/jars"),
      /\/mnt\/jars\/connect-api-.*\.jar/,
    );
  });

  it("applies the pod-level fields", async () => {
    assert.match(await inBroker("cat /etc/hosts"), /^192\.0\.2\.10\s+kdc\.example\.com$/m);
    assert.match(await inBroker("cat /etc/resolv.conf"), /ndots:2/);
    assert.match(await inBroker("id -G"), /\b2000\b/);
    assert.equal(await inBroker("cat /proc/sys/net/ipv4/tcp_keepalive_time"), "77");
    assert.equal(await inBroker("cat /proc/1/comm"), "pause");
  });

  it("runs a native sidecar with NET_BIND_SERVICE in the restricted namespace", async () => {
    const { spec, status } = await platform.pods.get(BROKER);
    assert.partialDeepStrictEqual(JSON.parse(JSON.stringify(spec?.initContainers)), [SIDECAR]);
    assert.ok(status?.initContainerStatuses?.find(({ name }) => name === SIDECAR.name)?.state?.running);
  });

  it("lets a pod complete that a command has copied from a Job with a native sidecar", async () => {
    const { kubeconfig } = embeddedClusterPaths(cacheFolder());
    const pod = await readJobPodSpec({ kubeconfig }, platform.stack.namespace, "kafka-verify");
    assert.equal(pod.initContainers?.at(-1)?.name, SIDECAR.name);
    const { exitCode, log } = await platform.runPod("copy", pod);
    assert.equal(exitCode, 0, log);
  });

  it("stops the broker well within the grace period, although it is not process 1", async () => {
    const { metadata } = await platform.pods.get(BROKER);
    await platform.pods.remove(BROKER);
    await pollUntil(
      "a new broker pod",
      90,
      async () => (await platform.pods.get(BROKER)).metadata?.uid !== metadata?.uid,
    );
    await platform.pods.untilReady("kafka", 1);
    await inBroker("grep -q 'Transition from SHUTTING_DOWN to SHUTDOWN' /var/log/kafka/server.log");
  });
});
