/** Tests which kind of quorum a stack gets if it does not specify one. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { flattenAppliedSettings } from "../../../../../stacks/state/appliedSettings.ts";
import { nextRolloutRecord } from "../../../../../stacks/state/interrupted.ts";
import { chooseInitialQuorumKind, keepAppliedQuorumKind } from "../../../../../stacks/state/pinnedDefaults.ts";
import { loadTestSettings } from "../../../../support/settings/load.ts";

const settings = (change: SettingsInput = {}) => loadTestSettings({ preset: "none", ...change }).settings;
const kindOf = ({ coordination }: ReturnType<typeof settings>) => coordination.quorum;

describe("the default kind of KRaft quorum", () => {
  it("is dynamic for a new stack if its Kafka release supports dynamic quorums", () => {
    assert.equal(kindOf(chooseInitialQuorumKind(settings(), undefined, undefined)), "dynamic");
    assert.equal(
      kindOf(chooseInitialQuorumKind(settings({ kafka: { version: "4.0.2" } }), undefined, undefined)),
      null,
    );
    assert.equal(
      kindOf(chooseInitialQuorumKind(settings({ coordination: { mode: "zookeeper" } }), undefined, undefined)),
      null,
    );
    const stated = settings({ coordination: { quorum: "static" } });
    assert.equal(kindOf(chooseInitialQuorumKind(stated, undefined, undefined)), "static");
  });

  it("follows the existing volumes, or an interrupted first deployment", () => {
    assert.equal(kindOf(chooseInitialQuorumKind(settings(), "static", undefined)), null);
    const begun = (voters?: number[]) => nextRolloutRecord({}, flattenAppliedSettings(settings()), [], voters);
    assert.equal(kindOf(chooseInitialQuorumKind(settings(), undefined, begun())), null);
    assert.equal(kindOf(chooseInitialQuorumKind(settings(), undefined, begun([0]))), "dynamic");
  });

  it("stays unchanged for a running stack", () => {
    const dynamic = settings({ coordination: { quorum: "dynamic" } });
    assert.equal(kindOf(keepAppliedQuorumKind(settings(), flattenAppliedSettings(dynamic))), "dynamic");
    assert.equal(kindOf(keepAppliedQuorumKind(settings(), flattenAppliedSettings(settings()))), null);
    const older = Object.fromEntries(
      Object.entries(flattenAppliedSettings(settings())).filter(([path]) => path !== "coordination.quorum"),
    );
    assert.equal(kindOf(keepAppliedQuorumKind(settings(), older)), null);
  });
});
