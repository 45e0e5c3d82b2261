/** Tests the limit of pods per zone against the real scheduler. The tests apply the generated StatefulSets directly. */
import assert from "node:assert/strict";
import type { Settings } from "../../components/settings.ts";
import { checkZones } from "../../deploy/cluster/zones/checks.ts";
import { readPodZones } from "../../deploy/cluster/zones/podZones.ts";
import { findRemediesForError } from "../../deploy/engine/remedies.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import { resolveKubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { componentSpecsForSettings } from "../../stacks/contents.ts";
import { type Deployer, type ImitatedCloud, sharedCloud } from "../support/clouds/imitatedCloud.ts";
import type { PodJson } from "../support/clouds/infrastructure.ts";
import { restartOutdatedPods } from "../support/clouds/restartJobs.ts";
import { loadTestSettings, type SetValues } from "../support/settings/load.ts";

const LARGE = { "controllers.replicas": 5, "kafka.replicas": 6 };
const [A, B, C] = ["zone-a", "zone-b", "zone-c"];

const schedulerMessage = ({ status }: PodJson): string | undefined =>
  status?.conditions?.find(({ reason }) => reason === "Unschedulable")?.message;

describe("zones on the real scheduler", function () {
  this.timeout(240_000);
  let cloud: ImitatedCloud;
  let settings: Settings;
  let namespace: string;
  let namespaces = 0;

  async function start(zones: Readonly<Record<string, number>>): Promise<void> {
    cloud = await sharedCloud("plain", zones);
    namespaces += 1;
    namespace = `zones-${namespaces}`;
    await cloud.createNamespace(namespace, "tenant");
  }
  afterEach(async () => {
    // Without their StatefulSets, the pods cannot take room from the next test while the namespace is being deleted.
    await cloud.api.delete(`/apis/apps/v1/namespaces/${namespace}/statefulsets`);
    await cloud.api.delete(`/api/v1/namespaces/${namespace}/pods`);
    await cloud.deleteNamespace(namespace);
  });

  async function applyNodeSets(set: SetValues = {}): Promise<void> {
    const input = {
      preset: "none",
      namespace: { name: namespace },
      rackAwareness: { enabled: true, strict: true },
      controllers: { mode: "dedicated", replicas: 3 },
      kafka: { replicas: 3 },
    } as const;
    ({ settings } = loadTestSettings(input, set));
    const objects = componentSpecsForSettings(settings).flatMap((component) => component.objects);
    for (const object of objects) {
      if (object.kind !== "StatefulSet") continue;
      const { name, body } = object;
      await cloud.api.apply({ apiVersion: "v1", kind: "ServiceAccount", metadata: { name, namespace } });
      await cloud.api.apply({ ...body, apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name, namespace } });
    }
  }

  /** Waits until all pods exist, and all but `waiting` of them have a node. The scheduler has rejected the others. */
  async function settle(waiting = 0): Promise<PodJson[]> {
    let rejected: PodJson[] = [];
    await cloud.waitUntil(`all pods but ${waiting} to be scheduled`, async () => {
      const pods = await cloud.pods(namespace);
      const placed = pods.filter(({ spec }) => spec.nodeName !== undefined);
      rejected = pods.filter((pod) => schedulerMessage(pod)?.includes("node(s)"));
      const total = settings.kafka.replicas + settings.controllers.replicas;
      assert.ok(placed.length <= total - waiting, `expected ${waiting} pods to wait, but ${placed.length} have a node`);
      return placed.length === total - waiting && rejected.length === waiting;
    });
    return rejected;
  }

  /** Returns the sorted zones of a set's first pods, without the pods that have no node. */
  async function zonesOf(name: string, pods: number): Promise<string[]> {
    const zones = await cloud.podZones(namespace);
    return Array.from({ length: pods }, (_, ordinal) => zones[`${name}-${ordinal}`] ?? [])
      .flat()
      .sort();
  }

  async function zoneReport(user: Deployer): Promise<string[]> {
    const access = resolveKubeconfigSource(settings.kubernetes, { KUBECONFIG: cloud.kubeconfigPath(user) });
    const placement = await readPodZones(createKubernetesClient(access).core, settings);
    return checkZones(placement, undefined, settings).map(({ state, title, detail }) => `${state} ${title}: ${detail}`);
  }

  const deletePod = (name: string): Promise<void> => cloud.api.delete(`/api/v1/namespaces/${namespace}/pods/${name}`);
  async function taintZone(zone: string, nodes: number): Promise<void> {
    const taints = [{ key: "example.com/down", effect: "NoSchedule" }];
    for (let number = 1; number <= nodes; number += 1)
      await cloud.api.patch(`/api/v1/nodes/${zone}-${number}`, { spec: { taints } });
  }

  it("leaves pods pending while a zone is full, and suggests a remedy", async () => {
    await start({ [A]: 2, [B]: 2, [C]: 2 });
    await cloud.fillZone(C);
    await applyNodeSets();
    for (const pod of await settle(2))
      assert.match(findRemediesForError(schedulerMessage(pod) ?? "").join(), /Add a Kubernetes node in another zone/);
    await cloud.freeZone(C);
    await settle();
    assert.deepEqual(await zonesOf("kafka", 3), [A, B, C]);
    assert.deepEqual(await zonesOf("kafka-controller", 3), [A, B, C]);
    assert.match((await zoneReport("admin")).join("\n"), /^ok quorum survives the loss of a zone/m);
  });

  it("leaves two controllers in one zone without strict, which verify reports", async () => {
    await start({ [A]: 2, [B]: 2 });
    await applyNodeSets({ "rackAwareness.strict": false });
    await settle();
    assert.match((await zoneReport("admin")).join("\n"), /^warn quorum .* would leave 1 of 3 voters/m);
    assert.deepEqual(await zoneReport("tenant"), ["skip zones: this account may not get nodes"]);
  });

  it("counts a pod on a tainted node, so that a new pod cannot take its zone", async () => {
    await start({ [A]: 1 });
    await applyNodeSets({ "scheduling.zoneSpread": "required" });
    await settle(4);
    await taintZone(A, 1);
    await cloud.addNodes(A, 1);
    await cloud.addNodes(B, 1);
    await settle(2);
    assert.deepEqual(await zonesOf("kafka-controller", 3), [A, B]);
  });

  it("moves a pod to another zone, and frees a pod whose volume is in a full zone, as docs/platforms/zones.md describes", async () => {
    const zoneOf = async (pod: string): Promise<string | undefined> => (await cloud.podZones(namespace))[pod];
    const replaceVolume = async (pod: string, zone: string): Promise<void> => {
      await cloud.api.delete(`/api/v1/namespaces/${namespace}/persistentvolumeclaims/data-${pod}`);
      await deletePod(pod);
      await cloud.waitUntil(`${pod} to run in ${zone}`, async () => (await zoneOf(pod)) === zone);
    };
    const cordonAllButC = async (unschedulable: boolean): Promise<void> => {
      for (const node of [`${A}-1`, `${B}-1`])
        await cloud.api.patch(`/api/v1/nodes/${node}`, { spec: { unschedulable } });
    };
    await start({ [A]: 1 });
    await applyNodeSets({ "kafka.replicas": 1, "rackAwareness.strict": false });
    await settle();
    await cloud.addNodes(B, 1);
    await cloud.addNodes(C, 1);

    await cordonAllButC(true);
    await replaceVolume("kafka-controller-2", C);
    await cordonAllButC(false);

    // Controllers 0 and 1 still share a zone, so the rolling restart stops at controller 1.
    await applyNodeSets({ "kafka.replicas": 1 });
    const restart = restartOutdatedPods(cloud.api, namespace, [
      { name: "kafka-controller", replicas: 3, existing: 3, restart: "changed" },
      { name: "kafka", replicas: 1, existing: 1, restart: "changed" },
    ]);
    restart.catch(() => undefined);
    await cloud.waitUntil("the limit to keep kafka-controller-1 from its volume", async () => {
      const pod = (await cloud.pods(namespace)).find(({ metadata }) => metadata.name === "kafka-controller-1");
      return findRemediesForError((pod && schedulerMessage(pod)) ?? "").some((remedy) =>
        remedy.includes("new volume in another zone"),
      );
    });
    await replaceVolume("kafka-controller-1", B);
    await restart;
    const limited = (await cloud.pods(namespace)).filter(({ spec }) => spec.topologySpreadConstraints?.[0]?.minDomains);
    assert.equal(limited.length, 4);
    assert.deepEqual(await zonesOf("kafka-controller", 3), [A, B, C]);
  });

  it("waits for a zone without nodes, and lets pods of larger sets restart with a fourth zone or with a zone down", async () => {
    await start({ [A]: 3, [B]: 3 });
    await applyNodeSets(LARGE);
    await settle(2);
    assert.deepEqual(await zonesOf("kafka-controller", 5), [A, A, B, B]);
    await cloud.addNodes(C, 3);
    await settle();
    assert.deepEqual(await zonesOf("kafka-controller", 5), [A, A, B, B, C]);
    assert.deepEqual(await zonesOf("kafka", 3), [A, B, C]);
    const placed = await cloud.podZones(namespace);

    // One pod restarts at a time, as in a rolling restart, so that the other pods of its zone count.
    const restartPodsIn = async (zone: string, waiting: number): Promise<void> => {
      for (const name of Object.keys(placed).filter((pod) => placed[pod] === zone)) {
        await deletePod(name);
        await settle(waiting);
      }
    };
    await cloud.addNodes("zone-d", 1);
    await restartPodsIn(A, 0);
    assert.deepEqual(await cloud.podZones(namespace), placed);

    await taintZone(C, 3);
    const lost = Object.keys(placed).filter((pod) => placed[pod] === C);
    for (const name of lost) await deletePod(name);
    await settle(lost.length);
    await restartPodsIn(B, lost.length);
  });
});
