/** A program that uses the platform can be tested under Pulumi's plain mocks, and may pass settings in any container. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import * as pulumi from "@pulumi/pulumi";
import { restoredOrGeneratedValue } from "../../../components/shared/generatedValues.ts";
import { resolveSettingInputs } from "../../../stacks/embedding/inputs.ts";
import { toPlainSettings } from "../../../stacks/embedding/plainSettings.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { recordProgram } from "../../support/mocks/record.ts";

/** Ends a process that hangs. The limit is far above the usual time, because other work may share the machine's cores. */
const PROCESS_LIMIT_MS = 1_200_000;

function runNode(...args: string[]): string {
  // A query of the cluster would warn that this kubeconfig is missing.
  const env = { ...process.env, KUBECONFIG: "missing-kubeconfig" };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: PROJECT_ROOT,
    env,
    encoding: "utf8",
    timeout: PROCESS_LIMIT_MS,
  });
  assert.equal(status, 0, stdout + stderr);
  assert.doesNotMatch(stdout + stderr, /missing-kubeconfig|could not|not-seen/);
  return stdout;
}

describe("a platform under plain mocks", function () {
  // Mocha cannot interrupt a synchronous process, so a shorter limit would only fail a test that has already passed.
  this.timeout(2 * PROCESS_LIMIT_MS);

  it("resolves its outputs with each preset and with all components, in a preview too, and opens no connection", () => {
    assert.match(runNode("test/support/mocks/plainMocksRun.ts"), /^existing, preview true: kafka$/m);
  });

  it("passes the unit test of the example", () => {
    // tsx resolves the package's name through tsconfig.json, because a checkout has no compiled files.
    assert.match(runNode("--import", "tsx", "examples/own-program/index.test.ts"), /pass 1/);
  });

  it("is not assumed in an inline program or a plugin, even if the process has called setMocks", () => {
    // The Automation API and the provider's server both start a program in this way.
    const script = `
      import * as pulumi from "@pulumi/pulumi";
      import { withLocalStorage } from "@pulumi/pulumi/runtime/state.js";
      import { isUnitTest } from "./components/shared/testing/pulumiMocks.ts";
      const seen = [isUnitTest()];
      await pulumi.runtime.setMocks({});
      seen.push(isUnitTest());
      await withLocalStorage(async () => {
        pulumi.runtime.resetOptions("shop", "prod", 1, "127.0.0.1:1", "127.0.0.1:1", false, "organization");
        pulumi.runtime.getMonitor();
        seen.push(isUnitTest());
      });
      console.log(seen.join());`;
    assert.equal(runNode("--input-type=module", "--eval", script).trim(), "false,true,false");
  });

  it("differs from a deployment, which fails if the random provider returns nothing", async () => {
    const program = () => {
      const nothing = pulumi.output<unknown>(undefined) as pulumi.Output<string>;
      return { password: restoredOrGeneratedValue("admin", nothing, new pulumi.ComponentResource("a:b:C", "parent")) };
    };
    await assert.rejects(recordProgram(program), /admin: found no value from the random provider/);
  });
});

describe("settings in a program", () => {
  class Topic {
    public readonly retention = "1d";
    readonly #partitions = 6;
    public get partitions(): number {
      return this.#partitions;
    }
  }

  it("may be a Map, a Set, an instance with getters, or inherited", async () => {
    const given = {
      topics: { items: new Map([["orders", new Topic()]]) },
      rackAwareness: Object.create({ zones: new Set(["a", "b"]) }) as object,
    };
    const expected = {
      topics: { items: { orders: { retention: "1d", partitions: 6 } } },
      rackAwareness: { zones: ["a", "b"] },
    };
    assert.deepEqual(await resolveSettingInputs(given as never), expected);
    assert.deepEqual(toPlainSettings(given), expected);
  });

  it("may be an instance whose optional fields are all unset", async () => {
    class Defaults {
      declare public readonly partitions?: number;
    }
    const given = { topics: { items: { orders: new Defaults() } } };
    assert.deepEqual(await resolveSettingInputs(given), { topics: { items: { orders: {} } } });
  });

  it("are refused with their path if they are not data", async () => {
    const circular: Record<string, unknown> = {};
    circular["again"] = circular;
    const values = {
      "a Date": new Date(0),
      "a function": () => ({}),
      "the BigInt": 1n,
      "an instance of URL": new URL("https://example.com"),
      "a Map with a key": new Map([[1, "a"]]),
      "contains itself": circular,
    };
    for (const [found, labels] of Object.entries(values))
      await assert.rejects(resolveSettingInputs({ labels } as never), new RegExp(`labels[^]*${found}`));
  });
});
