/** Which kind of quorum a stack gets that states none. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { appliedValues } from "../../stacks/lastUp/appliedSettings.ts";
import { nextRollout } from "../../stacks/lastUp/interrupted.ts";
import { keepKind, newKind } from "../../stacks/lastUp/kept.ts";
import { load } from "../support/settings.ts";

const settings = (change: SettingsInput = {}) => load({ preset: "none", ...change }).settings;
const kindOf = ({ coordination }: ReturnType<typeof settings>) => coordination.quorum;

describe("the kind of quorum of a stack that states none", () => {
  it("is dynamic for a new one, where its release knows that", () => {
    assert.equal(kindOf(newKind(settings(), undefined, undefined)), "dynamic");
    assert.equal(kindOf(newKind(settings({ kafka: { version: "4.0.2" } }), undefined, undefined)), null);
    assert.equal(kindOf(newKind(settings({ coordination: { mode: "zookeeper" } }), undefined, undefined)), null);
    const stated = settings({ coordination: { quorum: "static" } });
    assert.equal(kindOf(newKind(stated, undefined, undefined)), "static");
  });

  it("is that of the volumes that are there, and of a first up that did not finish", () => {
    assert.equal(kindOf(newKind(settings(), "static", undefined)), null);
    const begun = (voters?: number[]) => nextRollout({}, appliedValues(settings()), [], voters);
    assert.equal(kindOf(newKind(settings(), undefined, begun())), null);
    assert.equal(kindOf(newKind(settings(), undefined, begun([0]))), "dynamic");
  });

  it("stays what it is in a stack that runs", () => {
    const dynamic = settings({ coordination: { quorum: "dynamic" } });
    assert.equal(kindOf(keepKind(settings(), appliedValues(dynamic))), "dynamic");
    assert.equal(kindOf(keepKind(settings(), appliedValues(settings()))), null);
    const older = Object.fromEntries(
      Object.entries(appliedValues(settings())).filter(([path]) => path !== "coordination.quorum"),
    );
    assert.equal(kindOf(keepKind(settings(), older)), null);
  });
});
