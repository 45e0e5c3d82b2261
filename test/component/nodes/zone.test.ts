import assert from "node:assert/strict";
import { KafkaBrokers } from "../../../compat/classes/brokers.ts";
import { brokersArgs, testCluster } from "../../support/mocks/fixtures.ts";
import { inputAt, type RecordedResource, runWithMocks } from "../../support/mocks/world.ts";

const make = (rackAwareness: { enabled: boolean; zones?: string[] }) =>
  runWithMocks(() => new KafkaBrokers("brokers", brokersArgs({ cluster: testCluster({ rackAwareness }) })));

interface Pod {
  readonly automountServiceAccountToken: boolean;
  readonly serviceAccountName: string;
  readonly initContainers: readonly Container[];
  readonly containers: readonly Container[];
  readonly volumes: readonly { readonly name: string; readonly projected?: { readonly sources: readonly object[] } }[];
}
interface Container {
  readonly name: string;
  readonly volumeMounts: readonly { readonly name: string }[];
}
const podOf = (set: RecordedResource) => inputAt(set, "spec.template.spec") as Pod;
const holdsToken = ({ projected }: Pod["volumes"][number]) =>
  projected?.sources.some((source) => "serviceAccountToken" in source) ?? false;
const names = (containers: readonly Container[]) => containers.map(({ name }) => name);

describe("zones of brokers", () => {
  it("R-BRK-18 are read with a ClusterRole that may only get nodes, bound to the brokers' ServiceAccount", async () => {
    const { one } = await make({ enabled: true });
    const [role, binding, set] = [one("ClusterRole"), one("ClusterRoleBinding"), one("StatefulSet")];
    assert.deepEqual(inputAt(role, "rules"), [{ apiGroups: [""], resources: ["nodes"], verbs: ["get"] }]);
    assert.equal(inputAt(role, "metadata.name"), "kafka-kafka-zone");
    assert.equal(inputAt(binding, "roleRef.name"), inputAt(role, "metadata.name"));
    assert.deepEqual(inputAt(binding, "subjects"), [
      { kind: "ServiceAccount", name: podOf(set).serviceAccountName, namespace: "kafka" },
    ]);
    assert.match(set.options.dependsOn.join(), /zone-binding/, "a pod that starts first could not read its node");
  });

  it("R-BRK-18 are read with a 10-minute token that only one init container mounts", async () => {
    const { one } = await make({ enabled: true });
    const pod = podOf(one("StatefulSet"));
    assert.equal(pod.automountServiceAccountToken, false);
    assert.deepEqual(names(pod.initContainers), ["zone"]);
    const token = pod.volumes.find(holdsToken);
    assert.deepEqual(token?.projected?.sources[0], { serviceAccountToken: { path: "token", expirationSeconds: 600 } });
    const having = [...pod.initContainers, ...pod.containers].filter(({ volumeMounts }) =>
      volumeMounts.some(({ name }) => name === token.name),
    );
    assert.deepEqual(names(having), ["zone"]);
  });

  it("R-BRK-18 need no API permissions if the settings list them", async () => {
    const { all, one } = await make({ enabled: true, zones: ["a", "b"] });
    assert.deepEqual([...all("ClusterRole"), ...all("ClusterRoleBinding")], []);
    const pod = podOf(one("StatefulSet"));
    assert.ok(!names(pod.initContainers).includes("zone"));
    assert.ok(!pod.volumes.some(holdsToken));
    assert.match(String(inputAt(one("ConfigMap"), "data[init.sh]")), /0\) zone='a' ;;\n {2}1\) zone='b' ;;/);
  });

  it("add no ClusterRole, init container or broker.rack if rack awareness is disabled", async () => {
    const { all, one } = await make({ enabled: false });
    assert.deepEqual(all("ClusterRole"), []);
    assert.ok(!names(podOf(one("StatefulSet")).initContainers).includes("zone"));
    const files = inputAt(one("ConfigMap"), "data") as Record<string, string>;
    assert.ok(!("zone.mjs" in files) && !files["server.properties"]?.includes("broker.rack"));
  });
});
