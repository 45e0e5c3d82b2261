/** The released functions of external access, which take ordinals and the id of the first broker. */
import assert from "node:assert/strict";
import { addressesByOrdinal, objectsByOrdinal } from "../../../compat/adapters/externalServices.ts";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const access = {
  ...loadTestSettings({}).settings.externalAccess,
  enabled: true,
  type: "nodePort",
  hostTemplate: "b{id}.corp.test",
  nodePorts: { first: 30_000, bootstrap: null },
  brokerAnnotations: [{ name: "first-{id}" }, { name: "second-{id}" }],
  gateway: { name: "edge" },
} as const;

describe("external access by ordinal", () => {
  it("adds the first id to hosts, but not to node ports", () => {
    assert.equal(addressesByOrdinal(access, 2, 5), "b5.corp.test:30000,b6.corp.test:30001");
  });

  it("keeps the resource ids, node ports and annotations of the ordinals", () => {
    const args = { labels: {}, bootstrap: "kafka", pods: ["kafka-0", "kafka-1"], nodeIdBase: 5, selector: {} };
    const objects = objectsByOrdinal(access, args);
    const read = (id: string, ...path: (string | number)[]): unknown =>
      getAtPath(
        objects.find((object) => object.id === id),
        path,
      );
    assert.equal(read("external-broker-1", "annotations", "name"), "second-6");
    assert.equal(read("external-broker-1", "body", "spec", "ports", 0, "nodePort"), 30_001);
    assert.deepEqual(read("external-broker-1-route", "after"), ["external-broker-1"]);
    assert.deepEqual(read("external-broker-1-route", "body", "spec", "hostnames"), ["b6.corp.test"]);
  });
});
