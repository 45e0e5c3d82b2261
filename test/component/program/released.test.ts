/** Programs of one's own that make a component alone, as they were written for an earlier commit. */
import assert from "node:assert/strict";
import { registerHooks } from "node:module";
import { pathToFileURL } from "node:url";
import * as pulumi from "@pulumi/pulumi";
import manifest from "../../../package.json" with { type: "json" };
import { resolveOutput, runWithMocks } from "../../support/mocks/world.ts";
import { projectPath } from "../../support/paths.ts";

const OWN = "kafka-platform/components/";

/** The source of what the package has at a path. */
function sourceOf(name: string): string {
  const path = name.replace("kafka-platform", ".");
  const moved = (manifest.exports as Record<string, string | { default: string }>)[path];
  return typeof moved === "object" ? moved.default.replace(/js$/, "ts") : `${path}.ts`;
}

describe("components of released commits", () => {
  it("are there by their paths, each with objects that begin with the name that it was given", async () => {
    const hooks = registerHooks({
      resolve: (name, context, next) =>
        next(name.startsWith(OWN) ? pathToFileURL(projectPath(sourceOf(name))).href : name, context),
    });
    const { components } = await import("../../released/components.ts");
    hooks.deregister();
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
