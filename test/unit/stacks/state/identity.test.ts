/** test/component/program/identity.test.ts has the identity of a whole program. */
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
});
