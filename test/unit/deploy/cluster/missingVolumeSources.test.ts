import assert from "node:assert/strict";
import { describeMissingVolumeSources } from "../../../../deploy/cluster/diagnosis/missingVolumeSources.ts";

function describePods(message: string, isMounted = "False") {
  const items = ["a", "b", "deleted"].map((uid) => ({
    involvedObject: { uid },
    message: `MountVolume.SetUp failed for volume "login-0" : ${message}`,
  }));
  const pods = ["a", "b"].map((uid) => ({
    metadata: { namespace: "kafka", uid, labels: { app: "kafka-mirror-maker" } },
    status: { phase: "Pending", conditions: [{ type: "PodReadyToStartContainers", status: isMounted }] },
  }));
  return describeMissingVolumeSources({ listNamespacedEvent: () => Promise.resolve({ items }) }, pods);
}

describe("pods that cannot mount a volume", () => {
  it("are reported once for a missing Secret, with a remedy", async () => {
    assert.match(
      (await describePods('secret "dr" not found')).join("\n"),
      /^The pods of kafka-mirror-maker in namespace kafka cannot mount the volume login-0: secret "dr" not found\. .* correct the name.*$/,
    );
  });

  it("are reported for each missing key or object of a projected volume", async () => {
    const [key = "", object = ""] = await describePods(
      '[references non-existent secret key: ca.crt, configmap "flags" not found]',
    );
    assert.match(key, /secret key: ca\.crt\. Add the key "ca\.crt" to/);
    assert.match(object, /needs the ConfigMap "flags"/);
  });

  it("are not reported once their volumes are mounted, or for a failure that passes by itself", async () => {
    assert.deepEqual(await describePods('secret "dr" not found', "True"), []);
    assert.deepEqual(await describePods("failed to sync secret cache: timed out waiting for the condition"), []);
  });
});
