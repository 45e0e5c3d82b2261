/** test/component/program/identity.test.ts tests the identity in a whole program. */
import assert from "node:assert/strict";
import { findClusterIdentity } from "../../../../stacks/state/identity.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";
import { poolA } from "../../../support/settings/poolChanges.ts";

describe("the volumes of a destroyed stack", () => {
  it("include the claims of its pools, but not those of other StatefulSets with a similar name", async () => {
    const claims = ["data-kafka-a-0", "logs-kafka-a-0", "data-kafka-other-0"];
    const identity = await findClusterIdentity({}, uncheckedSettings(poolA(1)), () => Promise.resolve({ claims }));
    assert.deepEqual([identity.claims, identity.isGone], [["data-kafka-a-0", "logs-kafka-a-0"], undefined]);
  });

  it("are promised to keep their records only if the identity Secret has their id and most voters have one", async () => {
    const id = "q-EqHVvndwpJODR2YTw5rQ";
    const settings = uncheckedSettings({ coordination: { clusterId: id }, controllers: { mode: "dedicated" } });
    const all = [0, 1, 2].flatMap((ordinal) => [`data-kafka-${ordinal}`, `data-kafka-controller-${ordinal}`]);
    const plan = async (claims: string[], idInSecret?: string): Promise<string> => {
      const drawn = idInSecret === undefined ? undefined : { "cluster-id": idInSecret };
      return (await findClusterIdentity({}, settings, () => Promise.resolve({ claims, drawn }))).volumePlan.join("\n");
    };
    assert.match(await plan(all, id), /reused with all their records/);
    assert.match(await plan(["data-kafka-0"], id), /reused, but records may be missing/);
    for (const text of [await plan(all), await plan(all, "other")])
      assert.match(text, /-2; nodes reject them if .* installation\ncluster id \S+, from coordination\.clusterId$/);
  });

  it("cause a warning if a renamed pool would leave them unused and start with empty volumes", async () => {
    const warnings = async (...pods: string[]): Promise<string[]> => {
      const claims = ["controller-0", "controller-1", "controller-2", ...pods].map((pod) => `data-kafka-${pod}`);
      const settings = uncheckedSettings({ ...poolA(2, {}, { replicas: 0 }), controllers: { mode: "dedicated" } });
      const lookup = () => Promise.resolve({ claims, drawn: { "cluster-id": "id" } });
      return (await findClusterIdentity({}, settings, lookup)).warnings.map(({ found }) => found);
    };
    assert.deepEqual(await warnings("old-0", "old-1"), [
      "no claims of kafka-a-0, kafka-a-1, but the unused claims data-kafka-old-0, data-kafka-old-1",
    ]);
    assert.equal((await warnings("0", "1")).length, 1);
    assert.deepEqual(await warnings("a-0", "a-1", "old-0"), []);
    assert.deepEqual(await warnings("a-0"), []);
  });
});
