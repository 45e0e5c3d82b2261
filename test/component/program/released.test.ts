/** Runs user programs that were written for an earlier commit, and that create individual components. */
import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { resolveOutput, runWithMocks } from "../../support/mocks/world.ts";
import { importReleased } from "../../support/releasedModules.ts";

interface ReleasedProgram {
  readonly components: () => Record<string, unknown>;
}

describe("components of released commits", () => {
  it("can be imported from their released paths, and prefix their children with the given name", async () => {
    const { components } = await importReleased<ReleasedProgram>("test/released/components.ts");
    const { result, resources } = await runWithMocks(() => components());
    const own = resources.filter(({ type }) => type !== "pulumi:pulumi:Stack");
    assert.equal(new Set(own.map(({ type }) => type).filter((type) => type.startsWith("kafka:index:"))).size, 36);
    for (const { name, options } of own) {
      assert.match(name, /^my-/);
      assert.doesNotMatch(options.aliases.join(), /"name":"(?!my-|")/);
    }
    for (const [name, output] of Object.entries(result))
      assert.notEqual(await resolveOutput(pulumi.output(output), name), undefined, name);
  });
});
