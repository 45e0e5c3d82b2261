/** Tests the check that the responding cluster belongs to the stack and keeps its voters. */
import assert from "node:assert/strict";
import { UnsupportedApiError } from "@platformatic/kafka";
import {
  type ClusterIdentity,
  findClusterMismatch,
} from "../../../../../components/rollout/job/preflight/clusterIdentity.ts";
import { fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";

const OWN: ClusterIdentity = { clusterId: fakeBrokers(1, {}).clusterId, voters: [102, 100, 101] };
const CASES: readonly (readonly [what: string, change: Partial<ClusterIdentity>, refused: RegExp | null])[] = [
  ["the same cluster id and the same voters, in any order", {}, null],
  ["another cluster id", { clusterId: "b3RoZXItY2x1c3Rlci1pZA" }, /kubernetes\.context.*namespace\.name/],
  ["fewer voters", { voters: [100] }, /has voters \[100, 101, 102\], .* would give it \[100\]/],
  ["the same number of voters with other ids", { voters: [0, 1, 2] }, /controllers\.mode/],
  ["any cluster if no id and no voters are expected", { clusterId: null, voters: [] }, null],
];

describe("the preflight's check of the running cluster's id and voters", () => {
  for (const [what, change, refused] of CASES) {
    it(`R-PRG-17 ${refused ? "refuses" : "accepts"} ${what}`, async () => {
      const why = await findClusterMismatch(fakeBrokers(3, {}).cluster, { ...OWN, ...change });
      if (refused) assert.match(why ?? "", refused);
      else assert.equal(why, undefined);
    });
  }

  it("does not compare voters in ZooKeeper mode", async () => {
    const fake = fakeBrokers(3, {});
    fake.before = (call) => {
      if (call === "DescribeQuorum") throw new UnsupportedApiError("Unsupported API DescribeQuorum.");
    };
    assert.equal(await findClusterMismatch(fake.cluster, { ...OWN, voters: [0] }), undefined);
  });
});
