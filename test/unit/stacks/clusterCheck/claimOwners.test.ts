import assert from "node:assert/strict";
import type { Labels } from "../../../../components/shared/labels.ts";
import type { ClusterFacts } from "../../../../stacks/clusterCheck/facts.ts";
import type { ApiClient } from "../../../../stacks/clusterCheck/read/requests.ts";
import { readStorage } from "../../../../stacks/clusterCheck/read/storage.ts";
import { check, PRODUCTION } from "./support.ts";

const RELEASE: Labels = { "app.kubernetes.io/instance": "kafka", "app.kubernetes.io/name": "kafka" };
const BITNAMI: Labels = { ...RELEASE, "app.kubernetes.io/component": "controller-eligible" };
const STRIMZI: Labels = { ...RELEASE, "strimzi.io/cluster": "kafka" };

/** Returns the facts that the check reads from an API server with these claims. */
async function clusterWith(labels: Labels, ...names: string[]): Promise<ClusterFacts> {
  const annotations = { "storageclass.kubernetes.io/is-default-class": "true" };
  const classes = [{ metadata: { name: "disk", annotations }, provisioner: "disk" }];
  const claims = names.map((name) => ({ metadata: { name, labels } }));
  const client = {
    custom: { listClusterCustomObject: () => Promise.resolve({ items: classes }) },
    core: { listNamespacedPersistentVolumeClaim: () => Promise.resolve({ items: claims }) },
  } as unknown as ApiClient;
  return { storage: await readStorage(client, "kafka", [], Promise.resolve(undefined)) };
}

describe("the check of existing claims", () => {
  it("refuses the claims of Bitnami's chart that a new stack would mount, even inside another program", async () => {
    const facts = await clusterWith(
      BITNAMI,
      "data-kafka-controller-0",
      "data-kafka-controller-1",
      "data-kafka-broker-0",
    );
    for (const isWholeProgram of [true, false])
      assert.match(
        await check(PRODUCTION, facts, { isWholeProgram }),
        /^error \[volumes-of-others\] namespace\.name: .* of Helm release kafka, .*another namespace\.name.*delete pvc data-kafka-controller-0 data-kafka-controller-1`.*$/,
      );
  });

  it("refuses Strimzi's claims, even if they have inherited the platform's app label", async () => {
    const facts = await clusterWith({ ...STRIMZI, app: "kafka-controller" }, "data-kafka-controller-0");
    assert.match(await check(PRODUCTION, facts), /^error \[volumes-of-others\] .* of Strimzi's cluster kafka, .*$/);
  });

  it("refuses the claims of added brokers and pools, but not those that a running stack already mounts", async () => {
    const facts = await clusterWith(STRIMZI, "data-kafka-0", "data-kafka-3", "data-kafka-broker-0");
    const grow = (kafka: object): Promise<string> => check({ ...PRODUCTION, kafka }, facts, { before: PRODUCTION });
    assert.match(await grow({ replicas: 4 }), /^error .* kafka\.storage: found data-kafka-3 of .*to kafka\.pools.*$/);
    const pool = { replicas: 3, firstId: 10 };
    assert.match(await grow({ pools: { broker: pool } }), /^error .* kafka\.pools\.broker\.storage: .*broker-0 of .*$/);
    assert.equal(await grow({ pools: { more: pool } }), "");
  });

  it("accepts the claims of rendered manifests and restored claims, whichever tool has applied them", async () => {
    const applied: readonly Labels[] = [
      {},
      { app: "kafka" },
      { ...RELEASE, app: "kafka", "app.kubernetes.io/component": "kafka" },
      { ...RELEASE, "app.kubernetes.io/managed-by": "Helm" },
    ];
    for (const labels of applied) assert.equal(await check(PRODUCTION, await clusterWith(labels, "data-kafka-0")), "");
  });
});
