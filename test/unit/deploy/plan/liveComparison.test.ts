/** Tests the remedies for a topic that the reconcile Job would refuse. */
import assert from "node:assert/strict";
import { planTopics } from "../../../../components/topics/job/plan.ts";
import { toRefusal } from "../../../../deploy/plan/liveComparison.ts";
import { loadTeamSettings } from "../../../support/settings/changes.ts";

/** Returns the refusals for a topic that has more partitions and fewer replicas in Kafka. */
function refuse(name: string) {
  const planned = loadTeamSettings("topics: { shop.orders: {} }");
  const spec = { name, partitions: 3, replicationFactor: 3, config: {}, state: "present", recreate: false } as const;
  const { actions } = planTopics([spec], new Map([[name, { name, partitions: 6, replicationFactor: 2, config: {} }]]));
  return actions.flatMap((action) =>
    action.kind === "refuse" ? toRefusal(planned, { ...action, key: action.field }, action.reason) : [],
  );
}

describe("the refusal of a topic that was changed by hand", () => {
  it("gives the full settings for a topic of the stack file", () => {
    const [partitions, replicas] = refuse("audit");
    assert.match(partitions?.remedy ?? "", /; set topics\.items\.audit\.partitions=6, or set recreate /);
    assert.match(replicas?.remedy ?? "", /; set topics\.items\.audit\.replicationFactor=2, or allow the rule /);
  });

  it("points to the team's file, and offers no key that such a file does not have", () => {
    const [partitions, replicas] = refuse("shop.orders");
    assert.equal(partitions?.path, 'teams/shop.yaml topics["shop.orders"]');
    assert.match(partitions.remedy, /; set topics\["shop\.orders"\]\.partitions=6$/);
    assert.match(replicas?.remedy ?? "", /; allow the rule replication-factor-changed /);
  });
});
