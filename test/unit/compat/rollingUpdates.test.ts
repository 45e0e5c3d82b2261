/** Tests that the released builders of StatefulSets leave the restart to Kubernetes, because they have no restart Job. */
import assert from "node:assert/strict";
import {
  rollingBrokerObjects,
  rollingControllerObjects,
  rollingKafkaStatefulSetSpec,
  rollingZooKeeperObjects,
  rollingZooKeeperStatefulSetSpec,
} from "../../../compat/adapters/rollingUpdates.ts";
import { readReleasedNamesTable } from "../../../compat/table.ts";
import { buildAllNodeSetArgs } from "../../../components/allNodeSets.ts";
import { brokerNodeSetArgs } from "../../../components/brokers/roles.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { filterByKind, type PlatformObject } from "../../../components/shared/objects.ts";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import { zookeeperSetArgs } from "../../../components/zookeeper/ensembleSet.ts";
import { assertKnownObjectIds } from "../../../stacks/dependencies.ts";
import { BROKER_POOLS } from "../../support/settings/brokerPools.ts";
import { uncheckedSettings } from "../../support/settings/changes.ts";

const ROLLING = { type: "RollingUpdate", rollingUpdate: { partition: 0 } };
const UNPROTECTED = { deletionProtection: false };

const pools = (kafka: SettingsInput["kafka"] = {}) => ({
  ...buildAllNodeSetArgs(uncheckedSettings({ ...BROKER_POOLS, kafka: { ...BROKER_POOLS.kafka, ...kafka } })).brokers,
  ...UNPROTECTED,
});

/** Lists each pool's ConfigMap with the StatefulSets that it waits for. */
function waits(objects: readonly PlatformObject[]): string[] {
  assertKnownObjectIds("brokers", objects);
  const names = new Map(filterByKind(objects, "StatefulSet").map(({ id, name }) => [id, name]));
  return filterByKind(objects, "ConfigMap").map(({ name, after = [] }) =>
    [name, ...after.map((id) => names.get(id))].join(" after "),
  );
}

describe("the released builders of StatefulSets", () => {
  it("use a rolling update that Pulumi waits for, and create the PodDisruptionBudget first", () => {
    const migrating = { environment: "staging", coordination: { mode: "zookeeper", phase: "dual-write" } } as const;
    const { ensemble, controllers, brokers } = buildAllNodeSetArgs(uncheckedSettings(migrating));
    assert.ok(ensemble && controllers);
    const objects = [
      ...rollingZooKeeperObjects({ ...ensemble, ...UNPROTECTED }),
      ...rollingControllerObjects({ ...controllers, ...UNPROTECTED }),
      ...rollingBrokerObjects({ ...brokers, ...UNPROTECTED }),
      ...rollingBrokerObjects(pools()),
    ];
    const sets = filterByKind(objects, "StatefulSet");
    assert.equal(sets.length, 6);
    for (const { name, body, annotations = {}, after } of sets) {
      assert.deepEqual(getAtPath(body, ["spec", "updateStrategy"]), ROLLING, name);
      assert.deepEqual(Object.keys(annotations), ["pulumi.com/deletionPropagationPolicy", "kafka-platform/volumes"]);
      assert.ok(after?.includes("budget"), name);
    }
    assert.deepEqual(rollingKafkaStatefulSetSpec(brokerNodeSetArgs(brokers)).updateStrategy, ROLLING);
    assert.deepEqual(rollingZooKeeperStatefulSetSpec(zookeeperSetArgs(ensemble)).updateStrategy, ROLLING);
  });

  it("update the pools one after another, beginning with restartFirst", () => {
    assert.deepEqual(waits(rollingBrokerObjects(pools({ restartFirst: "fast" }))), [
      "kafka-fast-config",
      "kafka-config after kafka-fast",
      "kafka-a-config after kafka",
    ]);
  });

  it("update all pools at once on a first start, or with restartTogether", () => {
    const independent = ["kafka-config", "kafka-a-config", "kafka-fast-config"];
    assert.deepEqual(waits(rollingBrokerObjects(pools(), { isFirstStart: true })), independent);
    assert.deepEqual(waits(rollingBrokerObjects(pools({ restartTogether: true }))), independent);
  });

  it("give the pools a PodDisruptionBudget with maxUnavailable", () => {
    const [budget] = filterByKind(rollingBrokerObjects(pools()), "PodDisruptionBudget");
    const limits = ["maxUnavailable", "minAvailable"].map((key) => getAtPath(budget?.body, ["spec", key]));
    assert.deepEqual(limits, [1, undefined]);
  });

  it("are never served by the platform's own builders", () => {
    const own = /^(?:(?:broker|controller|zookeeper|nodeSet)Objects|(?:kafka|zookeeper)StatefulSetSpec)$/;
    assert.deepEqual(
      readReleasedNamesTable().filter(({ currentName }) => own.test(currentName)),
      [],
    );
  });
});
